#include "ui/cluster/canvas/az_canvas.h"

#include "ui/cluster/canvas/canvas_painting.h"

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
    : QWidget(parent), producers_(new ClientRow(this)), consumers_(new ClientRow(this)),
      groupPanel_(new GroupPanel(this)), routes_(new RouteLayer(this)), links_(new LinkBand(this)),
      overlay_(new CanvasOverlay(this)), input_(std::make_unique<CanvasInput>(*this)) {
    setAccessibleName(tr("Availability zones and their brokers"));
    groupPanel_->hide();

    for (const ClientRow* row : {producers_, consumers_})
        connect(row, &ClientRow::changed, this, &AzCanvas::placeRoutes);
    connect(groupPanel_, &GroupPanel::changed, this, [this] {
        placeRoutes();
        input_->markMemberPartitions(groupPanel_->markedPartitions());
    });
    connect(input_.get(), &CanvasInput::marksChanged, this, &AzCanvas::markMembers);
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

void AzCanvas::setClients(const std::vector<CanvasClient>& clients, bool areKnown,
                          std::optional<CanvasGroup> openGroup) {
    const auto produces = [](const CanvasClient& it) { return it.kind == CanvasClient::Kind::producer; };
    const auto firstConsumer = std::ranges::partition_point(clients, produces);

    producers_->setClients({clients.begin(), firstConsumer},
                           areKnown ? tr("No producer is writing.")
                                    : tr("No client was recorded at this time."));
    consumers_->setClients({firstConsumer, clients.end()},
                           areKnown ? tr("No consumer is reading.") : QString());

    const bool isOpen = openGroup.has_value();
    const bool wasOpen = !groupPanel_->isHidden();
    QWidget* shown = isOpen ? static_cast<QWidget*>(groupPanel_) : consumers_;
    QWidget* hidden = isOpen ? static_cast<QWidget*>(consumers_) : groupPanel_;
    const bool hadFocus = hidden->isAncestorOf(window()->focusWidget());

    groupPanel_->setGroup(std::move(openGroup).value_or(CanvasGroup()));
    if (isOpen == wasOpen) return;

    shown->show();
    if (hadFocus && isOpen) groupPanel_->setFocus();
    if (hadFocus && !isOpen && !consumers_->cards().empty()) consumers_->cards().front()->setFocus();
    hidden->hide();
    refresh();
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
        column->stackUnder(routes_);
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
        added->stackUnder(routes_);
        connect(added, &NodeCard::menuRequested, this,
                [this, id = key.id](const QPoint& at) { emit controllerMenu(id, at); });
        connect(added, &NodeCard::activated, this, [this, id = key.id] { emit controllerActivated(id); });
        controllers_[key.id] = added;
    }
}

CanvasRequest AzCanvas::layoutRequest() const {
    CanvasRequest request;
    for (const auto& [name, az] : state_.azs)
        request.azs.push_back({static_cast<int>(az.brokers.size()), static_cast<int>(az.controllers.size())});

    request.racklessControllers = static_cast<int>(state_.racklessControllers.size());
    for (const auto& [id, broker] : state_.brokers)
        request.logRows = std::max(request.logRows, static_cast<int>(broker.replicas.size()));
    request.available = {width(), availableHeight_};
    request.scale = canvasScale();
    if (!brokers_.empty())
        request.idDigits = static_cast<int>(QString::number(brokers_.rbegin()->first).size());
    return request;
}

