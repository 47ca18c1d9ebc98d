#include "session/local/cluster_state_aggregator.h"

#include "analysis/partition_state.h"
#include "analysis/restart_readiness.h"
#include "session/local/snapshot_builder.h"
#include "session/local/topic_row.h"

#include <algorithm>
#include <utility>

namespace local {
namespace {

std::size_t count_partitions_if(const auto& topics, const auto& matches) {
    std::ptrdiff_t count = 0;
    for (const auto& [name, topic] : topics) count += std::ranges::count_if(topic.partitions, matches);
    return static_cast<std::size_t>(count);
}

} // namespace

ClusterStateAggregator::ClusterStateAggregator(api::Feed& feed, const base::Clock& clock)
    : feed_(feed), clock_(clock) {}

void ClusterStateAggregator::publish_initial_rows(const std::vector<api::AzRow>& azs,
                                                  const std::vector<api::BrokerRow>& brokers,
                                                  const std::vector<api::ControllerRow>& controllers) {
    set_azs(azs);

    const std::lock_guard lock(mutex_);
    for (const auto& [id, broker] : std::exchange(brokers_, {})) feed_.remove(api::BrokerKey{id.value});
    for (const auto& [id, row] : std::exchange(controllers_, {})) feed_.remove(api::ControllerKey{id.value});

    for (const auto& row : brokers) {
        brokers_[base::BrokerId(row.id)].row = row;
        feed_.put(row);
    }

    for (const auto& row : controllers) {
        controllers_[base::BrokerId(row.id)] = row;
        feed_.put(row);
    }
}

void ClusterStateAggregator::set_azs(const std::vector<api::AzRow>& azs) {
    const std::lock_guard lock(mutex_);
    std::map<std::string, api::AzRow> previous = std::exchange(azs_, {});
    for (const api::AzRow& wanted : azs) {
        const auto known = previous.extract(wanted.name);
        api::AzRow& row = azs_[wanted.name] = known ? known.mapped() : wanted;
        row.subnet = wanted.subnet;
        feed_.put(row);
    }
    for (const auto& [name, row] : previous) feed_.remove(api::AzKey{name});

    for (const auto& [key, row] : std::exchange(links_, {})) {
        if (azs_.contains(key.from_az) && azs_.contains(key.to_az))
            links_.emplace(key, row);
        else
            feed_.remove(key);
    }
}

void ClusterStateAggregator::mark_all_offline() {
    restore_loss_state(loss_state()); // It outlives the topics, so that it can be saved after the stop.

    const std::lock_guard lock(mutex_);
    events_.on_cluster_stopped();

    for (auto& [id, broker] : brokers_) {
        api::BrokerRow row;
        row.id = broker.row.id;
        row.az = broker.row.az;
        row.address = broker.row.address;
        row.exporter_ports = broker.row.exporter_ports;
        row.disk_size = broker.row.disk_size;
        row.disk_used = broker.row.disk_used;

        broker = {};
        broker.row = row;
        feed_.put(row);
    }

    for (auto& [id, row] : controllers_) {
        row.state = api::NodeState::offline;
        row.role = api::QuorumRole::unknown;
        row.active = row.frozen = false;
        row.disk = api::DiskState::ok;
        feed_.put(row);
    }

    for (auto& [name, row] : azs_) {
        row.bytes_in_rate = row.bytes_out_rate = 0;
        row.cut = false;
        feed_.put(row);
    }

    for (auto& [key, row] : links_) {
        row = {key, 0, {}};
        feed_.put(row);
    }

    for (const auto& [name, topic] : topics_) {
        for (const auto& partition : topic.partitions) feed_.remove(partition.key);
        feed_.remove(api::TopicKey{name});
    }
    topics_.clear();

    for (const auto& [id, row] : std::exchange(groups_, {})) feed_.remove(api::GroupKey{id});
}

void ClusterStateAggregator::add(const api::BrokerRow& broker) {
    const std::lock_guard lock(mutex_);
    brokers_[base::BrokerId(broker.id)] = {};
    brokers_[base::BrokerId(broker.id)].row = broker;
    feed_.put(broker);
}

void ClusterStateAggregator::remove(base::BrokerId broker) {
    const std::lock_guard lock(mutex_);
    brokers_.erase(broker);
    feed_.remove(api::BrokerKey{broker.value});
}

void ClusterStateAggregator::set_storage_size(base::BrokerId broker, std::int64_t bytes) {
    const std::lock_guard lock(mutex_);
    const auto found = brokers_.find(broker);
    if (found == brokers_.end()) return;
    found->second.row.disk_size = bytes;
    feed_.put(found->second.row);
}

void ClusterStateAggregator::set_broker_address(base::BrokerId broker, std::string text) {
    const std::lock_guard lock(mutex_);
    const auto found = brokers_.find(broker);
    if (found == brokers_.end()) return;
    found->second.row.address = std::move(text);
    feed_.put(found->second.row);
}

// ---- changes made by the control thread

void ClusterStateAggregator::set_node_state(api::NodeRef node, api::NodeState state) {
    StateChange change;
    {
        const std::lock_guard lock(mutex_);
        const base::BrokerId id(node.id);
        if (node.kind == api::NodeKind::broker && brokers_.contains(id)) {
            Broker& broker = brokers_[id];
            broker.reported_state = state;

            if (state == api::NodeState::offline || state == api::NodeState::starting) {
                broker.row.frozen = broker.fenced = false;
                broker.row.connections = broker.row.leaders = broker.reported_leaders = 0;
                broker.row.bytes_in_rate = broker.row.bytes_out_rate = broker.row.records_in_rate = 0;
                broker.row.clients.clear();
                clear_rates(id);
            }

            change = update_state(broker);
            feed_.put(broker.row);
            publish_az(broker.row.az);
        } else if (node.kind == api::NodeKind::controller && controllers_.contains(id)) {
            api::ControllerRow& row = controllers_[id];
            if (row.state != state) row.state_since_ms = clock_.wall_ms();
            row.state = state;
            row.active = row.frozen = false;
            row.role = api::QuorumRole::unknown;
            feed_.put(row);
        }
    }

    emit_change(change);
    notify_changed();
}

/// Zeroes the rates of the partitions that this broker led, until a new leader reports its own.
void ClusterStateAggregator::clear_rates(base::BrokerId id) {
    for (auto& [name, topic] : topics_) {
        bool flowed = false;
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            node::PartitionReport& report = topic.reports[i];
            const std::int32_t leader = topic.partitions[i].leader;
            if ((leader >= 0 && leader != id.value) || report.bytes_in_rate == 0) continue;

            report.bytes_in_rate = report.records_in_rate = 0;
            topic.partitions[i].bytes_in_rate = 0;
            feed_.put(topic.partitions[i]);
            flowed = true;
        }

        if (flowed) publish_topic(topic);
    }
}

