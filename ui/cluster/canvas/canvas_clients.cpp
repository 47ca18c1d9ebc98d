#include "ui/cluster/canvas/canvas_clients.h"

#include "analysis/progress.h"
#include "analysis/text/application_text.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/replica_log.h"
#include "ui/core/models/application_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"
#include "ui/core/style/state_labels.h"

#include <QCoreApplication>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class CanvasClientsBuilder {
    Q_DECLARE_TR_FUNCTIONS(ui::CanvasClientsBuilder)

public:
    explicit CanvasClientsBuilder(const ClientSources& sources)
        : sources_(sources), rows_(sources.rows), topic_(sources.topic) {}

    std::vector<CanvasClient> build() {
        findServingBrokers();

        if (!sources_.openGroup.empty()) entryOf(Kind::group, sources_.openGroup);
        for (const auto& [key, group] : rows_.groups)
            if (isShown(group)) entryOf(Kind::group, group.id);
        for (const api::TopicTraffic& traffic : sources_.activity.traffic) addTraffic(traffic);
        for (const auto& [key, generator] : rows_.load_generators) addGenerator(key.id, generator);

        std::vector<CanvasClient> clients;
        int groups = 0;
        for (auto& [key, entry] : entries_) {
            for (const std::string& id : entry.clientIds) addRoutesAndHealth(entry.client, id);
            if (entry.client.kind == Kind::group) describeGroup(entry.client, groups++);
            clients.push_back(std::move(entry.client));
        }
        return clients;
    }

