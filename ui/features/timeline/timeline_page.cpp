#include "ui/features/timeline/timeline_page.h"

#include "ui/core/models/event_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/cell_delegate.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/filter_bar.h"
#include "ui/core/widgets/filter_chip.h"
#include "ui/core/widgets/wrap_layout.h"
#include "ui/features/canvas/az_canvas.h"
#include "ui/features/timeline/timeline_axis.h"

#include <QButtonGroup>
#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// The maximum delay between an event and the row update that it causes.
constexpr qint64 max_update_delay_ms = 150;

/// Filter chips are neutral, because only individual events have a severity.
const style::StateColors& kindColors(int) {
    return style::colors().info;
}

/// Draws a severity dot before the message.
class EventMessageDelegate : public CellDelegate {
public:
    using CellDelegate::CellDelegate;

protected:
    void paintContent(QPainter& painter, const QStyleOptionViewItem& option,
                      const QModelIndex& index) const override {
        const QRect box = option.rect.adjusted(8, 0, -8, 0);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        const auto meaning = static_cast<EventSeverity>(index.data(TimelineModel::severityRole).toInt());
        painter.setBrush(colorsOf(meaning).shape);
        painter.drawEllipse(QPointF(box.left() + 4, box.center().y() + 0.5), 3.5, 3.5);
        painter.setFont(option.font);
        painter.setPen(style::colors().text);
        const QRect words = box.adjusted(16, 0, 0, 0);
        painter.drawText(
            words, int(Qt::AlignLeft | Qt::AlignVCenter),
            option.fontMetrics.elidedText(index.data().toString(), Qt::ElideRight, words.width()));
    }
};

} // namespace

void goToObject(ClusterContext& cluster, const TimelineGroup& group) {
    if (!group.partitions.empty()) {
        const api::PartitionKey& key = group.partitions.front();
        const QString topic = QString::fromStdString(key.topic);
        const bool sameTopic =
            std::all_of(group.partitions.begin(), group.partitions.end(),
                        [&](const api::PartitionKey& it) { return it.topic == key.topic; });
        if (group.count == 1)
            return cluster.go(u"partitions"_s, {u"partition"_s, topic, QString::number(key.partition)});
        return sameTopic ? cluster.go(u"partitions"_s, {u"topic"_s, topic}) : cluster.go(u"partitions"_s);
    }
    std::visit(
        [&](const auto& it) {
            if constexpr (requires { it.listener; }) {
                cluster.go(u"security"_s, {u"refusals"_s});
            } else if constexpr (requires { it.notify; }) {
                cluster.go(u"alarms"_s);
            } else if constexpr (requires { it.fault.key; }) {
                cluster.go(u"home"_s);
            } else if constexpr (requires { it.group; }) {
                if (group.count > 1) return cluster.go(u"groups"_s);
                cluster.go(u"group"_s, {QString::fromStdString(it.group), u"rebalances"_s});
            } else if constexpr (requires { it.topic; }) {
                if (group.count > 1) return cluster.go(u"topics"_s);
                cluster.go(u"topic"_s, {QString::fromStdString(it.topic)});
            } else {
                cluster.go(u"home"_s);
            }
        },
        group.event.body);
}