void ClusterStateAggregator::set_frozen(api::NodeRef node, bool frozen) {
    const std::lock_guard lock(mutex_);
    const base::BrokerId id(node.id);
    const auto mark = [&](auto& row) {
        row.frozen = frozen;
        feed_.put(row);
    };

    if (node.kind == api::NodeKind::broker && frozen && brokers_.contains(id)) {
        api::BrokerRow& row = brokers_[id].row;
        row.bytes_in_rate = row.bytes_out_rate = row.records_in_rate = 0;
        row.clients.clear();

        clear_rates(id);
        publish_az(row.az);
    }

    if (node.kind == api::NodeKind::broker && brokers_.contains(id)) mark(brokers_[id].row);
    if (node.kind == api::NodeKind::controller && controllers_.contains(id)) mark(controllers_[id]);
}

void ClusterStateAggregator::set_disk_state(api::NodeRef node, api::DiskState state) {
    const std::lock_guard lock(mutex_);
    const base::BrokerId id(node.id);
    const auto mark = [&](auto& row) {
        row.disk = state;
        feed_.put(row);
    };

    if (node.kind == api::NodeKind::broker && brokers_.contains(id)) {
        brokers_[id].injected_disk = state;
        mark(brokers_[id].row);
    }
    if (node.kind == api::NodeKind::controller && controllers_.contains(id)) mark(controllers_[id]);
}