private:
    using Kind = CanvasClient::Kind;

    struct Entry {
        CanvasClient client;
        std::set<std::string> clientIds;
        double recordsRate = 0;
    };

    bool isShown(const std::string& topic) const {
        return topic_.empty() ? !isTopicHidden(topic) : topic == topic_;
    }

    bool isShown(const api::GroupRow& group) const {
        if (isGroupHidden(group.id) || (group.members == 0 && &group != shownGroup_)) return false;

        const auto isOfShownTopic = [this](const auto& partition) { return isShown(partition.topic); };
        const auto readsShownTopic = [&](const api::GroupMember& member) {
            return std::ranges::any_of(member.partitions, isOfShownTopic);
        };
        return std::ranges::any_of(group.offsets, isOfShownTopic) ||
               std::ranges::any_of(group.assignments, readsShownTopic);
    }

    Entry& entryOf(Kind kind, const std::string& name) {
        return entries_.try_emplace({kind, name}, Entry{{.kind = kind, .name = name}}).first->second;
    }

    void addTraffic(const api::TopicTraffic& traffic) {
        if (!isShown(traffic.topic)) return;

        bool isMember = false;
        for (const std::string& group : traffic.groups) {
            if (traffic.produced || !entries_.contains({Kind::group, group})) continue;

            entryOf(Kind::group, group).clientIds.insert(traffic.client_id);
            isMember = true;
        }
        if (isMember || isClientHidden(traffic.client_id)) return;

        Entry& entry = entryOf(traffic.produced ? Kind::producer : Kind::consumer, traffic.client_id);
        entry.clientIds.insert(traffic.client_id);
        entry.recordsRate += traffic.records_rate;
        entry.client.status = format::recordRate(entry.recordsRate);
        entry.client.cause =
            tr("The rate is the average of the last %1 s.").arg(ClientActivity::rate_window_s);
        if (traffic.produced)
            entry.client.status += u" · acks="_s + (traffic.acks < 0 ? u"all"_s : format::id(traffic.acks));
    }

    /// A generator is known even while it sends nothing.
    void addGenerator(std::int32_t id, const api::LoadGeneratorRow& generator) {
        if (generator.state == api::LoadGeneratorState::stopped) return;

        const auto* writes = std::get_if<api::ProducerPlan>(&generator.plan);
        const auto* reads = std::get_if<api::ConsumerPlan>(&generator.plan);
        const auto isShownTopic = [this](const std::string& topic) { return isShown(topic); };
        if (writes ? !isShown(writes->topic) : std::ranges::none_of(reads->topics, isShownTopic)) return;

        Entry& entry = writes ? entryOf(Kind::producer, generator.name) : entryOf(Kind::group, reads->group);
        entry.clientIds.insert(generator.name);

        CanvasClient& client = entry.client;
        client.loadGenerators.push_back(id);
        const bool isRunning = generator.state == api::LoadGeneratorState::running;
        if (reads) {
            if (!isRunning) client.status = qt(generator.name) + u' ' + displayName(generator.state);
            return;
        }

        if (client.status.isEmpty()) client.status = format::recordRate(generator.rate);
        if (!isRunning) client.status = displayName(generator.state);
        if (api::is_stuck(rows_, generator)) {
            client.status = tr("No response");
            client.alert = &style::colors().bad;
        }
        if (!isRunning || client.alert) client.cause.clear();
    }

    /// The brokers count a client's traffic over all topics, and a route may be older than a fault.
    void findServingBrokers() {
        const api::Reach reach(rows_);
        const auto add = [&](std::set<std::int32_t>& brokers, std::int32_t id) {
            if (reach.is_reachable(id)) brokers.insert(id);
        };

        if (topic_.empty()) {
            for (const auto& [key, broker] : rows_.brokers) add(leaders_, key.id);
            replicas_ = leaders_;
        }
        for (auto it = rows_.partitions.lower_bound({topic_, 0});
             it != rows_.partitions.end() && it->first.topic == topic_; ++it) {
            add(leaders_, it->second.leader);
            for (const std::int32_t id : it->second.replicas) add(replicas_, id);
        }
    }

    void addRoutesAndHealth(CanvasClient& client, const std::string& clientId) const {
        const bool produces = client.kind == Kind::producer;
        for (const std::int32_t broker : sources_.activity.brokersOf(clientId, produces))
            if ((produces ? leaders_ : replicas_).contains(broker)) client.brokers.insert(broker);

        const auto problem = sources_.activity.problems.find({clientId});
        if (problem == sources_.activity.problems.end()) return;

        // Only the group's state says how its lag develops.
        const api::ClientHealth& health = problem->second;
        if (client.kind == Kind::group && health.cause == api::ClientCause::lag_growing) return;

        client.alert = &stateColors(health.state);
        client.status = textOf(health).label;
        client.cause = textOf(health).cause;
    }

    /// A problem of one of its clients, which is the status so far, comes right after the state.
    void describeGroup(CanvasClient& client, int position) const {
        const api::GroupRow* group = sources_.findGroup(client.name);
        if (!group) return;

        std::optional<api::GroupProgress> progress;
        if (sources_.states && group->type != "share") progress = sources_.states->find(group->id);
        if (progress && !client.alert) client.alert = alertOf(progress->state);
        if (position >= max_client_cards && client.name != sources_.openGroup) return;

        QStringList parts{client.status};
        if (progress) addProgress(client, *progress, parts);
        if (!progress || group->members > 0) parts << tr("%n member(s)", nullptr, group->members);

        parts.removeAll(QString());
        client.status = parts.join(u" · "_s);
        client.showsCommits = group == shownGroup_;
    }

    static const style::StateColors* alertOf(api::GroupState state) {
        if (state == api::GroupState::stalled) return &style::colors().bad;
        return state == api::GroupState::falling_behind ? &style::colors().warning : nullptr;
    }

    static void addProgress(CanvasClient& client, const api::GroupProgress& progress, QStringList& parts) {
        const api::Description text = api::group_progress_text(progress);
        parts.prepend(translated(text.title));
        if (client.cause.isEmpty()) client.cause = translated(text.detail);
        if (progress.state == api::GroupState::current || progress.lag.value_or(0) == 0) return;

        const QString lag = format::shortNumber(static_cast<double>(*progress.lag));
        parts << (progress.is_lag_estimate ? tr("lag about %1") : tr("lag %1")).arg(lag);
    }

    const ClientSources& sources_;
    const api::RowStore& rows_;
    const std::string& topic_;
    const api::GroupRow* shownGroup_ = shownGroupOf(rows_, topic_, sources_.openGroup);
    std::set<std::int32_t> leaders_, replicas_; ///< The reachable brokers that have such a role in the topic.
    std::map<std::pair<Kind, std::string>, Entry> entries_;
};

} // namespace

const api::GroupRow* ClientSources::findGroup(const std::string& id) const {
    const auto found = rows.groups.find({id});
    return found == rows.groups.end() ? nullptr : &found->second;
}

std::vector<CanvasClient> canvasClientsOf(const ClientSources& sources) {
    return CanvasClientsBuilder(sources).build();
}

} // namespace ui