DataTable* makeTimelineTable(ClusterContext& cluster, TimelineModel& model, TimelineFilter& filter,
                             const QString& name, QWidget* parent) {
    auto* table = new DataTable(name, parent);
    table->setAccessibleName(TimelinePage::tr("Events"));
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setUp(&filter, {118, -140, 120}, false);
    table->fit(TimelineModel::time, format::clockTime(0)); // Elections differ only by milliseconds.
    table->fitFirst(TimelineModel::time);
    table->growWithCells(TimelineModel::object, 40);
    table->setItemDelegateForColumn(TimelineModel::what, new EventMessageDelegate(table));
    table->setMinimumHeight(3 * table->verticalHeader()->defaultSectionSize());
    QObject::connect(table, &DataTable::rowActivated, table,
                     [&cluster, &model, &filter](const QModelIndex& index) {
                         goToObject(cluster, model.group(filter.mapToSource(index).row()));
                     });
    QObject::connect(table, &QAbstractItemView::clicked, table,
                     [&cluster, &model, &filter](const QModelIndex& index) {
                         if (index.column() == TimelineModel::object)
                             goToObject(cluster, model.group(filter.mapToSource(index).row()));
                     });
    QObject::connect(table, &DataTable::copyRequested, table, [table, &filter] {
        const int row = table->currentRow();
        if (row < 0) return;
        QStringList cells;
        for (int column = 0; column < TimelineModel::columns; ++column)
            cells << filter.index(row, column).data().toString();
        QGuiApplication::clipboard()->setText(cells.join(u'\t'));
    });
    // Auto-scroll while at the end. The table updates its scroll range only after this signal.
    auto* bar = table->verticalScrollBar();
    table->setProperty("following", true);
    QObject::connect(bar, &QScrollBar::valueChanged, table,
                     [table, bar](int value) { table->setProperty("following", value == bar->maximum()); });
    QObject::connect(&filter, &QAbstractItemModel::rowsInserted, table, [table] {
        if (table->property("following").toBool()) QTimer::singleShot(0, table, &QTableView::scrollToBottom);
    });
    QTimer::singleShot(0, table, &QTableView::scrollToBottom);
    return table;
}

TimelinePage::TimelinePage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), model_(cluster.bridge()), filter_(model_) {
    axis_ = new TimelineAxis(this);
    axis_->setObjectName(u"timelineAxis"_s);
    connect(axis_, &TimelineAxis::rowSelected, this, [this](int row) {
        const QModelIndex at = filter_.mapFromSource(model_.index(row, 0));
        table_->setCurrentIndex(at);
        table_->scrollTo(at);
    });
    auto* axisCard = new Card(this);
    axisCard->body()->setContentsMargins(6, 6, 6, 4);
    axisCard->body()->addWidget(axis_);
    table_ = makeTimelineTable(cluster_, model_, filter_, u"timeline"_s, this);
    empty_ = new EmptyState(this);
    connect(empty_, &EmptyState::triggered, this, [this] {
        for (FilterChip* chip : chips_) chip->setChecked(false);
        filterEdit_->clear();
    });
    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 4, 1, 4);
    stack_ = new QStackedWidget(card);
    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    card->body()->addWidget(stack_);
    auto* split = split_ = new QSplitter(Qt::Vertical, this);
    split->setChildrenCollapsible(false);
    split->addWidget(card);
    split->addWidget(buildPastStateCard());
    split->setStretchFactor(0, 1);
    split->setStretchFactor(1, 1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addWidget(buildHead());
    column->addWidget(axisCard);
    column->addWidget(split, 1);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &TimelinePage::onCurrentChanged);
    refreshTimer_.setSingleShot(true);
    refreshTimer_.setInterval(250);
    connect(&refreshTimer_, &QTimer::timeout, this, &TimelinePage::refresh);
    connect(&model_, &QAbstractItemModel::rowsInserted, this, &TimelinePage::refreshSoon);
    connect(&model_, &QAbstractItemModel::rowsRemoved, this, &TimelinePage::refreshSoon);
    connect(&model_, &QAbstractItemModel::dataChanged, this, &TimelinePage::refreshSoon);
    refresh();
}