void ClusterStateAggregator::set_az_cut(const std::string& az, bool cut) {
    const std::lock_guard lock(mutex_);
    const auto found = azs_.find(az);
    if (found == azs_.end()) return;
    found->second.cut = cut;
    feed_.put(found->second);
}

void ClusterStateAggregator::publish_link(const api::LinkRow& row) {
    const std::lock_guard lock(mutex_);
    links_[row.key] = row;
    feed_.put(row);
}

// ---- queries

bool ClusterStateAggregator::online(api::NodeRef node) const {
    const std::lock_guard lock(mutex_);
    const base::BrokerId id(node.id);
    if (node.kind == api::NodeKind::broker) {
        const auto found = brokers_.find(id);
        return found != brokers_.end() && found->second.row.state == api::NodeState::online;
    }
    const auto found = controllers_.find(id);
    return found != controllers_.end() && found->second.state == api::NodeState::online;
}

bool ClusterStateAggregator::has_offline_partitions() const {
    const std::lock_guard lock(mutex_);
    return count_partitions_if(topics_, [](const auto& row) { return row.leader < 0; }) > 0;
}

std::size_t ClusterStateAggregator::out_of_sync_count() const {
    const std::lock_guard lock(mutex_);
    return count_partitions_if(
        topics_, [](const auto& row) { return row.leader < 0 || row.isr.size() < row.replicas.size(); });
}

bool ClusterStateAggregator::ready_for_restart() const {
    if (out_of_sync_count() > 0) return false; // This saves copying every partition's row.
    const std::lock_guard lock(mutex_);
    return api::ready_for_restart(node_rows());
}

api::RowStore ClusterStateAggregator::node_rows() const {
    api::RowStore nodes;
    nodes.cluster.maintenance = events_.conditions().maintenance;
    nodes.faults = events_.conditions().link_faults;
    nodes.azs = azs_;
    nodes.links = links_;
    for (const auto& [id, broker] : brokers_) nodes.brokers[{id.value}] = broker.row;
    for (const auto& [id, row] : controllers_) nodes.controllers[{id.value}] = row;
    return nodes;
}

std::map<api::PartitionKey, std::int64_t> ClusterStateAggregator::open_transaction_offsets() const {
    const std::lock_guard lock(mutex_);
    std::map<api::PartitionKey, std::int64_t> found;
    for (const auto& [name, topic] : topics_) {
        for (const auto& row : topic.partitions) {
            if (row.leader >= 0 && row.last_stable_offset && *row.last_stable_offset < row.high_watermark)
                found.emplace(row.key, *row.last_stable_offset);
        }
    }
    return found;
}

std::size_t ClusterStateAggregator::non_preferred_leader_count() const {
    const std::lock_guard lock(mutex_);
    return count_partitions_if(
        topics_, [](const auto& row) { return row.leader >= 0 && row.leader != row.replicas.front(); });
}

std::size_t ClusterStateAggregator::replica_count_on(base::BrokerId broker) const {
    const std::lock_guard lock(mutex_);
    return count_partitions_if(topics_,
                               [&](const auto& row) { return api::contains(row.replicas, broker.value); });
}

std::optional<api::PartitionRow> ClusterStateAggregator::partition(const api::PartitionKey& key) const {
    const std::lock_guard lock(mutex_);
    const auto found = topics_.find(key.topic);
    const auto index = static_cast<std::size_t>(key.partition);
    if (found == topics_.end() || index >= found->second.partitions.size()) return std::nullopt;
    return found->second.partitions[index];
}

std::optional<api::TopicRow> ClusterStateAggregator::topic_row(const std::string& name) const {
    const std::lock_guard lock(mutex_);
    const auto found = topics_.find(name);
    return found == topics_.end() ? std::nullopt : std::optional(found->second.row);
}

