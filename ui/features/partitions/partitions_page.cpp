#include "ui/features/partitions/partitions_page.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/column_id.h"
#include "ui/core/models/count_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/widgets/filter_chip.h"
#include "ui/core/widgets/wrap_layout.h"
#include "ui/features/partitions/partition_delegates.h"
#include "ui/features/partitions/partition_detail.h"
#include "ui/features/partitions/partition_matrix.h"
#include "ui/features/planning/ongoing_moves.h"
#include "ui/features/planning/planning_actions.h"

#include <QButtonGroup>
#include <QHeaderView>
#include <QListWidget>
#include <QSettings>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;
using api::PartitionState;

namespace {

QLatin1StringView matrixKey(bool isBesideTable) {
    return isBesideTable ? "partitions/matrix"_L1 : "partitions/matrixOnly"_L1;
}

const style::StateColors& chipColors(int key) {
    return stateColors(static_cast<PartitionState>(key));
}

} // namespace

PartitionsPage::PartitionsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), model_(cluster.bridge(), {}), filter_(model_) {
    detail_ = new PartitionDetail(cluster_, this);
    auto* top = new QSplitter(Qt::Horizontal, this);
    top->setChildrenCollapsible(false);

    groups_ = new QListWidget(this);
    groups_->setObjectName(u"partitionGroups"_s);
    groups_->setMinimumWidth(150);
    groups_->hide();

    auto* groupsCard = new Card(this);
    groupsCard->body()->setContentsMargins(4, 6, 4, 6);
    groupsCard->body()->addWidget(groups_);
    groupsCard->hide();

    top->addWidget(groupsCard);
    top->addWidget(tableCard_ = buildTable());
    top->addWidget(buildMatrix());
    top->setStretchFactor(1, 5);
    top->setStretchFactor(2, 1);
    top->setSizes({180, 700, 280});

    QVBoxLayout* column = beginColumn(this);
    column->addLayout(buildHead());
    column->addLayout(buildBar());
    column->addWidget(makeSplitter(Qt::Vertical, top, 1, detail_, 0), 1);

    connect(groups_, &QListWidget::currentRowChanged, this, &PartitionsPage::filterByGroup);

    refreshTimer_.setSingleShot(true);
    refreshTimer_.setInterval(200);
    connect(&refreshTimer_, &QTimer::timeout, this, &PartitionsPage::refresh);

    SessionBridge& bridge = cluster_.bridge();
    connect(&bridge, &SessionBridge::partitionsChanged, this, &PartitionsPage::refreshSoon);
    connect(&bridge, &SessionBridge::brokersChanged, this, &PartitionsPage::refreshSoon);
    connect(&bridge, &SessionBridge::clusterChanged, this, &PartitionsPage::refreshSoon);
    connect(&bridge, &SessionBridge::reachChanged, this, &PartitionsPage::refreshSoon);
    connect(&bridge, &SessionBridge::reset, this, &PartitionsPage::refreshSoon);
    connect(&model_, &QAbstractItemModel::modelReset, this, [this] {
        if (selectedKey_) choose(*selectedKey_);
    });

    refresh();
}

QLayout* PartitionsPage::buildHead() {
    QHBoxLayout* row = lineOf({summary_ = makeSummary(this)}, {});
    auto* chips = new WrapLayout;
    row->addLayout(chips);

    for (const auto state :
         {PartitionState::offline, PartitionState::under_min_isr, PartitionState::volume_full,
          PartitionState::writes_wait, PartitionState::min_isr_unknown, PartitionState::at_min_isr,
          PartitionState::under_replicated, PartitionState::healthy}) {
        auto* chip = new FilterChip(displayName(state), static_cast<int>(state), chipColors, this);
        chip->setObjectName(u"chip."_s + keyOf(state));
        connect(chip, &FilterChip::toggled, this, &PartitionsPage::filterByChips);

        chips_.push_back(chip);
        chips->addWidget(chip);
    }
    return row;
}

