#include "ui/topics/list/topic_panes.h"

#include "ui/core/bridge/internal_items.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/core/panes/reasons.h"
#include "ui/topics/list/create_topic_dialog.h"
#include "ui/topics/list/delete_topic_dialog.h"
#include "ui/topics/list/local_topic_dialogs.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct TopicPanes {
    Q_DECLARE_TR_FUNCTIONS(TopicPanes)
};

using TopicPrompt = std::function<void(ClusterContext&, const api::TopicRow&, QWidget*)>;

/// Returns an action that opens a confirmation dialog for the current or a chosen topic.
ActionInfo topicDialogAction(const TopicPrompt& prompt, const QString& id, const QString& title,
                             const QString& keywords) {
    ActionInfo action{.id = id, .title = title, .icon = u"trash"_s, .keywords = keywords};

    action.disabledReason = [](const ClusterContext* cluster) {
        const QString reason = topicAdminDisabledReason(*cluster);
        return reason.isEmpty() ? noResourceReason(*cluster, ResourceType::topic) : reason;
    };

    action.run = [title, prompt](ClusterContext* cluster, QWidget* window) {
        withSelectedResource(*cluster, window, ResourceType::topic, title, [=](const QString& name) {
            const auto& topics = cluster->bridge().topics();
            const auto found = topics.find({name.toStdString()});
            if (found != topics.end() && !found->second.internal) prompt(*cluster, found->second, window);
        });
    };
    return action;
}

void addLocalTopicActions(PaneRegistry& registry) {
    ActionInfo bad =
        topicDialogAction(promptBadRecord, u"topic.bad_record"_s, TopicPanes::tr("Write a bad record…"),
                          u"poison pill, duplicate, corrupt, unknown schema"_s);
    bad.icon.clear();

    ActionInfo clean =
        topicDialogAction(promptCleanTopic, u"topic.clean"_s, TopicPanes::tr("Run retention and compaction…"),
                          u"log cleaner, roll segment"_s);

    bad.offeredFor = clean.offeredFor = OfferedFor::local;
    registry.add(std::move(bad));
    registry.add(std::move(clean));
}

} // namespace

void addTopicPanes(PaneRegistry& registry) {
    extensions::createTopic.add(promptCreateTopic);

    addLocalTopicActions(registry);

    registry.add(ActionInfo{
        .id = u"topic.create"_s,
        .title = TopicPanes::tr("Create topic…"),
        .menu = u"data"_s,
        .icon = u"plus"_s,
        .shortcut = QKeySequence(u"Ctrl+Shift+N"_s),
        .disabledReason = [](const ClusterContext* cluster) { return topicAdminDisabledReason(*cluster); },
        .run = [](ClusterContext* cluster,
                  QWidget* window) { openDialog(*cluster, new CreateTopicDialog(*cluster, window)); },
        .keywords = u"new topic, add topic"_s});

    ActionInfo clone = topicDialogAction(promptCloneTopic, u"topic.clone"_s, TopicPanes::tr("Clone topic…"),
                                         u"copy topic, duplicate topic"_s);
    clone.icon = u"copy"_s;
    registry.add(std::move(clone));

    registry.add(topicDialogAction(promptDeleteTopic, u"topic.delete"_s, TopicPanes::tr("Delete topic…"),
                                   u"remove topic, drop"_s));
    registry.add(topicDialogAction(promptDeleteRecords, u"topic.delete_records"_s,
                                   TopicPanes::tr("Delete records…"),
                                   u"truncate, purge, log start offset"_s));

    registry.add(
        resourceAction(ResourceType::topic, u"topic.records"_s, TopicPanes::tr("Browse records"),
                       u"consume, read, messages, live tail, search, filter, export, fields, summary, "
                       "group by, histogram, analyze, statistics, duplicates, hot keys, skew, compare"_s,
                       {u"records"_s}));
    registry.add(resourceAction(ResourceType::topic, u"topic.configuration"_s,
                                TopicPanes::tr("Edit topic configuration"),
                                u"retention, compaction, alter configs"_s, {u"configuration"_s}));
    registry.add(resourceAction(ResourceType::topic, u"topic.consumers"_s,
                                TopicPanes::tr("Show topic consumers"), u"readers, subscribers"_s,
                                {u"consumers"_s}));
    registry.add(
        resourceAction(ResourceType::topic, u"topic.add_partitions"_s, TopicPanes::tr("Add partitions…"),
                       u"increase partitions, create partitions"_s, {u"partitions"_s}, u"addPartitions"_s));
}

} // namespace ui