std::optional<api::GroupRow> ClusterStateAggregator::group_row(const std::string& id) const {
    const std::lock_guard lock(mutex_);
    const auto found = groups_.find(id);
    return found == groups_.end() ? std::nullopt : std::optional(found->second);
}

security::ScramCredentials ClusterStateAggregator::scram_credentials(const std::string& user) const {
    const std::lock_guard lock(mutex_);
    const auto found = users_.find(user);
    return found == users_.end() ? security::ScramCredentials() : found->second;
}

void ClusterStateAggregator::dismiss_losses() {
    const std::lock_guard lock(mutex_);
    for (auto& [name, topic] : topics_) {
        for (api::PartitionRow& row : topic.partitions) {
            if (row.lost.at_ms == 0) continue;
            row.lost = {.end = row.lost.end};
            feed_.put(row);
        }
    }
}

void ClusterStateAggregator::restore_loss_state(const std::vector<PartitionLossState>& left) {
    const std::lock_guard lock(mutex_);
    previous_run_.clear();
    for (const PartitionLossState& entry : left) previous_run_[{entry.topic, entry.partition}] = entry;
}

std::vector<PartitionLossState> ClusterStateAggregator::loss_state() const {
    const std::lock_guard lock(mutex_);
    std::vector<PartitionLossState> all;
    for (const auto& [key, entry] : previous_run_) all.push_back(entry);

    for (const auto& [name, topic] : topics_) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            const api::PartitionRow& row = topic.partitions[i];
            const Committed& known = topic.evidence[i].committed;
            if (known.end == 0 && row.lost == api::RecordLoss{}) continue;
            all.push_back({topic.row.id, row.key.partition, known.epoch, known.end, row.lost});
        }
    }

    return all;
}

/// Restores the state that the previous run saved for this partition.
void ClusterStateAggregator::restore_partition(Topic& topic, std::size_t index,
                                               const node::TopicReport::Partition& first) {
    // A partition that appears while a broker is online was created in this run.
    const auto is_online = [](const auto& it) { return it.second.reported_state == api::NodeState::online; };
    if (std::ranges::none_of(brokers_, is_online)) {
        topic.evidence[index].in_sync_at_start = first.isr;
        std::ranges::copy(first.eligible, std::back_inserter(topic.evidence[index].in_sync_at_start));
    }

    const auto found = previous_run_.find({topic.row.id, static_cast<std::int32_t>(index)});
    if (found == previous_run_.end()) return;

    const PartitionLossState& entry = found->second;
    api::PartitionRow& row = topic.partitions[index];
    row.high_watermark = row.log_end_offset = entry.committed;
    row.lost = entry.lost;
    // If the folder was restored from an older backup, the saved epoch is too high ever to be reported.
    topic.evidence[index].committed = {std::min(entry.leader_epoch, first.leader_epoch), entry.committed};

    previous_run_.erase(found);
}

metrics::ClusterSnapshot ClusterStateAggregator::snapshot() const {
    const std::lock_guard lock(mutex_);
    SnapshotBuilder builder(node_rows());
    for (const auto& [name, topic] : topics_) builder.add_topic(name, topic.partitions);
    for (const auto& [id, row] : groups_) builder.add_group(row);
    return builder.take();
}

std::string ClusterStateAggregator::topic_name(const base::TopicId& id) const {
    const std::lock_guard lock(mutex_);
    const auto found = topic_names_.find(id);
    return found == topic_names_.end() ? std::string() : found->second;
}

std::vector<api::TopicRow> ClusterStateAggregator::topics_with_prefix(const std::string& prefix) const {
    const std::lock_guard lock(mutex_);
    std::vector<api::TopicRow> found;
    for (auto it = topics_.lower_bound(prefix); it != topics_.end() && it->first.starts_with(prefix); ++it)
        found.push_back(it->second.row);
    return found;
}

