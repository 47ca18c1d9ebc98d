#include "ui/monitoring/events/timeline_page.h"

#include "api/change_text.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/changes/undo.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/cell_delegate.h"
#include "ui/core/widgets/inspector.h"
#include "ui/monitoring/events/timeline_axis.h"

#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>
#include <QStackedWidget>
#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Draws a severity dot before the message.
class EventMessageDelegate : public CellDelegate {
public:
    using CellDelegate::CellDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return CellDelegate::sizeHint(option, index) + QSize(16, 0);
    }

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

/// Navigates to the resource that a row is about.
void goToObject(ClusterContext& cluster, const TimelineGroup& group) {
    if (group.change) {
        if (group.object().isEmpty()) return;
        return cluster.go(group.change->config_owner ? u"topic"_s : u"group"_s, {group.object()});
    }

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
                cluster.go(u"denied"_s);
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

QString changeDetails(const api::Change& change) {
    constexpr std::size_t maxValues = 100;

    QStringList values;
    for (const api::ChangedValue& value : change.values | std::views::take(maxValues)) {
        values << u"%1: %2 → %3"_s.arg(qt(value.key), translated(api::old_value_text(change, value)),
                                       translated(api::new_value_text(value)));
    }
    if (change.values.size() > maxValues) values << u"…"_s;

    QStringList paragraphs{translated(api::change_title(change)), values.join(u'\n'),
                           TimelinePage::tr("Outcome: %1").arg(translated(api::outcome_text(change))),
                           qt(change.error)};
    paragraphs.removeAll(QString());
    return paragraphs.join(u"\n\n"_s);
}

} // namespace

TimelinePage::TimelinePage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), model_(cluster.bridge()), filter_(model_) {
    buildFilters();
    auto* content = new QWidget(this);
    QVBoxLayout* column = beginColumn(content);
    column->addWidget(changesProblem_ = new Banner(content));
    buildAxisCard();
    column->addWidget(axisCard_);

    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 2, 1, 2);
    card->body()->addWidget(stack_ = new QStackedWidget(card));
    buildTable();

    empty_ = new EmptyState(this);
    connect(empty_, &EmptyState::triggered, this, [this] {
        kind_->setCurrentIndex(0);
        filterEdit_->clear();
    });

    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    stack_->setMinimumHeight(3 * table_->verticalHeader()->defaultSectionSize());
    column->addWidget(card, 1);

    buildInspector();
    beginPage(this, {filterEdit_, kind_}, {range_})->addWidget(withInspector(content, inspector_), 1);

    refreshTimer_.setSingleShot(true);
    refreshTimer_.setInterval(250);
    connect(&refreshTimer_, &QTimer::timeout, this, &TimelinePage::refresh);
    connect(&model_, &QAbstractItemModel::rowsInserted, this, &TimelinePage::refreshSoon);
    connect(&model_, &QAbstractItemModel::rowsRemoved, this, &TimelinePage::refreshSoon);
    connect(&model_, &QAbstractItemModel::dataChanged, this, &TimelinePage::refreshSoon);
    connect(&ChangeList::of(cluster_.bridge()), &ChangeList::changed, this, &TimelinePage::refreshSoon);

    refresh();
}

void TimelinePage::buildFilters() {
    filterEdit_ = new FilterEdit(tr("Filter events"), this);
    filterEdit_->setObjectName(u"timelineFilter"_s);
    filterEdit_->setFixedWidth(fontMetrics().averageCharWidth() * 34);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refresh();
    });

    Choice::Items kinds{{tr("All events"), -1}};
    for (int kind = 0; kind < timelineKinds; ++kind)
        kinds.emplaceBack(displayName(static_cast<TimelineKind>(kind)), kind);
    kind_ = new Choice(tr("Kind of event"), kinds, this);
    kind_->setObjectName(u"eventKind"_s);
    connect(kind_, &Choice::changed, this, [this] {
        const int kind = kind_->number();
        filter_.setKinds(kind < 0 ? std::set<TimelineKind>() : std::set{static_cast<TimelineKind>(kind)});
        refresh();
    });

    range_ = new Choice(tr("Time range of the axis"),
                        {{tr("All time"), 0}, {tr("15 min"), 15}, {tr("5 min"), 5}, {tr("1 min"), 1}}, this);
    connect(range_, &Choice::changed, this, &TimelinePage::refresh);
}

