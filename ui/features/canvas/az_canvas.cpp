#include "ui/features/canvas/az_canvas.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/data_status.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"

#include <QContextMenuEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>
#include <QVBoxLayout>
#include <algorithm>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

AzColumn::AzColumn(int index, QWidget* parent) : QFrame(parent), index_(index) {
    name_ = new ElidedLabel(Qt::ElideMiddle, this);
    subnet_ = new FitOrHideLabel(this);
    style::styleLabel(name_, style::Text::title);
    style::styleLabel(subnet_, style::Text::caption, style::Tone::muted);

    headerLayout_ = new QHBoxLayout;
    headerLayout_->setSpacing(10);
    headerLayout_->addWidget(name_);
    headerLayout_->addWidget(subnet_);
    headerLayout_->setStretch(1, 1);

    cutOffLabel_ = new QLabel(this);
    style::styleLabel(cutOffLabel_, style::Text::caption, style::Tone::bad);
    cutOffLabel_->hide();
    headerLayout_->addWidget(cutOffLabel_);

    body_ = new QVBoxLayout;
    body_->setSpacing(10);
    clients_ = new ClientList(this);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 10, 12, 12);
    column->setSpacing(10);
    column->addLayout(headerLayout_);
    column->addLayout(body_);
    column->addWidget(clients_);
    column->addStretch(1);
}

void AzColumn::setTitle(const QString& name, const QString& subnet) {
    constexpr qsizetype max_prefixed_length = 12; // A longer rack name needs the space.
    name_->setText(name.isEmpty()                      ? tr("No rack")
                   : name.size() > max_prefixed_length ? name
                                                       : tr("AZ %1").arg(name));
    subnet_->setText(subnet);
    subnet_->setToolTip(subnet);
    setAccessibleName(tr("Availability zone %1").arg(name));
}

void AzColumn::addFoot(QWidget* widget) {
    layout()->addWidget(widget);
}

void AzColumn::setTarget(bool target) {
    if (isDropTarget_ == target) return;
    isDropTarget_ = target;
    update();
}

void AzColumn::setCut(const QString& words) {
    if (cutOffLabel_->text() == words) return;
    const bool other = cutOffLabel_->text().isEmpty() != words.isEmpty();
    cutOffLabel_->setText(words);
    cutOffLabel_->setVisible(!words.isEmpty());
    if (other) update();
}

bool AzColumn::isCut() const {
    return !cutOffLabel_->text().isEmpty();
}

void AzColumn::paintEvent(QPaintEvent*) {
    const style::AzColors& az = style::azColors(index_);

    // Update the label's color for the theme without giving it its own style sheet.
    QPalette words = name_->palette();
    if (words.color(QPalette::WindowText) != az.text) {
        words.setColor(QPalette::WindowText, az.text);
        name_->setPalette(words);
    }

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    QPen pen(az.line, isDropTarget_ ? 2 : 1);
    if (isCut()) pen = QPen(style::colors().bad.shape, 1.5);
    if (isDropTarget_ || isCut()) pen.setStyle(Qt::DashLine);

    painter.setPen(pen);
    painter.setBrush(az.tint);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
}

AzCanvas::AzCanvas(QWidget* parent) : QWidget(parent) {
    columnsLayout_ = new QHBoxLayout;
    columnsLayout_->setContentsMargins(0, 0, 0, 0);
    columnsLayout_->setSpacing(10);
    links_ = new LinkBand(this);

    auto* all = new QVBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->setSpacing(0);

    loadGenerators_ = new LoadGeneratorChips(this);
    connect(loadGenerators_, &LoadGeneratorChips::menuRequested, this, &AzCanvas::loadGeneratorMenu);
    connect(loadGenerators_, &LoadGeneratorChips::activated, this, &AzCanvas::loadGeneratorActivated);

    all->addWidget(loadGenerators_);
    all->addLayout(columnsLayout_);

    all->addLayout(racklessControllers_ = new QHBoxLayout);
    racklessControllers_->setSpacing(10);
    racklessControllers_->addWidget(racklessNote_ =
                                        new QLabel(tr("Kafka does not report\na controller's rack"), this));
    style::styleLabel(racklessNote_, style::Text::caption, style::Tone::muted);
    racklessNote_->hide();

    all->addWidget(links_);
    connect(links_, &LinkBand::menuRequested, this, &AzCanvas::linkMenu);

    setAccessibleName(tr("Availability zones and their brokers"));
}