api::Batch ClusterStateAggregator::rows() const {
    const std::lock_guard lock(mutex_);

    api::Batch batch;
    batch.full = true;
    for (const auto& [name, row] : azs_) batch.azs.push_back(row);
    for (const auto& [id, broker] : brokers_) batch.brokers.push_back(broker.row);
    for (const auto& [id, row] : controllers_) batch.controllers.push_back(row);
    for (const auto& [key, row] : links_) batch.links.push_back(row);
    for (const auto& [id, row] : groups_) batch.groups.push_back(row);

    for (const auto& [name, topic] : topics_) {
        batch.topics.push_back(topic.row);
        batch.partitions.insert(batch.partitions.end(), topic.partitions.begin(), topic.partitions.end());
    }
    return batch;
}

std::vector<api::Event> ClusterStateAggregator::events_since(std::uint64_t& position) const {
    const std::lock_guard lock(mutex_);
    return events_.since(position);
}

// ---- reports from the nodes

ClusterStateAggregator::StateChange ClusterStateAggregator::update_state(Broker& broker) {
    // A broker that is frozen or cut off still believes that it is online.
    const bool fenced = broker.reported_state == api::NodeState::online && broker.fenced;
    // Only a controller can fence a broker. One that cannot reach a controller keeps serving clients.
    const bool unconfirmed = broker.reported_state == api::NodeState::fenced && !broker.fenced &&
                             broker.row.state == api::NodeState::online;
    const api::NodeState state = fenced        ? api::NodeState::fenced
                                 : unconfirmed ? api::NodeState::online
                                               : broker.reported_state;

    if (broker.row.state == state) return {};

    const api::NodeState before = broker.row.state;
    broker.row.state = state;
    broker.row.state_since_ms = clock_.wall_ms();

    auto reason = api::StateReason::unknown;
    if (state == api::NodeState::starting) reason = api::StateReason::started;
    if (state == api::NodeState::online) reason = api::StateReason::caught_up;
    if (state == api::NodeState::stopping) reason = api::StateReason::shutting_down;
    if (fenced) reason = broker.fencing_report.reason;

    broker.row.state_reason = reason;
    broker.row.session_ms = fenced ? broker.fencing_report.session_ms : 0;

    // A starting broker is always fenced until it has caught up, so that is not an event.
    if (before == api::NodeState::starting && state == api::NodeState::fenced) return {};
    return api::BrokerStateChanged{broker.row.id, state, reason, broker.row.session_ms};
}

ClusterStateAggregator::StateChange
ClusterStateAggregator::apply_fencing(Broker& broker, const node::BrokerStatusReport& report) {
    const bool fenced = report.state == api::NodeState::fenced;
    const bool newly_fenced = fenced && !broker.fenced;

    broker.fenced = fenced;
    if (newly_fenced) broker.fencing_report = report;
    // Its heartbeats arrived, so it requested fencing itself because it cannot write.
    if (newly_fenced && report.reason == api::StateReason::unknown && broker.row.disk == api::DiskState::full)
        broker.fencing_report.reason = api::StateReason::disk_full;

    const StateChange change = update_state(broker);
    if (change || !newly_fenced || report.reason == api::StateReason::unknown) return change;

    // The broker is already known to be down, but the event explains why its leaders move now.
    return api::BrokerStateChanged{broker.row.id, report.state, report.reason, report.session_ms};
}

void ClusterStateAggregator::emit_change(const StateChange& change) {
    if (change) event(*change);
}