void AzCanvas::placeWidgets() {
    // The links keep their space while the cluster is stopped, so that starting it moves nothing.
    const int linksHeight = state_.isExternal ? 0 : LinkBand::heightFor(static_cast<int>(state_.azs.size()));
    const int rowHeight = qRound(40 * canvasScale());
    const int top = state_.isExternal ? 0 : rowHeight + RouteLayer::band_height;
    const int bottomHeight = groupPanel_->isHidden() ? rowHeight : GroupPanel::preferredHeight();
    const int below = linksHeight + RouteLayer::band_height + bottomHeight;

    CanvasRequest request = layoutRequest();
    request.available.rheight() -= top + below;
    const CanvasLayout layout = layOutCanvas(request);

    std::map<std::string, std::pair<int, int>> edges;
    for (const auto& [name, az] : state_.azs) {
        const CanvasLayout::Az& place = layout.azs[edges.size()];
        edges[name] = {place.frame.left(), place.frame.right()};

        AzColumn* column = columns_.at(name);
        column->setGeometry(place.frame.translated(0, top));
        column->show();

        for (std::size_t i = 0; i < az.brokers.size(); ++i) {
            placeNodeCard(card(az.brokers[i]), column, place.brokers[i]);
            card(az.brokers[i])->setDensity(layout.density, request.logRows);
        }
        for (std::size_t i = 0; i < az.controllers.size(); ++i)
            placeNodeCard(controllers_.at(az.controllers[i]), column, place.controllers[i]);
    }

    for (std::size_t i = 0; i < state_.racklessControllers.size(); ++i) {
        placeNodeCard(controllers_.at(state_.racklessControllers[i]), this,
                      layout.racklessControllers[i].translated(0, top));
    }

    // The arcs need the AZs side by side.
    links_->setVisible(linksHeight > 0 && layout.azs.back().frame.top() == 0);
    links_->setGeometry(0, top + layout.height, width(), linksHeight);
    links_->setColumns(std::move(edges));

    setFixedHeight(top + layout.height + below);
    producers_->setVisible(top > 0);
    producers_->setGeometry(0, 0, width(), rowHeight);
    consumers_->setGeometry(0, height() - rowHeight, width(), rowHeight);
    groupPanel_->setGeometry(0, height() - bottomHeight, width(), bottomHeight);
    routes_->setGeometry(rect());
    overlay_->setGeometry(rect());
    placeRoutes();
}

void AzCanvas::placeRoutes() {
    std::vector<RouteEnds> above, below;
    for (const ClientCard* it : producers_->cards()) above.emplace_back(it, &it->client().brokers);
    for (const MemberCard* it : groupPanel_->cards()) below.emplace_back(it, &it->member().leaders);
    if (groupPanel_->isHidden())
        for (const ClientCard* it : consumers_->cards()) below.emplace_back(it, &it->client().brokers);

    std::vector<RouteLayer::Route> routes;
    if (!state_.isExternal) addRoutes(above, true, routes);
    addRoutes(below, false, routes);
    routes_->setRoutes(std::move(routes));
}

/// While the user points at a card, the routes of the others are dimmed.
void AzCanvas::addRoutes(const std::vector<RouteEnds>& row, bool produces,
                         std::vector<RouteLayer::Route>& routes) const {
    constexpr int max_lane = 4;
    const bool dims = std::ranges::any_of(row, [](const RouteEnds& it) { return it.first->hasAttention(); });
    const bool isOneRow = columns_.empty() || columns_.begin()->second->y() == columns_.rbegin()->second->y();

    const int last = static_cast<int>(row.size()) - 1;
    for (int index = 0; index <= last; ++index) {
        const auto [client, brokers] = row[static_cast<std::size_t>(index)];
        const int lane = (2 * index - last) * max_lane / std::max(max_lane, last);

        for (const std::int32_t id : *brokers) {
            const BrokerCard* broker = card(id);
            if (!broker || !state_.brokers.contains(id)) continue;

            const bool isDirect = isOneRow && state_.azs.at(state_.brokers.at(id).az).brokers.size() == 1;
            routes.push_back({.broker = id,
                              .produces = produces,
                              .client = {client->mapTo(this, QPoint()), client->size()},
                              .target = isDirect ? broker->parentWidget()->geometry() : placeOf(*broker),
                              .isDirect = isDirect,
                              .lane = lane,
                              .isDimmed = dims && !client->hasAttention()});
        }
    }
}

void AzCanvas::markMembers() {
    for (MemberCard* member : groupPanel_->cards()) member->setMarkedPartition(input_->markedPartition());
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
    if (event->button() == Qt::LeftButton) input_->dismiss();
}

} // namespace ui