AzColumn* AzCanvas::column(const std::string& az) {
    AzColumn*& made = columns_[az];
    if (!made) {
        made = new AzColumn(style::azIndex(az), this);
        made->setTitle(QString::fromStdString(az), {});

        const auto place = static_cast<int>(std::distance(columns_.begin(), columns_.find(az)));
        columnsLayout_->insertWidget(place, made, 1);
        if (!readOnly_) addButtons(made, az);
    }

    return made;
}

void AzCanvas::addButtons(AzColumn* column, const std::string& az) {
    const QString name = QString::fromStdString(az);

    auto* add = new QToolButton(column);
    add->setText(tr("+ Broker"));
    add->setObjectName(u"addBroker."_s + name);
    add->setAccessibleName(tr("Add a broker to AZ %1").arg(name));
    connect(add, &QToolButton::clicked, this, [this, az] { emit addBrokerRequested(az); });

    auto* more = new QToolButton(column);
    more->setText(u"⋯"_s);
    more->setObjectName(u"azMenu."_s + name);
    more->setToolTip(tr("Actions for AZ %1").arg(name));
    more->setAccessibleName(more->toolTip());
    connect(more, &QToolButton::clicked, this,
            [this, az, more] { emit azMenu(az, more->mapToGlobal(QPoint(0, more->height()))); });

    column->head()->addWidget(add);
    column->head()->addWidget(more);

    addButtons_[az] = add;
    setAddDisabledReason(addDisabledReason_);
}

// Shortens the add button to "+" in narrow columns, and hides it to make room for the "cut off" label.
void AzCanvas::fitButtons() {
    const int roomy = fontMetrics().horizontalAdvance(u'0') * 28;
    for (const auto& [az, add] : addButtons_) {
        const AzColumn* column = columns_.at(az);
        add->setText(column->width() < roomy ? u"+"_s : tr("+ Broker"));
        add->setVisible(!column->isCut() && !isExternal_);
    }
}

void AzCanvas::setAddDisabledReason(const QString& reason) {
    addDisabledReason_ = reason;
    for (const auto& [az, add] : addButtons_) {
        add->setEnabled(reason.isEmpty());
        add->setToolTip(reason.isEmpty() ? add->accessibleName() : reason);
    }
}

void AzCanvas::connectCard(NodeCard* card, const api::NodeRef& node) {
    connect(card, &NodeCard::menuRequested, this,
            [this, node](const QPoint& at) { emit nodeMenu(node, at); });
    connect(card, &NodeCard::activated, this, [this, node] { emit nodeActivated(node); });
}

/// An external broker can come back in another rack, and a controller's rack can become known later.
void AzCanvas::placeCard(NodeCard* card, const std::string& az, int position) {
    if (AzColumn* target = column(az); card->parentWidget() != target)
        target->body()->insertWidget(position, card);
}

void AzCanvas::hideEmptyColumns(const api::RowStore& rows) {
    std::set<std::string> used;
    for (const auto& [key, row] : rows.brokers) used.insert(row.az);
    for (const auto& [key, row] : rows.controllers)
        if (!row.az.empty()) used.insert(row.az);
    for (const auto& [name, made] : columns_) made->setVisible(used.contains(name));
}

void AzCanvas::setRows(const api::RowStore& rows, qint64 nowMs) {
    isExternal_ = rows.cluster.external.has_value();
    const BrokerMeasurements measured{isBytesInKnown(rows.cluster), isBytesOutKnown(rows.cluster),
                                      isKnown(rows.cluster, api::DataKind::log_sizes), !isExternal_};

    for (const auto& [name, az] : rows.azs)
        column(name)->setTitle(QString::fromStdString(name), QString::fromStdString(az.subnet));
    updateCutOffLabels(rows, nowMs);

    std::map<std::string, int> brokersInAz;
    for (const auto& [key, row] : shownBrokers(rows)) {
        BrokerCard*& card = brokers_[key.id];
        if (!card) {
            card = new BrokerCard(this);
            card->setObjectName(u"broker.%1"_s.arg(key.id));
            connectCard(card, {api::NodeKind::broker, key.id});
        }

        // Place brokers above controllers, and sort each kind by id.
        placeCard(card, row.az, brokersInAz[row.az]++);

        // An external broker that is down reports nothing. Its last known disk usage is still shown.
        const bool isSilent = isExternal_ && row.state != api::NodeState::online;
        card->setMeasurements(
            isSilent ? BrokerMeasurements{false, false, measured.diskUsed && row.disk_used > 0, false}
                     : measured);

        const auto recovery =
            std::ranges::find(rows.cluster.recoveries, key.id, &api::BrokerRecovery::broker);
        card->setRecovery(recovery == rows.cluster.recoveries.end() ? std::nullopt
                                                                    : std::optional(*recovery));
        card->setRow(row, column(row.az)->isCut());
    }

    for (const auto& [key, row] : rows.controllers) {
        ControllerCard*& card = controllers_[key.id];
        if (!card) {
            card = new ControllerCard(this);
            card->setObjectName(u"controller.%1"_s.arg(key.id));
            connectCard(card, {api::NodeKind::controller, key.id});
        }

        // Kafka reports no rack for a dedicated controller, which must not take a column from the brokers.
        if (!row.az.empty())
            placeCard(card, row.az, -1);
        else if (racklessControllers_->indexOf(card) < 0)
            racklessControllers_->addWidget(card, 1);
        card->setRow(row, !row.az.empty() && column(row.az)->isCut());
    }

    const auto drop = [](auto& cards, const auto& known) {
        std::erase_if(cards, [&](const auto& entry) {
            if (known.contains({entry.first})) return false;
            entry.second->deleteLater();
            return true;
        });
    };
    drop(brokers_, rows.brokers);
    drop(controllers_, rows.controllers);

    racklessNote_->setVisible(racklessControllers_->count() > 1);
    racklessControllers_->setContentsMargins(0, racklessNote_->isHidden() ? 0 : 10, 0, 0);
    if (isExternal_) hideEmptyColumns(rows);

    setReplicas(rows);
    loadGenerators_->setRows(rows, health_);
    links_->setLinks(rows.links);
    links_->setVisible(!isExternal_ && rows.azs.size() > 1 && !rows.links.empty());
}

