#include "app/ctl/scenarios/cluster_observer.h"

#include "api/analysis/internal.h"
#include "api/analysis/progress.h"
#include "api/json_names.h"
#include "kafka/capture/rules.h"

#include <algorithm>
#include <fmt/format.h>

namespace ctl {

namespace {

std::string timeline_label(const api::FaultRow& fault) {
    if (fault.kind == api::FaultKind::rule) return capture::describe_rule(fault.rule);
    if (fault.kind == api::FaultKind::az_cut) return fmt::format("AZ {} cut off", fault.az);
    if (fault.kind == api::FaultKind::link) {
        return fmt::format("link from {} to {} {}", fault.az, fault.to_az,
                           fault.link.cut ? "cut" : "degraded");
    }

    std::string kind = api::json_name(fault.kind);
    std::ranges::replace(kind, '_', ' ');
    return fault.node ? fmt::format("{} {}: {}", api::json_name(fault.node->kind), fault.node->id, kind)
                      : kind;
}

/// Applications tolerate denied admin requests, and reconnect after an expired session.
bool blocks_records(const api::AccessRefused& denial) {
    using enum api::Operation;
    if (!denial.operation)
        return !denial.client_id.empty() && denial.cause != api::RefusalCause::login_expired;
    return denial.operation == read || denial.operation == write || denial.operation == describe ||
           denial.operation == idempotent_write;
}

} // namespace

ClusterObserver::ClusterObserver(BlockingSession& session, const ApplicationTopics& topics,
                                 ScenarioEvidence& evidence, ScenarioResult& result)
    : session_(session), topics_(topics), evidence_(evidence), result_(result),
      rows_at_start_(session.rows()) {
    session_.take_events(false);
}

double ClusterObserver::seconds() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start_).count();
}

bool ClusterObserver::poll(bool now) {
    if (!is_running_ || (!now && seconds() < polled_at_ + 0.1)) return is_running_;
    polled_at_ = seconds();

    const auto traffic = session_.request<api::TrafficResponse>(api::DescribeTraffic{.window_s = 1});
    const auto rules = session_.request<api::RulesResponse>(api::DescribeRules{});
    is_running_ = traffic && rules && session_.rows().cluster.state == api::ClusterState::running;
    if (!is_running_) return false;

    is_working_ = false;
    for (const api::TopicTraffic& it : traffic->traffic) record_traffic(it);
    for (const api::RuleStatus& rule : rules->rules) rules_[rule.key] = rule;
    for (const api::Event& event : session_.take_events(false)) record_event(event);

    if (restarted_at_ && has_worked_since(*restarted_at_)) restarted_at_.reset();
    if (evidence_.denial) expire_denial(traffic->traffic);

    record_faults();
    record_losses();
    if (now || polled_at_ >= sampled_at_ + 1) take_sample();
    return true;
}

/// Without a command, load generators stand for the application.
bool ClusterObserver::is_application(const std::string& client_id) const {
    const auto has_id = [&](const auto& generator) { return generator.second.name == client_id; };
    return !api::is_internal_client(client_id) && client_id != "ripariumctl" &&
           std::ranges::count(topics_.other_clients, client_id) == 0 &&
           !(evidence_.has_command && std::ranges::any_of(session_.rows().load_generators, has_id));
}

void ClusterObserver::record_traffic(const api::TopicTraffic& traffic) {
    if (traffic.records_rate > 0 && traffic.produced && traffic.topic == topics_.output &&
        std::ranges::count(topics_.other_clients, traffic.client_id) > 0)
        evidence_.other_writer = traffic.client_id;
    if (traffic.records_rate <= 0 || !is_application(traffic.client_id)) return;

    evidence_.client_ids.insert(traffic.client_id);
    const bool reads = !traffic.produced && (topics_.input.empty() || traffic.topic == topics_.input);
    if (topics_.output.empty() ? reads || topics_.input.empty()
                               : traffic.produced && traffic.topic == topics_.output) {
        if (!std::exchange(has_worked_, true)) evidence_.denial.reset();
        is_working_ = true;
        evidence_.only_fetched &= !traffic.produced;
    }

    if (reads || main_traffic_.client_id.empty()) main_traffic_ = traffic;
    if (traffic.produced && traffic.acks != -1) evidence_.weak_acks[traffic.topic] = traffic.acks;

    if (!reads) return;
    // Several groups can share a client ID, so only an assignment shows which of them reads this topic.
    for (const std::string& id : traffic.groups) {
        if (const auto known = topics_by_group_.find(id);
            known != topics_by_group_.end() && known->second.contains(traffic.topic))
            continue;

        const auto described = session_.request<api::GroupsResponse>(api::DescribeGroups{id});
        if (!described || described->groups.empty()) continue;

        // A consumer that assigns its own partitions is no member, but it can commit.
        for (const api::GroupOffset& it : described->groups[0].offsets) {
            if (it.topic == traffic.topic && std::ranges::count(rows_at_start_.groups[{id}].offsets, it) == 0)
                topics_by_group_[id].insert(traffic.topic);
        }
        for (const api::GroupMember& member : described->groups[0].members) {
            if (std::ranges::count(member.partitions, traffic.topic, &api::GroupMember::Partition::topic) > 0)
                topics_by_group_[id].insert(traffic.topic);
        }
    }
}

