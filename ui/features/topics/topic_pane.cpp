#include "ui/features/topics/topic_pane.h"

#include "api/analysis/figures.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/problem_text.h"
#include "ui/features/configuration/config_editor.h"
#include "ui/features/groups/consumers_tab.h"
#include "ui/features/partitions/partitions_tab.h"
#include "ui/features/planning/ongoing_moves.h"
#include "ui/features/records/analysis/analysis_tab.h"
#include "ui/features/records/produce_draft.h"
#include "ui/features/records/records_tab.h"
#include "ui/features/storage/storage_tab.h"

#include <QSettings>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;

namespace {
constexpr auto lastTab = "topic/tab"_L1;
const QStringList tabNames{u"records"_s,   u"partitions"_s, u"configuration"_s,
                           u"consumers"_s, u"storage"_s,    u"analysis"_s};
} // namespace

TopicPane::TopicPane(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    produce_ = makeButton(tr("Produce…"), "produceToTopic", this,
                          [this] { ProduceDraft::of(cluster_).proposeTopic(topic_); });
    QHBoxLayout* head = lineOf({name_ = makeItemTitle(this), summaryLabel_ = makeSummary(this)}, {});
    head->addWidget(moves_ = new OngoingMovesLink(cluster_, this));

    const auto addLink = [&](const QString& text, const QString& page) {
        head->addWidget(
            makeLinkButton(text, "", this, [this, page] { cluster_.go(page, {u"topic"_s, topic_}); }));
    };
    for (const auto& [id, service] : serviceTexts())
        if (!service.topicAction.isEmpty()) addLink(service.topicAction, service.page);
    addLink(tr("Metrics"), u"dashboards"_s);
    if (!cluster_.isExternal()) addLink(tr("Log segments"), u"xray"_s);
    head->addWidget(produce_);

    tabs_ = makeTabs("topicTabs", this);
    notFoundState_ = new EmptyState(this);
    connect(notFoundState_, &EmptyState::triggered, this, [this] { cluster_.go(u"topics"_s); });

    stack_ = new QStackedWidget(this);
    stack_->addWidget(tabs_);
    stack_->addWidget(notFoundState_);

    QVBoxLayout* column = beginColumn(this, 2);
    column->addLayout(head);
    column->addWidget(stack_, 1);

    connect(tabs_, &QTabWidget::currentChanged, this, [](int tab) {
        if (tab >= 0) QSettings().setValue(lastTab, tab);
    });
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &TopicPane::refresh);
    connect(&cluster_.bridge(), &SessionBridge::partitionsChanged, this, &TopicPane::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &TopicPane::refresh);
}

void TopicPane::open(const QStringList& path) {
    if (path.isEmpty()) return;
    if (path.front() != topic_) showTopic(path.front());
    if (path.size() > 1 && tabNames.contains(path[1]))
        tabs_->setCurrentIndex(static_cast<int>(tabNames.indexOf(path[1])));
    if (path.size() == 3 && path[1] == "partitions"_L1) partitions_->choose(path[2].toInt());
    if (path.size() == 3 && path[1] == "configuration"_L1) config_->showKey(path[2]);
    if (path.size() > 3) records_->goTo(path[2].toInt(), path[3].toLongLong());
    refresh();
}

void TopicPane::showTopic(const QString& name) {
    const bool keep = config_ && !config_->model().changes().empty();
    if (keep) unsavedEditors_.insert(topic_, config_);

    topic_ = name;
    moves_->setTopic(name.toStdString());
    const int tab = QSettings().value(lastTab, recordsTab).toInt();
    {
        const QSignalBlocker quiet(tabs_); // Do not save this change as the user's last tab.
        while (tabs_->count() > 0) {
            QWidget* old = tabs_->widget(0);
            tabs_->removeTab(0);
            if (!keep || old != config_) old->deleteLater();
        }

        records_ = new RecordsTab(cluster_, name, tabs_);
        partitions_ = new PartitionsTab(cluster_, name, tabs_);
        config_ = unsavedEditors_.take(name);
        if (!config_)
            config_ = new ConfigEditor(cluster_, {api::ConfigResource::topic, name.toStdString()}, tabs_);

        tabs_->addTab(records_, tr("Records"));
        tabs_->addTab(partitions_, tr("Partitions"));
        tabs_->addTab(config_, tr("Configuration"));
        tabs_->addTab(new ConsumersTab(cluster_, name, tabs_), tr("Consumers"));
        tabs_->addTab(new StorageTab(cluster_, name, tabs_), tr("Storage"));

        auto* analysis = new AnalysisTab(cluster_, name, records_->viewSettings(), tabs_);
        tabs_->addTab(analysis, tr("Analysis"));
        connect(analysis, &AnalysisTab::keyActivated, this, [this](const std::vector<base::Byte>& key) {
            records_->showKey(key);
            tabs_->setCurrentIndex(recordsTab);
        });

        tabs_->setCurrentIndex(std::clamp<int>(tab, recordsTab, analysisTab));
    }

    connect(partitions_, &PartitionsTab::partitionActivated, this, [this](int partition) {
        tabs_->setCurrentIndex(recordsTab);
        records_->showPartition(partition);
    });
    connect(&config_->model(), &ConfigModel::changesChanged, this, &TopicPane::refresh, Qt::UniqueConnection);

    name_->setText(name);
    ProduceDraft::of(cluster_).follow(name);
}