QWidget* TimelinePage::buildHead() {
    auto* head = new QWidget(this);
    QHBoxLayout* first = pageHeader(head, tr("Timeline"), {}, {});
    auto* chips = new WrapLayout;
    first->addLayout(chips);
    for (int kind = 0; kind < timelineKinds; ++kind) {
        auto* chip = new FilterChip(displayName(static_cast<TimelineKind>(kind)), kind, kindColors, head);
        chip->setObjectName(u"kind.%1"_s.arg(kind));
        connect(chip, &FilterChip::toggled, this, &TimelinePage::filterByChips);
        chips_.push_back(chip);
        chips->addWidget(chip);
    }
    filterEdit_ = makeFilterLine(tr("Filter by words or names (Ctrl+F)"), tr("Filter events"), head);
    filterEdit_->setObjectName(u"timelineFilter"_s);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refresh();
    });
    auto* second = new QHBoxLayout;
    second->addWidget(filterEdit_, 1);
    second->addStretch(1);
    rangeButtons_ = addSegments(
        *second, {{1, tr("1 min")}, {5, tr("5 min")}, {15, tr("15 min")}, {0, tr("All")}}, 0, head);
    for (QAbstractButton* button : rangeButtons_->buttons())
        button->setAccessibleName(tr("Axis: %1").arg(button->text()));
    connect(rangeButtons_, &QButtonGroup::idClicked, this, &TimelinePage::refresh);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addLayout(first);
    column->addLayout(second);
    return head;
}

QWidget* TimelinePage::buildPastStateCard() {
    pastStateCard_ = new Card(tr("Past cluster state"), this);
    auto* now = new QPushButton(tr("Back to now"), pastStateCard_);
    now->setObjectName(u"backToNow"_s);
    style::setKind(now, "link"_L1);
    connect(now, &QPushButton::clicked, this, &TimelinePage::hidePastState);
    pastStateCard_->header()->addWidget(now);
    canvas_ = new AzCanvas(pastStateCard_);
    canvas_->setReadOnly();
    auto* scroll = new QScrollArea(pastStateCard_);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto* content = new QWidget;
    content->setProperty("ground", u"none"_s);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(canvas_);
    column->addStretch(1);
    scroll->setWidget(content);
    pastStateCard_->body()->addWidget(scroll, 1);
    pastStateCard_->hide();
    return pastStateCard_;
}

void TimelinePage::open(const QStringList& path) {
    if (path.isEmpty() || model_.rowCount() == 0) return;
    emit empty_->triggered(); // Clears the filters.
    const auto distance = [&, time = path[0].toLongLong()](int row) {
        return std::max<qint64>({0, model_.group(row).timeMs - time, time - model_.group(row).lastMs});
    };
    int nearest = 0;
    for (int row = 1; row < model_.rowCount(); ++row)
        if (distance(row) < distance(nearest)) nearest = row;
    table_->setProperty("following", false);
    QTimer::singleShot(0, this, [this, nearest] { emit axis_->rowSelected(nearest); });
}

bool TimelinePage::find() {
    filterEdit_->setFocus(Qt::ShortcutFocusReason);
    filterEdit_->selectAll();
    return true;
}

void TimelinePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
    // Rows added before the first layout did not trigger auto-scrolling.
    if (table_->property("following").toBool()) QTimer::singleShot(0, table_, &QTableView::scrollToBottom);
}

void TimelinePage::refreshSoon() {
    if (isVisible() && !refreshTimer_.isActive()) refreshTimer_.start();
}

void TimelinePage::filterByChips() {
    std::set<TimelineKind> kinds;
    for (const FilterChip* chip : chips_)
        if (chip->isChecked()) kinds.insert(static_cast<TimelineKind>(chip->key()));
    filter_.setKinds(std::move(kinds));
    refresh();
}

