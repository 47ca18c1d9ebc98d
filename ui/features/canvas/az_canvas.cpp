#include "ui/features/canvas/az_canvas.h"

#include "ui/features/canvas/canvas_painting.h"

#include <QMouseEvent>
#include <QScrollArea>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// An external broker can come back in another rack, and a controller's rack can become known later.
void placeNodeCard(QWidget* card, QWidget* parent, const QRect& place) {
    if (card->parentWidget() != parent) card->setParent(parent);
    card->setGeometry(place);
    card->show();
}

/// The widget may be handling an event, so it is deleted later. Its cards may be needed elsewhere.
template <class Widgets, class Rows>
void removeWidgetsWithoutRow(Widgets& widgets, const Rows& rows) {
    std::vector<QWidget*> removed;
    std::erase_if(widgets, [&](const auto& entry) {
        if (rows.contains({entry.first})) return false;
        removed.push_back(entry.second);
        return true;
    });

    for (QWidget* widget : removed) {
        widget->setObjectName(QString());
        widget->hide();
        widget->deleteLater();
    }
}

} // namespace

AzCanvas::AzCanvas(QWidget* parent)
    : QWidget(parent), links_(new LinkBand(this)), overlay_(new CanvasOverlay(this)),
      input_(std::make_unique<CanvasInput>(*this)) {
    setAccessibleName(tr("Availability zones and their brokers"));

    connect(links_, &LinkBand::menuRequested, this, &AzCanvas::linkMenu);
    connect(input_.get(), &CanvasInput::marksChanged, this, &AzCanvas::placeArrows);
    connect(input_.get(), &CanvasInput::dragEnded, this, [this] { refresh(); }, Qt::QueuedConnection);
}

AzCanvas::~AzCanvas() = default;

void AzCanvas::setState(CanvasState state) {
    const bool continues = state.isPast == state_.isPast && state.timeMs >= state_.timeMs;
    if (state.topic != state_.topic) input_->forgetPartition();

    state_ = std::move(state);
    refresh(continues);
}

void AzCanvas::setAvailableHeight(int height) {
    if (std::exchange(availableHeight_, height) != height) refresh();
}

void AzCanvas::setAddDisabledReason(const QString& reason) {
    addDisabledReason_ = reason;
    for (const auto& [name, column] : columns_) column->setAddDisabledReason(reason);
}

void AzCanvas::advance(const api::RowStore& rows) {
    for (const auto& [key, row] : rows.brokers)
        if (BrokerCard* found = card(key.id)) found->advance(row);
}

BrokerCard* AzCanvas::card(std::int32_t broker) const {
    const auto found = brokers_.find(broker);
    return found == brokers_.end() ? nullptr : found->second;
}

QRect AzCanvas::placeOf(const BrokerCard& card) const {
    return {card.mapTo(this, QPoint()), card.size()};
}

void AzCanvas::scrollTo(const QPoint& position) {
    constexpr int margin = 24;
    for (QWidget* ancestor = parentWidget(); ancestor; ancestor = ancestor->parentWidget()) {
        auto* area = qobject_cast<QScrollArea*>(ancestor);
        if (!area) continue;

        const QPoint onCanvas(0, std::min(position.y(), height() - margin));
        return area->ensureVisible(0, mapTo(area->widget(), onCanvas).y(), 0, margin);
    }
}

void AzCanvas::refresh(bool continues) {
    const bool mayRearrange = !input_->isDragging();
    if (mayRearrange) {
        removeWidgets();
        addWidgets();
    }

    for (const auto& [name, az] : state_.azs)
        if (columns_.contains(name)) columns_.at(name)->setAz(az, state_.isPast);
    for (const auto& [id, broker] : state_.brokers)
        if (BrokerCard* found = card(id)) found->setBroker(broker, state_.isPast, continues);
    for (const auto& [key, row] : state_.controllers) {
        const bool isCutOff = !row.az.empty() && !state_.azs.at(row.az).cutOff.isEmpty();
        if (controllers_.contains(key.id)) controllers_.at(key.id)->setRow(row, isCutOff);
    }
    links_->setLinks(state_.links);

    if (mayRearrange) placeWidgets();
    input_->revalidate();
}

void AzCanvas::removeWidgets() {
    removeWidgetsWithoutRow(brokers_, state_.brokers);
    removeWidgetsWithoutRow(controllers_, state_.controllers);
    removeWidgetsWithoutRow(columns_, state_.azs);
}

