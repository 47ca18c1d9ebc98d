#include "ui/features/timeline/timeline_panel.h"

#include "ui/core/bridge/replay.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/event_text.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/widgets/cell_delegate.h"
#include "ui/core/widgets/filter_chip.h"
#include "ui/core/widgets/wrap_layout.h"
#include "ui/features/timeline/timeline_axis.h"

#include <QHeaderView>
#include <QPainter>
#include <QScrollBar>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Filter chips are neutral, because only individual events have a severity.
const style::StateColors& kindColors(int) {
    return style::colors().info;
}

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

} // namespace

TimelinePanel::TimelinePanel(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), model_(cluster.bridge()), filter_(model_) {
    QVBoxLayout* column = beginColumn(this, 4);
    column->addLayout(buildHead());
    buildAxisCard();
    column->addWidget(axisCard_);

    auto* card = new Card(this);
    card->body()->setContentsMargins(1, 2, 1, 2);
    card->body()->addWidget(stack_ = new QStackedWidget(card));
    buildTable();

    empty_ = new EmptyState(this);
    empty_->setCompact();
    connect(empty_, &EmptyState::triggered, this, [this] {
        for (FilterChip* chip : chips_) chip->setChecked(false);
        filterEdit_->clear();
    });

    stack_->addWidget(table_);
    stack_->addWidget(empty_);
    stack_->setMinimumHeight(3 * table_->verticalHeader()->defaultSectionSize());
    column->addWidget(card, 1);

    // The details cover the page.
    connect(&cluster_.navigator(), &Navigator::moved, this, [this] { details_->setChecked(false); });

    refreshTimer_.setSingleShot(true);
    refreshTimer_.setInterval(250);
    connect(&refreshTimer_, &QTimer::timeout, this, &TimelinePanel::refresh);
    connect(&model_, &QAbstractItemModel::rowsInserted, this, &TimelinePanel::refreshSoon);
    connect(&model_, &QAbstractItemModel::rowsRemoved, this, &TimelinePanel::refreshSoon);
    connect(&model_, &QAbstractItemModel::dataChanged, this, &TimelinePanel::refreshSoon);

    refresh();
}

QLayout* TimelinePanel::buildHead() {
    filterEdit_ = new FilterEdit(tr("Filter events"), this);
    filterEdit_->setObjectName(u"timelineFilter"_s);
    filterEdit_->setFixedWidth(fontMetrics().averageCharWidth() * 26);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refresh();
    });

    auto* chips = new WrapLayout;
    for (int kind = 0; kind < timelineKinds; ++kind) {
        auto* chip = new FilterChip(displayName(static_cast<TimelineKind>(kind)), kind, kindColors, this);
        chip->setObjectName(u"kind.%1"_s.arg(kind));
        connect(chip, &FilterChip::toggled, this, &TimelinePanel::filterByChips);
        chips_.push_back(chip);
        chips->addWidget(chip);
    }

    showOnCanvas_ = makeButton(tr("Show on canvas"), "showOnCanvas", this, [this] { showOnCanvas(); });

    details_ = makeButton(tr("Details"), "timelineDetails", this, {});
    details_->setCheckable(true);
    details_->setToolTip(tr("Show the events on a time axis"));
    connect(details_, &QPushButton::toggled, this, &TimelinePanel::showDetails);

    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(filterEdit_);
    row->addLayout(chips, 1);
    row->setAlignment(chips, Qt::AlignVCenter);
    row->addWidget(showOnCanvas_);
    row->addWidget(details_);
    return row;
}

void TimelinePanel::buildAxisCard() {
    axisCard_ = new Card(this);
    axis_ = new TimelineAxis(axisCard_);
    axis_->setObjectName(u"timelineAxis"_s);
    connect(axis_, &TimelineAxis::rowSelected, this, [this](int row) {
        const QModelIndex at = filter_.mapFromSource(model_.index(row, firstColumn));
        table_->setCurrentIndex(at);
        table_->scrollTo(at);
    });

    range_ = new Choice(tr("Time range of the axis"),
                        {{tr("All"), 0}, {tr("15 min"), 15}, {tr("5 min"), 5}, {tr("1 min"), 1}}, axisCard_);
    connect(range_, &Choice::changed, this, &TimelinePanel::refresh);

    auto* row = new QHBoxLayout;
    row->addWidget(axis_, 1);
    row->addWidget(range_, 0, Qt::AlignTop);
    axisCard_->body()->setContentsMargins(6, 6, 6, 4);
    axisCard_->body()->addLayout(row);
    axisCard_->hide();
}