const api::TopicRow* TopicPane::row() const {
    const auto found = cluster_.bridge().topics().find({topic_.toStdString()});
    return found == cluster_.bridge().topics().end() ? nullptr : &found->second;
}

QString TopicPane::summaryText(const api::TopicRow& it) const {
    QStringList parts{
        tr("%1 partition(s)", nullptr, format::plural(it.partitions)).arg(format::number(it.partitions))};
    parts << tr("%1 replica(s)", nullptr, format::plural(it.replication_factor)).arg(it.replication_factor);

    parts << tr("%1 record(s)", nullptr, format::plural(it.records))
                 .arg(it.records < 100'000 ? format::number(it.records)
                                           : format::shortNumber(static_cast<double>(it.records)));
    if (api::is_record_count_upper_bound(cluster_.bridge().rows(), it))
        parts.last() = tr("at most %1").arg(parts.last());
    if (it.records_unknown || !isKnown(cluster_.bridge().cluster(), api::DataKind::offsets))
        parts.removeLast();

    if (!it.size_unknown && isKnown(cluster_.bridge().cluster(), api::DataKind::log_sizes))
        parts << tr("%1, all replicas").arg(tieredSizeText(it.size, it.remote_size));
    if (it.records_in_rate >= 0.5) parts << tr("%1 in").arg(format::recordRate(it.records_in_rate));
    return parts.join(u" · "_s);
}

void TopicPane::refresh() {
    if (topic_.isEmpty()) return;

    const api::TopicRow* it = row();
    enableUnless(produce_, it ? produceDisabledReason(cluster_) : tr("This topic no longer exists."),
                 tr("Write a record to this topic (Ctrl+Shift+P)"));

    // A stopped cluster may not list its topics. The Records tab explains that case.
    const bool gone = !it && cluster_.isRunning();
    stack_->setCurrentWidget(gone ? static_cast<QWidget*>(notFoundState_) : tabs_);
    if (gone) {
        notFoundState_->set(u"topics"_s, tr("There is no topic “%1”").arg(topic_),
                            tr("It was deleted or has not been created."), tr("Show all topics"));
    }

    if (!it) {
        summaryLabel_->clear();
        return;
    }
    summaryLabel_->setText(summaryText(*it));
    summaryLabel_->setToolTip(
        tr("%1 record(s) at most: high watermark minus log start offset over all partitions; compaction and "
           "transaction markers make the true number smaller.\n%2 bytes on disk, all replicas",
           nullptr, format::plural(it->records))
            .arg(format::number(it->records), format::number(it->size)));
    if (it->records_unknown || it->size_unknown) summaryLabel_->setToolTip({});

    const int bad = partitions_->unhealthy();
    tabs_->setTabText(partitionsTab, bad > 0 ? tr("Partitions ⚠ %1").arg(bad)
                                             : tr("Partitions %1").arg(format::number(it->partitions)));

    const int overridden = it->configs_overridden;
    const auto unsaved = config_->model().changes().size();
    tabs_->setTabText(configTab, unsaved > 0      ? tr("Configuration • %1 unsaved").arg(unsaved)
                                 : overridden > 0 ? tr("Configuration %1").arg(overridden)
                                                  : tr("Configuration"));
    tabs_->setTabToolTip(configTab, overridden > 0 ? tr("%1 entries are overridden by this topic", nullptr,
                                                        format::plural(overridden))
                                                         .arg(overridden)
                                                   : QString());
}

bool TopicPane::find() {
    if (topic_.isEmpty()) return false;
    if (tabs_->currentWidget() == records_) return records_->find();
    return Page::find();
}

} // namespace ui