void AzCanvas::updateCutOffLabels(const api::RowStore& rows, qint64 nowMs) {
    for (const auto& [name, made] : columns_) {
        const auto az = rows.azs.find(name);
        bool cut = az != rows.azs.end() && az->second.cut;

        std::optional<qint64> since;
        for (const auto& [key, fault] : rows.faults) {
            if (fault.kind == api::FaultKind::az_cut && fault.az == name) {
                cut = true;
                since = fault.since_ms;
            }
        }

        if (!cut) {
            made->setCut({});
            continue;
        }

        const qint64 seconds = since ? std::max<qint64>(0, (nowMs - *since) / 1000) : 0;
        made->setCut(since ? tr("cut off %1:%2")
                                 .arg(seconds / 60, 2, 10, QChar(u'0'))
                                 .arg(seconds % 60, 2, 10, QChar(u'0'))
                           : tr("cut off"));
    }
}

void AzCanvas::setReplicas(const api::RowStore& rows) {
    using Kind = ReplicaChip::Kind;
    const api::Reach reach(rows);

    std::map<std::int32_t, BrokerReplicas> all;
    for (const auto& [key, row] : rows.partitions) {
        if (isTopicHidden(key.topic)) continue;
        for (const std::int32_t id : row.replicas) {
            const Kind kind = api::replica_state(row, id, reach);
            BrokerReplicas& on = all[id];
            ++on.counts[static_cast<std::size_t>(kind)];
            if (on.squares.size() < BrokerReplicas::max_squares) on.squares.push_back(kind);
        }
    }

    for (const auto& [id, card] : brokers_) card->setReplicas(std::move(all[id]));
}

// Called only from advance(), so that short-lived metadata clients do not flicker. Client activity is not
// recorded, so replays do not show it.
void AzCanvas::setClients(const api::RowStore& rows) {
    if (isExternal_) return; // Kafka has no API that lists the clients of a broker.
    for (const auto& [name, made] : columns_) made->clients()->setRows(rows, name, health_);
}

void AzCanvas::placeLinks() {
    fitButtons();
    std::map<std::string, std::pair<int, int>> places;
    for (const auto& [name, made] : columns_) places[name] = {made->x(), made->x() + made->width()};
    links_->setColumns(std::move(places));
}

void AzCanvas::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    placeLinks();
}

bool AzCanvas::event(QEvent* event) {
    const bool done = QWidget::event(event);
    // The layout has positioned the columns.
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show) {
        layout()->activate();
        placeLinks();
    }
    return done;
}

void AzCanvas::contextMenuEvent(QContextMenuEvent* event) {
    for (const auto& [name, made] : columns_)
        if (made->geometry().contains(event->pos())) return emit azMenu(name, event->globalPos());
    QWidget::contextMenuEvent(event);
}

void AzCanvas::advance(const api::RowStore& rows) {
    for (const auto& [id, card] : brokers_)
        if (const auto row = rows.brokers.find({id}); row != rows.brokers.end()) card->advance(row->second);
    loadGenerators_->advance(rows);
    setClients(rows);
}

} // namespace ui