void TimelinePage::refresh() {
    std::vector<qint64> counts(timelineKinds);
    for (int row = 0; row < model_.rowCount(); ++row)
        counts[static_cast<std::size_t>(model_.group(row).kind)] += model_.group(row).count;
    for (FilterChip* chip : chips_) chip->setCount(counts[static_cast<std::size_t>(chip->key())]);
    std::vector<TimelineMark> marks;
    qint64 last = QDateTime::currentMSecsSinceEpoch();
    for (int row = 0; row < filter_.rowCount(); ++row) {
        const int source = filter_.mapToSource(filter_.index(row, 0)).row();
        const TimelineGroup& it = model_.group(source);
        marks.push_back({it.timeMs, static_cast<int>(it.kind), it.count, source, severityOf(it.event)});
    }
    std::stable_sort(marks.begin(), marks.end(),
                     [](const auto& a, const auto& b) { return a.timeMs < b.timeMs; });
    QStringList lanes;
    for (int kind = 0; kind < timelineKinds; ++kind) lanes << displayName(static_cast<TimelineKind>(kind));
    axis_->setMarks(std::move(marks), lanes);
    axis_->setWindow(last, qint64{60'000} * rangeButtons_->checkedId());
    stack_->setCurrentWidget(filter_.rowCount() > 0 ? static_cast<QWidget*>(table_) : empty_);
    if (filter_.rowCount() > 0) return;
    if (model_.rowCount() > 0)
        empty_->set(u"search"_s, tr("No matching events"), {}, tr("Show all events"));
    else
        empty_->set(u"log"_s, tr("No events yet"),
                    tr("Elections, ISR changes, faults and settings appear here as they happen."), {});
}

void TimelinePage::onCurrentChanged(const QModelIndex& index) {
    const QModelIndex at = filter_.mapToSource(index);
    if (!at.isValid()) return;
    const TimelineGroup& group = model_.group(at.row());
    axis_->setCurrentRow(at.row());
    History& history = History::of(cluster_.bridge());
    if (history.isReplayed(group.last)) { // Only the event was saved, not the state of the cluster.
        pastMs_ = 0;
        return pastStateCard_->hide();
    }
    pastMs_ = history.receivedMs(group.last) + max_update_delay_ms;
    const api::RowStore rows = history.at(pastMs_);
    pastStateCard_->setTitle(
        tr("The cluster at %1").arg(format::timeWithDate(group.lastMs, QDateTime::currentMSecsSinceEpoch())));
    pastStateCard_->setSubtitle(group.message());
    canvas_->setRows(rows, group.lastMs);
    if (!pastStateCard_->isHidden()) return;
    pastStateCard_->show();
    // Give the diagram most of the space, but keep a few rows visible.
    const int wanted = canvas_->sizeHint().height() + 4 * pastStateCard_->header()->sizeHint().height();
    const int height = split_->height();
    const int given = std::min(wanted, height * 2 / 3);
    split_->setSizes({height - given, given});
    QTimer::singleShot(0, table_, [this] { table_->scrollTo(table_->currentIndex()); });
}

void TimelinePage::hidePastState() {
    pastMs_ = 0;
    pastStateCard_->hide();
    axis_->setCurrentRow(-1);
    table_->selectionModel()->clear();
    table_->scrollToBottom();
}

TimelineDock::TimelineDock(ClusterContext& cluster, QWidget* parent)
    : Page(parent), model_(cluster.bridge()), filter_(model_) {
    card_ = new Card(this);
    stack_ = new QStackedWidget(card_);
    table_ = makeTimelineTable(cluster, model_, filter_, u"timeline-dock"_s, stack_);
    table_->horizontalHeader()->hide();
    // The dock stays a few rows tall unless the user resizes it.
    table_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    auto* nothing = new EmptyState(
        u"log"_s, tr("No events yet"),
        tr("Elections, ISR changes, faults and settings appear here as they happen."), {}, stack_);
    nothing->setCompact();
    stack_->addWidget(table_);
    stack_->addWidget(nothing);
    card_->body()->addWidget(stack_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(card_);
    setFocusProxy(table_);
    const auto follow = [this] { stack_->setCurrentIndex(filter_.rowCount() > 0 ? 0 : 1); };
    connect(&filter_, &QAbstractItemModel::rowsInserted, this, follow);
    connect(&filter_, &QAbstractItemModel::rowsRemoved, this, follow);
    connect(&filter_, &QAbstractItemModel::modelReset, this, follow);
    follow();
}

// Shows whole rows only, and splits the remaining height between the margins.
void TimelineDock::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    constexpr int edge = 3;
    const int rest = std::max(0, height() - 2 * edge) % table_->verticalHeader()->defaultSectionSize();
    card_->body()->setContentsMargins(1, 2 + rest / 2, 1, 2 + rest - rest / 2);
}

} // namespace ui