QLayout* PartitionsPage::buildBar() {
    filterEdit_ = new FilterEdit(tr("Filter partitions"), this);
    filterEdit_->setObjectName(u"partitionFilter"_s);
    connect(filterEdit_, &QLineEdit::textChanged, this, [this](const QString& text) {
        filter_.setText(text);
        refreshSoon();
    });

    auto* row = new QHBoxLayout;
    constexpr auto number = [](Grouping grouping) { return static_cast<int>(grouping); };
    grouping_ = addSegments(*row,
                            {{number(Grouping::none), tr("All")},
                             {number(Grouping::topic), tr("By topic")},
                             {number(Grouping::broker), tr("By broker")}},
                            number(Grouping::none), this);
    connect(grouping_, &QButtonGroup::idClicked, this,
            [this](int id) { setGrouping(static_cast<Grouping>(id)); });

    matrixToggle_ = new QPushButton(tr("Matrix"), this);
    matrixToggle_->setObjectName(u"showMatrix"_s);
    style::setKind(matrixToggle_, "segment"_L1);
    matrixToggle_->setCheckable(true);
    matrixToggle_->setToolTip(tr("Every replica of the cluster as a square, by broker"));
    connect(matrixToggle_, &QPushButton::clicked, this, [this](bool shown) {
        QSettings().setValue(matrixKey(fitsMatrixBesideTable()), shown);
        wantsDetail_ = false;
        refresh();
    });

    QBoxLayout* bar = filterBar(filterEdit_, {}, {new OngoingMovesLink(cluster_, this), matrixToggle_});
    bar->insertLayout(1, row);
    return bar;
}

QWidget* PartitionsPage::buildTable() {
    auto* card = new TableCard(u"all-partitions"_s, tr("Partitions"), filter_, PartitionsModel::state, this);

    table_ = &card->table();
    table_->setOptionalColumns({PartitionsModel::logStart, PartitionsModel::logEnd, PartitionsModel::epoch,
                                PartitionsModel::highWatermark, PartitionsModel::size});
    empty_ = &card->empty();
    table_->setTextElideMode(Qt::ElideMiddle); // Names often differ only at one end.
    table_->setItemDelegateForColumn(PartitionsModel::replicas, new ReplicaDelegate(table_));

    setContextMenu(table_, [this](QMenu& menu) {
        const QModelIndex current = filter_.mapToSource(table_->currentIndex());
        if (current.isValid()) fillPartitionPlanMenu(menu, cluster_, model_.row(current.row()).key, window());
    });

    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &PartitionsPage::onCurrentChanged);
    connect(table_, &DataTable::rowActivated, this, [this](const QModelIndex& index) {
        const auto& key = model_.row(filter_.mapToSource(index).row()).key;
        cluster_.go(u"topic"_s,
                    {QString::fromStdString(key.topic), u"partitions"_s, QString::number(key.partition)});
    });
    return card;
}

QWidget* PartitionsPage::buildMatrix() {
    matrixCard_ = new Card(tr("By broker"), this);
    matrixCard_->setMinimumWidth(270);

    matrix_ = new PartitionMatrix(matrixCard_);
    matrix_->setObjectName(u"matrix"_s);

    const auto zoom = [this](const QString& text, const QString& name, int by) {
        auto* button = new QPushButton(text, matrixCard_);
        style::setKind(button, "quiet"_L1);
        button->setAccessibleName(name);
        button->setToolTip(name);

        connect(button, &QPushButton::clicked, matrix_,
                [this, by] { by == 0 ? matrix_->setCellSize({}) : matrix_->zoom(by); });
        matrixCard_->header()->addWidget(button);
    };

    zoom(u"−"_s, tr("Smaller squares"), -1);
    zoom(u"+"_s, tr("Larger squares"), 1);
    zoom(tr("Fit"), tr("Fit all squares"), 0);
    matrixCard_->body()->addWidget(matrix_, 1);

    setContextMenu(matrix_, [this](QMenu& menu) {
        if (const auto replica = matrix_->replicaAtCursor())
            fillReplicaPlanMenu(menu, cluster_, replica->partition, replica->broker, window());
    });
    connect(matrix_, &PartitionMatrix::partitionSelected, this, [this](const api::PartitionKey& key) {
        wantsDetail_ = true;
        choose(key);
        showMatrix();
    });
    return matrixCard_;
}

void PartitionsPage::open(const QStringList& path) {
    const QString kind = path.value(0);
    if (kind.isEmpty()) return;

    if (kind != "state"_L1 && isTopicHidden(path.value(1).toStdString()))
        InternalItems::instance().setShown(true);
    clearFilters();

    if (kind == "state"_L1) {
        for (const QString& wanted : path.mid(1)) {
            if (const auto state = partitionStateOf(wanted)) {
                for (FilterChip* chip : chips_)
                    if (chip->key() == static_cast<int>(*state)) chip->setChecked(true);
            }
        }
    } else if (kind == "broker"_L1 || kind == "topic"_L1) {
        const Grouping grouping = kind == "topic"_L1 ? Grouping::topic : Grouping::broker;
        grouping_->button(static_cast<int>(grouping))->setChecked(true);
        setGrouping(grouping);
        for (int i = 0; i < groups_->count(); ++i)
            if (groups_->item(i)->data(Qt::UserRole).toString() == path.value(1)) groups_->setCurrentRow(i);
    } else if (kind == "partition"_L1) {
        wantsDetail_ = true;
        choose({path.value(1).toStdString(), path.value(2).toInt()});
    }

    refresh();
}

void PartitionsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
}

void PartitionsPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    showMatrix();
    refreshSoon();
}

// The matrix is beside the table if both fit, and otherwise replaces it. Each case remembers the user's
// choice.
bool PartitionsPage::fitsMatrixBesideTable() const {
    constexpr std::size_t maxBrokers = 6;
    constexpr int minWidth = 980;
    return width() >= minWidth && cluster_.bridge().brokers().size() <= maxBrokers;
}

void PartitionsPage::showMatrix() {
    constexpr std::size_t manyPartitions = 60;
    const bool isBeside = fitsMatrixBesideTable();
    const bool byDefault = isBeside && cluster_.bridge().partitions().size() > manyPartitions;
    const bool wanted = QSettings().value(matrixKey(isBeside), byDefault).toBool();
    const bool isShown = wanted && !cluster_.bridge().partitions().empty();

    matrixToggle_->setChecked(wanted);
    matrixCard_->setVisible(isShown);
    tableCard_->setVisible(isBeside || !isShown);

    // The matrix of a large cluster needs the whole height, until the user asks for a partition.
    constexpr std::size_t manyBrokers = 40;
    detail_->setVisible(!isShown || wantsDetail_ || cluster_.bridge().brokers().size() <= manyBrokers);
}

void PartitionsPage::refreshSoon() {
    if (isVisible() && !refreshTimer_.isActive()) refreshTimer_.start();
}

void PartitionsPage::refresh() {
    const api::RowStore& rows = cluster_.bridge().rows();

    api::PartitionCounts counts, internal; // Hidden topics are listed only while they are not healthy.
    qint64 topics = 0;
    const std::string* lastTopic = nullptr;
    for (const auto& [key, row] : rows.partitions) {
        if (model_.isHidden(row)) continue;

        counts.add(model_.stateOf(row));
        if (isTopicHidden(key.topic)) {
            internal.add(model_.stateOf(row));
            continue;
        }

        topics += !lastTopic || *lastTopic != key.topic;
        lastTopic = &key.topic;
    }

    for (FilterChip* chip : chips_) {
        const auto state = static_cast<PartitionState>(chip->key());
        const api::SplitCount count{counts.count(state) - internal.count(state), internal.count(state)};
        chip->setCount(count.total(), shortSplitCountText(count));

        // These states are rare, so their chips are hidden while the count is zero.
        if (state == PartitionState::writes_wait || state == PartitionState::volume_full ||
            state == PartitionState::min_isr_unknown)
            chip->setVisible(chip->isChecked() || counts.count(state) > 0);
    }

    const qint64 all = counts.all();
    QString summaryText = tr("%1 in %2 topic(s)", nullptr, format::plural(topics))
                              .arg(format::number(all - internal.all()), format::number(topics));
    if (internal.all() > 0) summaryText = partitionCountText(all, internal.all());
    if (filter_.rowCount() != all)
        summaryText = tr("%1 of %2").arg(format::number(filter_.rowCount()), summaryText);

    const bool worstFirst = table_->horizontalHeader()->sortIndicatorSection() == PartitionsModel::state;
    summary_->setText(all == 0     ? QString()
                      : worstFirst ? summaryText + u" · "_s + tr("worst first")
                                   : summaryText);

    if (groupBy_ != Grouping::none) refreshGroups();
    showMatrix();
    if (matrixCard_->isVisible()) {
        const bool isFiltered = filter_.rowCount() != all;
        matrix_->setRows(rows, [&](const api::PartitionKey& key) {
            return !isFiltered ||
                   filter_.mapFromSource(model_.index(model_.rowOf(key), firstColumn)).isValid();
        });
        matrix_->setCurrent(selectedKey_);
    }

    if (filter_.rowCount() > 0) {
        if (!table_->currentIndex().isValid() && !selectedKey_)
            table_->setCurrentIndex(filter_.index(0, firstColumn));
        return;
    }

    if (all > 0) {
        empty_->offer(
            u"search"_s, tr("No matching partitions"),
            tr("%1 partition(s) are filtered out.", nullptr, format::plural(all)).arg(format::number(all)),
            tr("Show all partitions"), [this] { clearFilters(); });
    } else if (!showUnavailable(*empty_, cluster_, u"partition"_s, tr("No partitions to show"),
                                notRunningReason(cluster_))) {
        empty_->offer(u"partition"_s, tr("No partitions yet"), tr("A topic holds its records in partitions."),
                      tr("Create topic…"), [this] { cluster_.run(u"topic.create"_s); });
    }
}