void AzCanvas::addWidgets() {
    for (const auto& [name, az] : state_.azs) {
        if (columns_.contains(name)) continue;

        auto* column = new AzColumn(name, state_.isExternal, this);
        column->setAddDisabledReason(addDisabledReason_);
        column->stackUnder(overlay_);
        connect(column, &AzColumn::menuRequested, this,
                [this, key = name](const QPoint& at) { emit azMenu(key, at); });
        connect(column, &AzColumn::addBrokerRequested, this,
                [this, key = name] { emit addBrokerRequested(key); });
        columns_[name] = column;
    }

    for (const auto& [id, broker] : state_.brokers) {
        if (brokers_.contains(id)) continue;

        auto* added = new BrokerCard(this);
        added->setObjectName(u"broker.%1"_s.arg(id));
        added->installEventFilter(input_.get());
        brokers_[id] = added;
    }

    for (const auto& [key, row] : state_.controllers) {
        if (controllers_.contains(key.id)) continue;

        auto* added = new ControllerCard(this);
        added->setObjectName(u"controller.%1"_s.arg(key.id));
        added->stackUnder(overlay_);
        connect(added, &NodeCard::menuRequested, this,
                [this, id = key.id](const QPoint& at) { emit controllerMenu(id, at); });
        controllers_[key.id] = added;
    }
}

CanvasRequest AzCanvas::layoutRequest() const {
    CanvasRequest request;
    for (const auto& [name, az] : state_.azs)
        request.azs.push_back({static_cast<int>(az.brokers.size()), static_cast<int>(az.controllers.size())});

    request.racklessControllers = static_cast<int>(state_.racklessControllers.size());
    request.available = {width(), availableHeight_};
    request.scale = canvasScale();
    if (!brokers_.empty())
        request.idDigits = static_cast<int>(QString::number(brokers_.rbegin()->first).size());
    return request;
}

void AzCanvas::placeWidgets() {
    // The links keep their space while the cluster is stopped, so that starting it moves nothing.
    const int linksHeight = state_.isExternal ? 0 : LinkBand::heightFor(static_cast<int>(state_.azs.size()));
    CanvasRequest request = layoutRequest();
    request.available.rheight() -= linksHeight;
    const CanvasLayout layout = layOutCanvas(request);

    std::map<std::string, std::pair<int, int>> edges;
    for (const auto& [name, az] : state_.azs) {
        const CanvasLayout::Az& place = layout.azs[edges.size()];
        edges[name] = {place.frame.left(), place.frame.right()};

        AzColumn* column = columns_.at(name);
        column->setGeometry(place.frame);
        column->show();

        for (std::size_t i = 0; i < az.brokers.size(); ++i) {
            placeNodeCard(card(az.brokers[i]), column, place.brokers[i]);
            card(az.brokers[i])->setDensity(layout.density);
        }
        for (std::size_t i = 0; i < az.controllers.size(); ++i)
            placeNodeCard(controllers_.at(az.controllers[i]), column, place.controllers[i]);
    }

    for (std::size_t i = 0; i < state_.racklessControllers.size(); ++i)
        placeNodeCard(controllers_.at(state_.racklessControllers[i]), this, layout.racklessControllers[i]);

    // The arcs need the AZs side by side.
    links_->setVisible(linksHeight > 0 && layout.azs.back().frame.top() == 0);
    links_->setGeometry(0, layout.height, width(), linksHeight);
    links_->setColumns(std::move(edges));

    setFixedHeight(layout.height + linksHeight);
    overlay_->setGeometry(rect());
}

/// Many arrows would hide the cards, so then only the marked partition has them.
void AzCanvas::placeArrows() {
    constexpr std::size_t max_arrows = 6;
    const auto chipOf = [this](std::int32_t broker, std::int32_t partition) {
        const BrokerCard* owner = card(broker);
        if (!owner) return QRect();

        const QRect chip = owner->chipRect(partition);
        return (chip.isEmpty() ? owner->overflowRect() : chip).translated(placeOf(*owner).topLeft());
    };

    std::vector<CanvasOverlay::Arrow> arrows;
    for (const CanvasMove& move : state_.moves) {
        if (state_.moves.size() > max_arrows && move.partition != input_->markedPartition()) continue;

        const CanvasOverlay::Arrow arrow{chipOf(move.from, move.partition), chipOf(move.to, move.partition),
                                         move.isPlanned};
        if (!arrow.from.isEmpty() && !arrow.to.isEmpty()) arrows.push_back(arrow);
    }
    overlay_->setArrows(std::move(arrows));
}

void AzCanvas::resizeEvent(QResizeEvent* event) {
    if (event->size().width() != event->oldSize().width()) refresh();
}

void AzCanvas::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) input_->select({});
}

} // namespace ui