void ClusterStateAggregator::broker(const node::BrokerReport& report) {
    StateChange change;
    std::vector<api::RecordsLost> lost;

    {
        const std::lock_guard lock(mutex_);
        const auto found = brokers_.find(report.id);
        if (found == brokers_.end()) return; // removed meanwhile

        Broker& broker = found->second;
        api::BrokerRow& row = broker.row;
        // The control thread reports the end of a shutdown, because it knows the cause.
        const bool done =
            broker.reported_state == api::NodeState::stopping && report.state == api::NodeState::offline;
        if (!done) broker.reported_state = report.state;
        change = update_state(broker);

        broker.reported_leaders = report.leaders;
        broker.count_leaders();
        row.connections = report.connections;
        row.disk_used = report.disk_used;
        row.cordoned = report.cordoned;
        row.volume_full = report.volume_full;
        row.disk = report.disk_full ? api::DiskState::full : broker.injected_disk;
        row.bytes_in_total = report.bytes_in_total;
        row.bytes_out_total = report.bytes_out_total;
        row.records_in_total = report.records_in_total;
        row.bytes_in_rate = report.bytes_in_rate;
        row.bytes_out_rate = report.bytes_out_rate;
        row.records_in_rate = report.records_in_rate;
        row.clients = report.clients;

        feed_.put(row);
        publish_az(row.az);

        const bool has_new_epochs =
            std::ranges::any_of(report.partitions, [this](const auto& it) { return changes_epochs(it); });
        std::set<std::string> touched;
        for (const auto& partition : report.partitions) apply_report(partition, report, touched, lost);
        for (const auto& name : touched) publish_topic(topics_.at(name));

        for (const auto& group : report.groups) apply_report(group);
        if (has_new_epochs) {
            for (auto& [id, group] : groups_)
                if (check_commits(group)) feed_.put(group);
        }
    }

    for (api::RecordsLost& entry : lost) {
        entry.broker = report.id.value;
        event(std::move(entry));
    }

    if (!change) return;
    emit_change(change);
    notify_changed();
}

void ClusterStateAggregator::apply_report(const node::PartitionReport& report,
                                          const node::BrokerReport& sender, std::set<std::string>& touched,
                                          std::vector<api::RecordsLost>& lost) {
    const auto found = topics_.find(report.topic);
    const auto index = static_cast<std::size_t>(report.partition);
    // A report may be older than the deletion (or re-creation) of its topic.
    if (found == topics_.end() || found->second.row.id != report.topic_id) return;
    if (index >= found->second.partitions.size()) return;

    Topic& topic = found->second;
    api::PartitionRow& row = topic.partitions[index];
    const api::NodeState leader = sender.state;

    ReplicaEnds& replica_ends = topic.replica_ends[index];
    replica_ends.observe(sender.id.value, report);
    if (report.leader_epoch < topic.reports[index].leader_epoch) {
        row.progress = replica_ends.progress(topic.reports[index], events_.conditions().emptied_brokers);
        feed_.put(row);
    }

    Committed& known = topic.evidence[index].committed;
    if (report.leader_epoch < known.epoch) return;

    // A broker that has just started may still lead in a stale epoch, so only an online leader can prove a
    // loss. A stopping leader reports its final high watermark.
    const bool ends = leader == api::NodeState::stopping || leader == api::NodeState::offline;
    if (ends) known.end = std::max(known.end, report.high_watermark);
    if (leader == api::NodeState::online) {
        topic.evidence[index].in_sync_at_start.clear();
        if (auto entry = detect_lost_records(known, report)) {
            record_loss(row, *entry, clock_.wall_ms());

            losses_changed_ = true;
            lost.push_back(std::move(*entry));
            feed_.put(row);
        }
    }

    // A former leader's report counts for the committed offset, but does not update the row.
    if (report.leader_epoch < row.leader_epoch) return;

    topic.reports[index] = report;
    row.awaits_leader_report = false;
    row.log_start_offset = report.log_start_offset;
    // A new leader's high watermark is behind until its followers have fetched (KIP-207).
    row.high_watermark = std::max(report.high_watermark, std::min(known.end, report.log_end_offset));
    row.last_stable_offset =
        report.last_stable_offset == report.high_watermark ? row.high_watermark : report.last_stable_offset;

    row.log_end_offset = report.log_end_offset;
    row.size = report.size;
    row.bytes_in_rate = report.bytes_in_rate;
    row.progress = replica_ends.progress(report, events_.conditions().emptied_brokers);
    row.damaged = report.damaged;
    row.unreadable = report.unreadable;
    row.remote = report.remote;
    row.observed_ms = clock_.wall_ms();

    topic.catch_up[index].observe(row, row.observed_ms);
    row.move_stalled = topic.catch_up[index].is_stalled();

    feed_.put(row);
    touched.insert(report.topic);
}