void TimelinePage::buildInspector() {
    inspector_ = new Inspector(this);
    inspector_->body()->addWidget(message_ = makeNote("eventMessage", style::Tone::normal, this));
    message_->setTextInteractionFlags(Qt::TextSelectableByMouse);

    openObject_ = makeLinkButton({}, "openEventObject", this, [this] {
        if (selectedRow() >= 0) goToObject(cluster_, model_.group(selectedRow()));
    });
    inspector_->body()->addWidget(openObject_, 0, Qt::AlignLeft);
    inspector_->body()->addStretch();

    showOnCanvas_ = makeButton(tr("Show on canvas"), "showOnCanvas", this, [this] { showOnCanvas(); });
    undo_ = makeButton(tr("Undo…"), "undoChange", this, [this] {
        const int row = selectedRow();
        if (row >= 0 && model_.group(row).change) promptUndo(cluster_, this, model_.group(row).change->id);
    });
    inspector_->addActions({showOnCanvas_, undo_});
    connect(inspector_, &Inspector::closed, table_->selectionModel(), &QItemSelectionModel::clear);
}

void TimelinePage::buildAxisCard() {
    axisCard_ = new Card(this);
    axis_ = new TimelineAxis(axisCard_);
    axis_->setObjectName(u"timelineAxis"_s);
    connect(axis_, &TimelineAxis::rowSelected, this, [this](int row) {
        const QModelIndex at = filter_.mapFromSource(model_.index(row, firstColumn));
        table_->setCurrentIndex(at);
        table_->scrollTo(at);
    });

    axisCard_->body()->setContentsMargins(6, 6, 6, 4);
    axisCard_->body()->addWidget(axis_);
}

void TimelinePage::buildTable() {
    table_ = new DataTable(u"timeline"_s, this);
    table_->setAccessibleName(tr("Events"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setUp(&filter_, false);

    table_->setStretchColumn(TimelineModel::what);
    table_->setItemDelegateForColumn(TimelineModel::what, new EventMessageDelegate(table_));
    table_->setOptionalColumns({TimelineModel::object});

    const auto openRow = [this](const QModelIndex& index) {
        goToObject(cluster_, model_.group(filter_.mapToSource(index).row()));
    };
    connect(table_, &DataTable::rowActivated, this, openRow);
    connect(table_, &QAbstractItemView::clicked, this, [openRow](const QModelIndex& index) {
        if (index.column() == TimelineModel::object) openRow(index);
    });
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &TimelinePage::showSelected);

    const QScrollBar* bar = table_->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { following_ = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, &TimelinePage::followNewest);
    connect(&filter_, &QAbstractItemModel::rowsInserted, this, &TimelinePage::followNewest);
}

void TimelinePage::followNewest() {
    // The table updates its scroll range only after the model's signal.
    QTimer::singleShot(0, this, [this] {
        if (following_ && selectedRow() < 0) table_->scrollToBottom();
    });
}

void TimelinePage::open(const QStringList& path) {
    if (path.value(0) == "changes"_L1) return kind_->choose(static_cast<int>(TimelineKind::changes));
    if (path.isEmpty() || model_.rowCount() == 0) return;

    emit empty_->triggered(); // Clears the filters.

    const auto distance = [&, time = path[0].toLongLong()](int row) {
        return std::max<qint64>({0, model_.group(row).timeMs - time, time - model_.group(row).lastMs});
    };
    int nearest = 0;
    for (int row = 1; row < model_.rowCount(); ++row)
        if (distance(row) < distance(nearest)) nearest = row;

    following_ = false;
    QTimer::singleShot(0, this, [this, nearest] { emit axis_->rowSelected(nearest); });
}

void TimelinePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
    followNewest();
}