void TimelinePanel::buildTable() {
    table_ = new DataTable(u"timeline"_s, this);
    table_->setAccessibleName(tr("Events"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setUp(&filter_, false);

    table_->setStretchColumn(TimelineModel::what);
    table_->setItemDelegateForColumn(TimelineModel::what, new EventMessageDelegate(table_));
    table_->horizontalHeader()->hide();
    table_->verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 6);

    const auto openRow = [this](const QModelIndex& index) {
        details_->setChecked(false); // The resource's page may be the current one.
        goToObject(cluster_, model_.group(filter_.mapToSource(index).row()));
    };
    connect(table_, &DataTable::rowActivated, this, openRow);
    connect(table_, &QAbstractItemView::clicked, this, [openRow](const QModelIndex& index) {
        if (index.column() == TimelineModel::object) openRow(index);
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &TimelinePanel::onCurrentChanged);

    const QScrollBar* bar = table_->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { following_ = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, &TimelinePanel::followNewest);
    connect(&filter_, &QAbstractItemModel::rowsInserted, this, &TimelinePanel::followNewest);
}

void TimelinePanel::followNewest() {
    // The table updates its scroll range only after the model's signal.
    QTimer::singleShot(0, this, [this] {
        if (following_) table_->scrollToBottom();
    });
}

bool TimelinePanel::needsHeight() const {
    return details_->isChecked();
}

void TimelinePanel::showDetails(bool shown) {
    axisCard_->setVisible(shown);
    details_->setText(shown ? tr("Hide details") : tr("Details"));
    refresh();
    onCurrentChanged(table_->currentIndex());
}

void TimelinePanel::open(const QStringList& path) {
    if (path.isEmpty() || model_.rowCount() == 0) return;

    emit empty_->triggered(); // Clears the filters.
    details_->setChecked(true);

    const auto distance = [&, time = path[0].toLongLong()](int row) {
        return std::max<qint64>({0, model_.group(row).timeMs - time, time - model_.group(row).lastMs});
    };
    int nearest = 0;
    for (int row = 1; row < model_.rowCount(); ++row)
        if (distance(row) < distance(nearest)) nearest = row;

    following_ = false;
    QTimer::singleShot(0, this, [this, nearest] { emit axis_->rowSelected(nearest); });
}

void TimelinePanel::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
    followNewest();
}

void TimelinePanel::refreshSoon() {
    if (!isVisible()) return;
    if (stack_->currentWidget() == empty_ && filter_.rowCount() > 0) return refresh();
    if (!refreshTimer_.isActive()) refreshTimer_.start();
}

void TimelinePanel::filterByChips() {
    std::set<TimelineKind> kinds;
    for (const FilterChip* chip : chips_)
        if (chip->isChecked()) kinds.insert(static_cast<TimelineKind>(chip->key()));
    filter_.setKinds(std::move(kinds));
    refresh();
}

void TimelinePanel::refresh() {
    enableUnless(showOnCanvas_, showOnCanvasDisabledReason());

    std::vector<qint64> counts(timelineKinds);
    for (int row = 0; row < model_.rowCount(); ++row)
        counts[static_cast<std::size_t>(model_.group(row).kind)] += model_.group(row).count;

    for (FilterChip* chip : chips_) {
        const qint64 count = counts[static_cast<std::size_t>(chip->key())];
        chip->setCount(count);
        chip->setVisible(count > 0 || chip->isChecked());
    }

    std::vector<TimelineMark> marks;
    qint64 last = QDateTime::currentMSecsSinceEpoch();
    for (int row = 0; needsHeight() && row < filter_.rowCount(); ++row) {
        const int source = filter_.mapToSource(filter_.index(row, firstColumn)).row();
        const TimelineGroup& it = model_.group(source);
        marks.push_back({it.timeMs, static_cast<int>(it.kind), it.count, source, severityOf(it.event)});
    }
    std::stable_sort(marks.begin(), marks.end(),
                     [](const auto& a, const auto& b) { return a.timeMs < b.timeMs; });

    QStringList lanes;
    for (int kind = 0; kind < timelineKinds; ++kind) lanes << displayName(static_cast<TimelineKind>(kind));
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

void TimelinePanel::onCurrentChanged(const QModelIndex& index) {
    enableUnless(showOnCanvas_, showOnCanvasDisabledReason());

    const QModelIndex at = filter_.mapToSource(index);
    if (!at.isValid()) return;

    following_ = following_ && !needsHeight();
    axis_->setCurrentRow(at.row());
}

QString TimelinePanel::showOnCanvasDisabledReason() const {
    const QModelIndex at = filter_.mapToSource(table_->currentIndex());
    if (!at.isValid()) return tr("Select an event first.");

    if (Replay::of(cluster_.bridge()).canShowEvent(model_.group(at.row()).last)) return {};
    return tr("The cluster's state is recorded only while it is open, and for at most 30 minutes.");
}

void TimelinePanel::showOnCanvas() {
    if (!showOnCanvasDisabledReason().isEmpty()) return refresh();
    const quint64 number = model_.group(filter_.mapToSource(table_->currentIndex()).row()).last;

    details_->setChecked(false);
    if (cluster_.navigator().current().page != u"home"_s) cluster_.go(u"home"_s);
    Replay::of(cluster_.bridge()).showEvent(number);
}

} // namespace ui