void ClusterStateAggregator::apply_report(api::ReplicaTruncated& cut) {
    const std::lock_guard lock(mutex_);
    const auto found = topics_.find(cut.topic);
    const auto index = static_cast<std::size_t>(cut.partition);
    if (found == topics_.end() || index >= found->second.partitions.size()) return;

    api::PartitionRow& row = found->second.partitions[index];
    LossEvidence& evidence = found->second.evidence[index];

    const api::ReplicaTruncated lost = without_unacknowledged(cut, evidence.handover);
    cut.planned = lost.planned;
    if (!record_truncation(row, evidence.committed, evidence.last_cut, lost, clock_.wall_ms())) return;

    losses_changed_ = true;

    feed_.put(row);
}

void ClusterStateAggregator::handed_over(const node::HandoverReport& report) {
    const std::lock_guard lock(mutex_);
    const auto found = topics_.find(report.topic);
    const auto index = static_cast<std::size_t>(report.partition);
    if (found == topics_.end() || found->second.row.id != report.topic_id) return;
    if (index >= found->second.partitions.size()) return;

    api::PartitionRow& row = found->second.partitions[index];
    if (!record_handover(row, found->second.evidence[index], report)) return;

    losses_changed_ = true;
    feed_.put(row);
}

bool ClusterStateAggregator::resumes_after_crash(const api::PartitionKey& key, base::BrokerId broker) const {
    const std::lock_guard lock(mutex_);
    const auto found = topics_.find(key.topic);
    const auto index = static_cast<std::size_t>(key.partition);
    if (found == topics_.end() || index >= found->second.partitions.size()) return false;

    const std::vector<std::int32_t>& in_sync = found->second.evidence[index].in_sync_at_start;
    const auto runs = [this](std::int32_t id) {
        const auto other = brokers_.find(base::BrokerId(id));
        return other != brokers_.end() && other->second.reported_state != api::NodeState::offline;
    };

    return api::contains(in_sync, broker.value) &&
           !events_.conditions().emptied_brokers.contains(broker.value) && std::ranges::all_of(in_sync, runs);
}

void ClusterStateAggregator::publish_topic(Topic& topic) {
    update_topic_totals(topic.reports, topic.partitions, topic.row);
    feed_.put(topic.row);
}

void ClusterStateAggregator::publish_az(const std::string& name) {
    const auto found = azs_.find(name);
    if (found == azs_.end()) return;

    api::AzRow& row = found->second;
    row.bytes_in_rate = row.bytes_out_rate = 0;
    for (const auto& [id, broker] : brokers_) {
        if (broker.row.az != name) continue;
        row.bytes_in_rate += broker.row.bytes_in_rate;
        row.bytes_out_rate += broker.row.bytes_out_rate;
    }

    feed_.put(row);
}

void ClusterStateAggregator::controller(const node::ControllerReport& report) {
    {
        const std::lock_guard lock(mutex_);
        const auto found = controllers_.find(report.id);
        if (found == controllers_.end()) return;

        api::ControllerRow& row = found->second;
        if (row.state != report.state) row.state_since_ms = clock_.wall_ms();
        row.state = report.state;
        row.active = report.active;
        row.epoch = report.epoch;
        row.log_end_offset = report.log_end_offset;
        row.high_watermark = report.high_watermark;
        row.role = report.role;

        feed_.put(row);
    }

    notify_changed();
}