void PartitionsPage::refreshGroups() {
    struct Group {
        QString id, name;
        qint64 all = 0, bad = 0;
    };

    std::map<std::pair<std::int32_t, QString>, Group> groups; // By broker ID, so that 2 is before 10.
    const api::RowStore& rows = cluster_.bridge().rows();
    for (const auto& [key, row] : rows.partitions) {
        if (model_.isHidden(row)) continue;
        const bool bad = model_.stateOf(row) != PartitionState::healthy;

        const auto add = [&](const QString& id, const QString& name) {
            Group& group = groups[{groupBy_ == Grouping::broker ? id.toInt() : 0, id}];
            group.id = id;
            group.name = name;
            ++group.all;
            group.bad += bad ? 1 : 0;
        };

        if (groupBy_ == Grouping::topic)
            add(qt(key.topic), readableName(key.topic));
        else
            for (const std::int32_t id : row.replicas) add(QString::number(id), tr("Broker %1").arg(id));
    }

    const QString kept =
        groups_->currentItem() ? groups_->currentItem()->data(Qt::UserRole).toString() : QString();
    const QSignalBlocker quiet(groups_);
    if (groups_->count() != static_cast<int>(groups.size())) {
        groups_->clear();
        for (std::size_t i = 0; i < groups.size(); ++i) groups_->addItem(QString());
    }

    int line = 0, keptLine = -1;
    for (const auto& [order, group] : groups) {
        QListWidgetItem* item = groups_->item(line++);
        const QString text = group.bad > 0 ? u"%1   ⚠ %2 / %3"_s.arg(group.name, format::number(group.bad),
                                                                     format::number(group.all))
                                           : u"%1   %2"_s.arg(group.name, format::number(group.all));
        if (item->text() != text) item->setText(text);

        item->setData(Qt::UserRole, group.id);
        item->setToolTip(tr("%1 of %2 partition(s) are not healthy", nullptr, format::plural(group.all))
                             .arg(group.bad)
                             .arg(group.all));
        if (group.id == kept) keptLine = line - 1;
    }

    // The filter must not outlast a deleted topic or a drained broker.
    groups_->setCurrentRow(keptLine);
    if (keptLine < 0 && !kept.isEmpty()) filterByGroup();
}

void PartitionsPage::setGrouping(Grouping grouping) {
    groupBy_ = grouping;
    groups_->parentWidget()->setVisible(grouping != Grouping::none);
    groups_->setVisible(grouping != Grouping::none);
    groups_->setAccessibleName(grouping == Grouping::topic ? tr("Topics") : tr("Brokers"));

    {
        const QSignalBlocker quiet(groups_);
        groups_->clear();
        refreshGroups();
    }
    filterByGroup();
}

void PartitionsPage::filterByGroup() {
    const QListWidgetItem* item = groupBy_ == Grouping::none ? nullptr : groups_->currentItem();
    const QString id = item ? item->data(Qt::UserRole).toString() : QString();
    filter_.setTopic(groupBy_ == Grouping::topic ? id : QString());
    filter_.setBroker(groupBy_ == Grouping::broker && item ? id.toInt() : -1);
    refreshSoon();
}

void PartitionsPage::filterByChips() {
    std::set<PartitionState> states;
    for (const FilterChip* chip : chips_)
        if (chip->isChecked()) states.insert(static_cast<PartitionState>(chip->key()));
    filter_.setStates(std::move(states));
    refresh();
}

void PartitionsPage::clearFilters() {
    for (FilterChip* chip : chips_) chip->setChecked(false);
    filterEdit_->clear();
    grouping_->button(static_cast<int>(Grouping::none))->setChecked(true);
    setGrouping(Grouping::none);
    refresh();
}

void PartitionsPage::choose(const api::PartitionKey& key) {
    selectedKey_ = key;
    detail_->setPartition(selectedKey_);
    matrix_->setCurrent(selectedKey_);
    const int row = model_.rowOf(key);
    const QModelIndex at = row < 0 ? QModelIndex() : filter_.mapFromSource(model_.index(row, firstColumn));
    if (!at.isValid()) return;
    table_->setCurrentIndex(at);
    table_->scrollTo(at);
}

void PartitionsPage::onCurrentChanged(const QModelIndex& index) {
    const QModelIndex at = filter_.mapToSource(index);
    if (!at.isValid()) return;
    selectedKey_ = model_.row(at.row()).key;
    detail_->setPartition(selectedKey_);
    matrix_->setCurrent(selectedKey_);
}

} // namespace ui