void TimelinePage::refreshSoon() {
    if (!isVisible()) return;
    if (stack_->currentWidget() == empty_ && filter_.rowCount() > 0) return refresh();
    if (!refreshTimer_.isActive()) refreshTimer_.start();
}

void TimelinePage::refresh() {
    showSelected();
    changesProblem_->setProblem(ChangeList::of(cluster_.bridge()).problem());
    axisCard_->setVisible(model_.rowCount() > 0);

    std::vector<TimelineMark> marks;
    qint64 last = wallMs();
    for (int row = 0; row < filter_.rowCount(); ++row) {
        const int source = filter_.mapToSource(filter_.index(row, firstColumn)).row();
        const TimelineGroup& it = model_.group(source);
        marks.push_back({it.timeMs, static_cast<int>(it.kind), it.count, source, it.severity()});
    }
    std::stable_sort(marks.begin(), marks.end(),
                     [](const auto& a, const auto& b) { return a.timeMs < b.timeMs; });

    QStringList lanes;
    for (int kind = 0; kind < timelineKinds; ++kind) lanes << displayName(static_cast<TimelineKind>(kind));
    lanes[static_cast<int>(TimelineKind::changes)] = tr("Changes"); // The full name does not fit.
    axis_->setMarks(std::move(marks), lanes);
    axis_->setWindow(last, qint64{60'000} * range_->number());

    stack_->setCurrentWidget(filter_.rowCount() > 0 ? static_cast<QWidget*>(table_) : empty_);
    if (filter_.rowCount() > 0) return;
    if (model_.rowCount() > 0) {
        empty_->set(u"search"_s, tr("No matching events"), {}, tr("Show all events"));
    } else {
        empty_->set(u"log"_s, tr("No events yet"),
                    tr("Elections, ISR changes, faults and settings appear here as they happen."), {});
    }
}

int TimelinePage::selectedRow() const {
    return filter_.mapToSource(table_->selectionModel()->selectedIndexes().value(0)).row();
}

void TimelinePage::showSelected() {
    const int row = selectedRow();
    axis_->setCurrentRow(row);
    inspector_->setVisible(row >= 0);
    if (row < 0) return;

    const TimelineGroup& group = model_.group(row);
    const std::optional<api::Change>& change = group.change;
    inspector_->setHeading(change ? tr("Change %1").arg(change->id) : displayName(group.kind),
                           format::dateTime(group.timeMs));
    setOptionalText(message_, change ? changeDetails(*change) : group.message());
    openObject_->setText(elidedButtonText(*this, group.object(), 32));
    openObject_->setVisible(!group.object().isEmpty());

    showOnCanvas_->setVisible(!change);
    undo_->setVisible(change.has_value());
    if (!change) return enableUnless(showOnCanvas_, showOnCanvasDisabledReason());

    const QString obstacle = translated(api::undo_obstacle(*change));
    enableUnless(undo_, obstacle.isEmpty() ? undoDisabledReason(cluster_) : obstacle);
}

QString TimelinePage::showOnCanvasDisabledReason() const {
    if (selectedRow() < 0) return tr("Select an event first.");

    if (Replay::of(cluster_.bridge()).canShowEvent(model_.group(selectedRow()).last)) return {};
    return tr("The cluster's state is recorded only while it is open, and for at most 30 minutes.");
}

void TimelinePage::showOnCanvas() {
    if (!showOnCanvasDisabledReason().isEmpty()) return refresh();
    const quint64 number = model_.group(selectedRow()).last;

    cluster_.go(u"home"_s);
    Replay::of(cluster_.bridge()).showEvent(number);
}

} // namespace ui