void ClusterStateAggregator::metadata(const node::MetadataReport& report) {
    std::vector<StateChange> changes;
    {
        const std::lock_guard lock(mutex_);
        if (report.authorization) authorization_ = report.authorization;

        if (report.has_all_users) users_.clear();
        for (const auto& [name, credentials] : report.users) {
            users_.erase(name);
            if (!credentials.empty()) users_.emplace(name, credentials);
        }

        for (const auto& [name, id] : report.gone) {
            const auto found = topics_.find(name);
            if (found == topics_.end() || found->second.row.id != id) continue;

            count_replicas(found->second, -1);
            for (const auto& partition : found->second.partitions) feed_.remove(partition.key);
            feed_.remove(api::TopicKey{name});
            topic_names_.erase(id);
            topics_.erase(found);
        }

        for (const auto& topic : report.topics) apply_report(topic);

        for (const auto& standing : report.brokers) {
            const auto found = brokers_.find(standing.id);
            if (found == brokers_.end()) continue;
            changes.push_back(apply_fencing(found->second, standing));
        }

        for (auto& [id, broker] : brokers_) {
            broker.count_leaders();
            feed_.put(broker.row);
        }
    }

    for (const auto& change : changes) emit_change(change);
    notify_changed();
}

void ClusterStateAggregator::apply_report(const node::TopicReport& report) {
    Topic& topic = topics_[report.name];
    count_replicas(topic, -1);

    if (topic.row.id != report.id) topic = {};
    topic_names_[report.id] = report.name;
    update_topic_row(report, topic.row);

    const std::size_t known = topic.partitions.size();
    topic.partitions.resize(report.partitions.size());
    topic.reports.resize(report.partitions.size());
    topic.catch_up.resize(report.partitions.size());
    topic.evidence.resize(report.partitions.size());
    topic.replica_ends.resize(report.partitions.size());

    for (std::size_t i = 0; i < report.partitions.size(); ++i) {
        api::PartitionRow& row = topic.partitions[i];
        const auto& partition = report.partitions[i];
        if (i >= known) restore_partition(topic, i, partition);

        // A former leader that leads again can acknowledge new records at the offsets that were in flight.
        node::HandoverReport& handover = topic.evidence[i].handover;
        if (partition.leader == handover.broker && partition.leader_epoch >= handover.leader_epoch)
            handover = {};

        row.key = {report.name, static_cast<std::int32_t>(i)};
        row.leader = partition.leader;
        if (row.leader < 0) topic.reports[i].bytes_in_rate = topic.reports[i].records_in_rate = 0;
        row.bytes_in_rate = topic.reports[i].bytes_in_rate;
        if (row.leader < 0 && row.remote) row.remote->fetch_bytes_rate = 0;

        row.leader_epoch = partition.leader_epoch;
        row.replicas = partition.replicas;
        row.isr = partition.isr;
        row.partition_epoch = partition.partition_epoch;
        row.adding = partition.adding;
        row.removing = partition.removing;
        row.eligible = partition.eligible;
        row.min_insync_replicas = report.min_insync_replicas;

        row.awaits_leader_report = topic.reports[i].leader_epoch < row.leader_epoch;
        row.offsets_unknown = row.size_unknown = row.leader < 0 && topic.reports[i].topic.empty();

        feed_.put(row);
    }

    count_replicas(topic, 1);
    publish_topic(topic);
}

/// Counts from the metadata log, because brokers report late and a dead broker not at all.
void ClusterStateAggregator::count_replicas(const Topic& topic, std::int32_t each) {
    for (const api::PartitionRow& row : topic.partitions) {
        for (const std::int32_t id : row.replicas) {
            const auto found = brokers_.find(base::BrokerId(id));
            if (found == brokers_.end()) continue;
            found->second.row.replicas += each;
            if (id == row.leader) found->second.assigned_leaders += each;
        }
    }
}

void ClusterStateAggregator::event(api::EventBody what) {
    if (auto* cut = std::get_if<api::ReplicaTruncated>(&what)) apply_report(*cut);
    const api::Event event{clock_.wall_ms(), std::move(what)};
    feed_.event(event.body, event.time_ms);
    {
        const std::lock_guard lock(mutex_);
        events_.add(event);
    }
    if (on_event_) on_event_();
}

} // namespace local