void ClusterObserver::record_event(const api::Event& event) {
    if (const auto* it = std::get_if<api::GroupRebalanced>(&event.body);
        it && topics_by_group_.contains(it->group))
        evidence_.rebalances[it->group].push_back(polled_at_);

    const auto* denial = std::get_if<api::AccessRefused>(&event.body);
    if (!denial || !blocks_records(*denial) || !is_application(denial->client_id)) return;

    // Once the application has worked, a client that never moved a record is probably somebody else's.
    if (has_worked_ && !evidence_.client_ids.contains(denial->client_id)) {
        if (!restarted_at_) denied_strangers_.insert(denial->client_id);
        if (denied_strangers_.contains(denial->client_id)) return;
    }

    evidence_.denial = *denial;
    denied_at_ = polled_at_;
}

/// Fetches go on after a denied commit or write. So without an output, only progress on the denied topic or
/// group shows that the application has recovered.
void ClusterObserver::expire_denial(const std::vector<api::TopicTraffic>& traffic) {
    const api::AccessRefused& denial = *evidence_.denial;
    const std::string resource = denial.resource ? denial.resource->name : "";
    const auto group = session_.rows().groups.find({resource});
    const bool has_committed =
        group != session_.rows().groups.end() &&
        std::exchange(offsets_at_denial_, group->second.offsets) != group->second.offsets;

    const auto uses_topic = [&](const api::TopicTraffic& it) {
        return it.client_id == denial.client_id && it.topic == resource && it.records_rate > 0 &&
               denial.operation != (it.produced ? api::Operation::read : api::Operation::write);
    };

    const bool is_of_group = denial.resource && denial.resource->kind == api::ResourceKind::group;
    if (has_worked_since(denied_at_) &&
        (!denial.operation || !topics_.output.empty() ||
         (is_of_group ? has_committed : std::ranges::any_of(traffic, uses_topic))))
        evidence_.denial.reset();
}

void ClusterObserver::record_faults() {
    const auto& active = session_.rows().faults;
    for (const auto& [key, fault] : active) {
        if (open_faults_.try_emplace(key, result_.faults.size()).second)
            result_.faults.push_back({timeline_label(fault), polled_at_});
    }
    for (const auto& [key, index] : open_faults_)
        if (!active.contains(key) && !result_.faults[index].end) result_.faults[index].end = polled_at_;
}

void ClusterObserver::record_losses() {
    for (const auto& [key, partition] : session_.rows().partitions) {
        const api::RecordLoss before = std::exchange(rows_at_start_.partitions[key].lost, partition.lost);
        if (partition.lost == before || api::is_internal_topic(key.topic)) continue;
        // The counts fall when the user dismisses the losses.
        evidence_.lost_committed += std::max<std::int64_t>(0, partition.lost.committed - before.committed);
        evidence_.truncated[key.topic] +=
            std::max<std::int64_t>(0, partition.lost.uncommitted - before.uncommitted);
    }
}

void ClusterObserver::take_sample() {
    ScenarioResult::Sample sample{sampled_at_ = polled_at_};
    for (const auto& [key, topic] : session_.rows().topics) {
        if (topic.name == topics_.output)
            sample.output_rate = topic.records_in_rate;
        else if (topics_.input.empty() ? !api::is_internal_topic(topic.name) : topic.name == topics_.input)
            sample.input_rate += topic.records_in_rate;
    }

    for (const std::string& topic : consumed_topics())
        sample.lag += static_cast<double>(lag(topic, ends_of(topic)));
    result_.samples.push_back(sample);
}

std::vector<api::Client> ClusterObserver::clients() {
    auto response = session_.request<api::ClientsResponse>(api::DescribeClients{});
    if (!response) return {};
    std::erase_if(response->clients, [this](const api::Client& it) {
        return it.connections == 0 || !is_application(it.name.id);
    });
    return std::move(response->clients);
}

std::set<std::string> ClusterObserver::consumed_topics() const {
    std::set<std::string> all;
    for (const auto& [group, topics] : topics_by_group_) all.insert(topics.begin(), topics.end());
    return all;
}

PartitionOffsets ClusterObserver::ends_of(const std::string& topic) const {
    PartitionOffsets ends;
    const auto& all = session_.rows().partitions;
    for (auto it = all.lower_bound({topic, 0}); it != all.end() && it->first.topic == topic; ++it)
        ends[it->first.partition] = it->second.high_watermark;
    return ends;
}

std::int64_t ClusterObserver::lag(const std::string& topic, const PartitionOffsets& ends) {
    std::int64_t total = 0;
    PartitionOffsets now = ends_of(topic);
    for (const auto& [id, topics] : topics_by_group_) {
        if (!topics.contains(topic)) continue;
        PartitionOffsets committed;
        if (const auto group = session_.rows().groups.find({id}); group != session_.rows().groups.end()) {
            for (const api::GroupOffset& it : group->second.offsets) {
                if (it.topic != topic) continue;
                // A commit from before a truncation says nothing about the records that the log has now.
                const bool is_beyond_end = it.offset > now[it.partition] && !api::lag_of(session_.rows(), it);
                committed[it.partition] =
                    is_beyond_end || it.state != api::CommitState::valid ? 0 : it.offset;
            }
        }

        for (const auto& [partition, end] : ends) {
            // Before its first commit, a group may be anywhere in the older records. New ones force a commit.
            const std::int64_t start = rows_at_start_.partitions[{topic, partition}].high_watermark;
            committed.try_emplace(partition, now[partition] > start ? std::min(start, end - 1) : start);
            total += std::max<std::int64_t>(0, end - committed[partition]);
        }
    }
    return total;
}

std::string ClusterObserver::unused_rule() const {
    for (const auto& [key, status] : rules_)
        if (status.triggered == 0) return capture::describe_rule(status.rule);
    return {};
}

} // namespace ctl
