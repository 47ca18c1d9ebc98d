#include "session/local/control/rows_json.h"

#include "api/analysis/ineffective_configs.h"
#include "api/analysis/summary.h"
#include "api/rows/remote_store.h"
#include "base/enum_names.h"
#include "base/json/reader.h"
#include "kafka/capture/rules.h"
#include "metrics/catalogue.h"
#include "metrics/documents.h"
#include "session/local/control/default_port.h"
#include "session/local/control/security_json.h"
#include "session/local/tiered/remote_store_factory.h"
#include "session/local/topology/reconcile.h"

#include <boost/json.hpp>

namespace local {

namespace json = boost::json;

namespace {

void add_service_json(json::object& object, const api::ServiceStatus& service) {
    static constexpr const char* state_names[] = {"off",      "not-installed", "installing",
                                                  "starting", "running",       "failed"};
    const auto is_zero = [](const auto& count) { return count.second == 0; };
    if (service.state == api::ServiceState::off && std::ranges::all_of(service.counts, is_zero)) return;
    if (!service.url.empty()) object[service.id] = service.url;
    if (service.state || !service.other_urls.empty())
        object[service.id + "_other_urls"] = json::value_from(service.other_urls);
    if (!service.problem.empty()) object[service.id + "_problem"] = service.problem;
    for (const auto& [key, count] : service.counts) object[key] = count;
    if (service.state) object[service.id + "_state"] = base::name_of_enum(state_names, *service.state);
    if (!service.jobs.empty()) object["failing_" + service.jobs] = json::value_from(service.failing_jobs);
}

void add_storage_json(json::object& object, const api::ClusterRow& row) {
    if (const auto& store = row.layout.tiered_storage)
        object["remote_store"] = store->location.empty()
                                     ? (std::filesystem::path(row.data_dir) / remote_storage_folder).string()
                                     : api::remote_store_text(*store);
    if (row.layout.enforce_volume_size) object["enforce_volume_size"] = true;
}

json::object remote_log_json(const api::RemoteLogState& state) {
    json::object object{{"local_log_start_offset", state.local_log_start_offset},
                        {"highest_remote_offset", state.highest_remote_offset},
                        {"size", state.size},
                        {"segments", state.segments},
                        {"copy_lag_bytes", state.copy_lag_bytes},
                        {"copy_lag_segments", state.copy_lag_segments},
                        {"fetch_bytes_rate", state.fetch_bytes_rate},
                        {"copy_disabled", state.copy_disabled}};
    if (!state.store_error.empty()) object["store_error"] = state.store_error;
    if (!state.segment_error.empty()) object["segment_error"] = state.segment_error;
    return object;
}

const char* json_name(api::ClusterState state) {
    static constexpr const char* words[] = {"stopped", "starting", "running", "stopping", "failed"};
    return base::name_of_enum(words, state);
}
const char* json_name(api::NodeState state) {
    static constexpr const char* words[] = {"offline", "starting", "fenced", "online", "stopping"};
    return base::name_of_enum(words, state);
}
const char* json_name(api::NodeKind kind) {
    return kind == api::NodeKind::broker ? "broker" : "controller";
}
const char* json_name(api::DiskState state) {
    static constexpr const char* words[] = {"ok", "slow", "full"};
    return base::name_of_enum(words, state);
}
const char* json_name(api::QuorumRole role) {
    static constexpr const char* words[] = {"unknown", "unattached", "prospective", "candidate",
                                            "voted",   "follower",   "leader",      "resigned"};
    return base::name_of_enum(words, role);
}
const char* json_name(api::FaultKind kind) {
    static constexpr const char* words[] = {"node_killed",
                                            "node_stopped",
                                            "node_frozen",
                                            "az_cut",
                                            "link",
                                            "disk_slow",
                                            "disk_full",
                                            "power_lost",
                                            "rule",
                                            "remote_store_slow",
                                            "remote_store_unavailable"};
    return base::name_of_enum(words, kind);
}
const char* json_name(api::StateReason reason) {
    static constexpr const char* words[] = {"unknown",         "started",       "session_expired",
                                            "connection_lost", "shutting_down", "caught_up",
                                            "disk_full"};
    return base::name_of_enum(words, reason);
}
const char* json_name(api::LeaderChangeReason reason) {
    static constexpr const char* words[] = {"unknown",         "broker_fenced",      "broker_shutdown",
                                            "broker_returned", "preferred_election", "unclean_election",
                                            "reassignment"};
    return base::name_of_enum(words, reason);
}
const char* json_name(api::IsrChangeReason reason) {
    static constexpr const char* words[] = {"unknown",          "fell_behind",     "caught_up",
                                            "broker_fenced",    "broker_shutdown", "unclean_shutdown",
                                            "unclean_election", "reassignment"};
    return base::name_of_enum(words, reason);
}
const char* json_name(api::LoadGeneratorState state) {
    static constexpr const char* words[] = {"starting", "running", "paused", "stopping",
                                            "stopped",  "killed",  "failed"};
    return base::name_of_enum(words, state);
}
const char* json_name(api::ReassignmentStep step) {
    static constexpr const char* words[] = {"started", "completed", "cancelled"};
    return base::name_of_enum(words, step);
}
const char* json_name(api::MaintenanceStep step) {
    static constexpr const char* words[] = {"started", "restarting", "back_in_sync", "finished", "stopped"};
    return base::name_of_enum(words, step);
}

const char* json_name(api::GroupCause cause) {
    static constexpr const char* words[] = {"none",       "joined",  "restarted",      "left",
                                            "removed",    "silent",  "late",           "turned_away",
                                            "subscribed", "gave_up", "saw_partitions", "asked"};
    return base::name_of_enum(words, cause);
}
const char* json_name(api::Verdict verdict) {
    static constexpr const char* words[] = {"not_running",   "healthy",        "at_risk", "records_lost",
                                            "no_controller", "writes_refused", "offline"};
    return base::name_of_enum(words, verdict);
}
const char* json_name(api::PartitionState state) {
    static constexpr const char* words[] = {"healthy",     "under_replicated", "at_min_isr",
                                            "writes_wait", "under_min_isr",    "offline"};
    return base::name_of_enum(words, state);
}
const char* json_name(api::NodeCondition condition) {
    static constexpr const char* words[] = {"none",       "killed",      "stopped",   "frozen",
                                            "power_lost", "cut_off",     "disk_full", "fenced",
                                            "offline",    "maintenance", "behind",    "apart"};
    return base::name_of_enum(words, condition);
}
const char* json_name(api::Severity severity) {
    static constexpr const char* words[] = {"info", "warning", "bad"};
    return base::name_of_enum(words, severity);
}
const char* json_name(api::ProblemKind kind) {
    static constexpr const char* words[] = {"az_cut",
                                            "link_impaired",
                                            "broker_lost",
                                            "controller_lost",
                                            "no_active_controller",
                                            "quorum_at_edge",
                                            "disk_full",
                                            "disk_nearly_full",
                                            "disk_slow",
                                            "volume_full",
                                            "remote_store_failing",
                                            "remote_store_slow",
                                            "remote_segment_damaged",
                                            "partitions_offline",
                                            "writes_refused",
                                            "writes_wait",
                                            "under_replicated",
                                            "at_min_isr",
                                            "records_lost",
                                            "records_cut",
                                            "coordinator_damaged",
                                            "log_unreadable",
                                            "transaction_hangs",
                                            "restart_due",
                                            "key_disabled",
                                            "certificate_expired",
                                            "certificate_misplaced",
                                            "certificate_expires",
                                            "service_unavailable",
                                            "service_jobs_failing",
                                            "machine_overloaded"};
    return base::name_of_enum(words, kind);
}

json::array numbers(const std::vector<std::int32_t>& from) {
    return json::array(from.begin(), from.end());
}

json::object link_state(const api::LinkState& state) {
    return {{"cut", state.cut},
            {"latency_ms", state.latency_ms},
            {"loss", state.loss},
            {"bandwidth", state.bandwidth}};
}

json::object row_json(const api::ClusterRow& row) {
    json::object object{{"name", row.name},
                        {"cluster_id", row.cluster_id},
                        {"state", json_name(row.state)},
                        {"bootstrap", row.bootstrap},
                        {"data_dir", row.data_dir},
                        {"default_replication_factor", row.default_replication_factor}};
    if (!row.address_note.empty()) object["address_note"] = row.address_note;
    if (row.default_port.listening) object["default_port"] = default_kafka_address;
    if (!row.default_port.problem.empty()) object["default_port_problem"] = row.default_port.problem;
    for (const api::ServiceStatus& service : row.features.statuses()) add_service_json(object, service);
    add_storage_json(object, row);
    add_listeners_json(object, row.security);
    if (const auto& names = row.watch.alarms; !names.empty())
        object["alarms"] = json::array(names.begin(), names.end());
    if (const auto& texts = row.watch.warnings; !texts.empty())
        object["watch_troubles"] = json::array(texts.begin(), texts.end());
    if (!row.findings.empty()) {
        json::array& found = object["found"].emplace_array();
        for (const api::Finding& finding : row.findings) found.emplace_back(finding_message(finding));
    }
    if (row.security.network_rules) {
        json::array& rules = object["network_rules"].emplace_array();
        for (const api::NetworkRuleRow& entry : *row.security.network_rules)
            rules.push_back({{"rule", entry.rule}, {"admitted", entry.admitted}});
        object["turned_away"] = row.security.denied_connections;
    }
    if (row.maintenance)
        object["maintenance"] = {{"broker", row.maintenance->broker},
                                 {"done", row.maintenance->done},
                                 {"total", row.maintenance->total},
                                 {"waiting_for_isr", row.maintenance->waiting_for_isr}};
    if (row.maintenance && row.maintenance->down_until_ms)
        object["maintenance"].as_object()["down_until_ms"] = *row.maintenance->down_until_ms;
    return object;
}

json::object client_json(const api::ClientTraffic& client) {
    json::object object{{"client_id", client.client_id},
                        {"software", client.software},
                        {"software_version", client.software_version},
                        {"connections", client.connections},
                        {"bytes_in_rate", client.bytes_in_rate},
                        {"records_in_rate", client.records_in_rate},
                        {"bytes_out_rate", client.bytes_out_rate}};
    if (client.throttle_ms > 0) {
        object["throttle_ms"] = client.throttle_ms;
        object["throttled_by"] = client.throttled_by;
    }
    return object;
}

json::object row_json(const api::BrokerRow& row) {
    json::object object{{"id", row.id},
                        {"az", row.az},
                        {"address", row.address},
                        {"state", json_name(row.state)},
                        {"frozen", row.frozen},
                        {"disk", json_name(row.disk)},
                        {"leaders", row.leaders},
                        {"replicas", row.replicas},
                        {"connections", row.connections},
                        {"disk_used", row.disk_used},
                        {"disk_size", row.disk_size},
                        {"bytes_in_rate", row.bytes_in_rate},
                        {"bytes_out_rate", row.bytes_out_rate}};
    json::array& clients = object["clients"].emplace_array();
    for (const api::ClientTraffic& client : row.clients) clients.push_back(client_json(client));
    if (row.volume_full) object["volume_full"] = true;
    if (row.state_since_ms) object["state_since_ms"] = *row.state_since_ms;
    return object;
}

json::object row_json(const api::ControllerRow& row) {
    json::object object{{"id", row.id},
                        {"az", row.az},
                        {"address", row.address},
                        {"state", json_name(row.state)},
                        {"active", row.active},
                        {"role", json_name(row.role)},
                        {"epoch", row.epoch},
                        {"frozen", row.frozen},
                        {"disk", json_name(row.disk)},
                        {"log_end_offset", row.log_end_offset},
                        {"high_watermark", row.high_watermark}};
    if (row.state_since_ms) object["state_since_ms"] = *row.state_since_ms;
    return object;
}

json::object row_json(const api::AzRow& row) {
    return {{"name", row.name},
            {"subnet", row.subnet},
            {"cut", row.cut},
            {"bytes_in_rate", row.bytes_in_rate},
            {"bytes_out_rate", row.bytes_out_rate}};
}

json::object row_json(const api::LinkRow& row) {
    json::object object = link_state(row.state);
    object["from"] = row.key.from_az;
    object["to"] = row.key.to_az;
    object["bytes_rate"] = row.bytes_rate;
    return object;
}

json::object row_json(const api::TopicRow& row) {
    return {{"name", row.name},
            {"id", row.id.text()},
            {"internal", row.internal},
            {"partitions", row.partitions},
            {"replication_factor", row.replication_factor},
            {"size", row.size},
            {"remote_storage", row.remote_storage},
            {"remote_size", row.remote_size},
            {"records", row.records}};
}

json::object row_json(const api::FaultRow& row) {
    return fault_json(row);
}

json::object row_json(const api::PartitionRow& row) {
    json::object object{{"topic", row.key.topic},
                        {"partition", row.key.partition},
                        {"leader", row.leader},
                        {"leader_epoch", row.leader_epoch},
                        {"replicas", numbers(row.replicas)},
                        {"isr", numbers(row.isr)},
                        {"adding", numbers(row.adding)},
                        {"removing", numbers(row.removing)},
                        {"min_insync_replicas", row.min_insync_replicas},
                        {"size", row.size},
                        {"log_start_offset", row.log_start_offset},
                        {"high_watermark", row.high_watermark},
                        {"log_end_offset", row.log_end_offset}};
    if (row.last_stable_offset) object["last_stable_offset"] = *row.last_stable_offset;
    if (row.lost.committed > 0) object["lost_records"] = row.lost.committed;
    if (row.lost.uncommitted > 0) object["cut_records"] = row.lost.uncommitted;
    if (row.remote) object["remote"] = remote_log_json(*row.remote);
    if (row.damaged) object["damaged"] = true;
    return object;
}

json::object counts_json(const api::PartitionCounts& counts) {
    json::object object{{"total", counts.all()}};
    for (std::size_t i = 0; i < api::partition_state_count; ++i) {
        const auto state = static_cast<api::PartitionState>(i);
        object[json_name(state)] = counts.count(state);
    }
    return object;
}

json::object problem_json(const api::Problem& problem) {
    json::object object{{"kind", json_name(problem.kind)}, {"severity", json_name(problem.severity)}};
    if (problem.node) object["node"] = {{"kind", json_name(problem.node->kind)}, {"id", problem.node->id}};
    if (!problem.az.empty()) object["az"] = problem.az;
    if (!problem.to_az.empty()) object["to_az"] = problem.to_az;
    if (problem.kind == api::ProblemKind::key_disabled) object["key"] = problem.total;
    if (!problem.service.empty()) object["service"] = problem.service;
    if (problem.kind == api::ProblemKind::service_jobs_failing) object["jobs"] = problem.total;
    if (problem.kind == api::ProblemKind::machine_overloaded) object["delayed_percent"] = problem.total;
    if (problem.kind == api::ProblemKind::remote_store_slow) object["delay_ms"] = problem.total;
    if (!problem.detail.empty()) object["detail"] = problem.detail;
    if (problem.partitions.count == 0) return object;
    object["partitions"] = problem.partitions.count;
    json::array& named = object["named"].emplace_array();
    for (const api::PartitionKey& key : problem.partitions.named)
        named.emplace_back(key.topic + '-' + std::to_string(key.partition));
    if (problem.losses.empty()) return object;
    object["records"] = problem.records;
    json::array& losses = object["losses"].emplace_array();
    for (const api::PartitionLoss& loss : problem.losses)
        losses.push_back(json::object{
            {"topic", loss.key.topic}, {"partition", loss.key.partition}, {"records", loss.records}});
    return object;
}

template <class Key, class Row>
json::array rows_json(const std::map<Key, Row>& rows) {
    json::array array;
    for (const auto& [key, row] : rows) array.push_back(row_json(row));
    return array;
}

/// Adds each node's condition beside its last reported state.
template <class Key, class Row>
json::array nodes_json(const api::RowStore& rows, api::NodeKind kind, const std::map<Key, Row>& nodes) {
    json::array array;
    for (const auto& [key, row] : nodes) {
        json::object object = row_json(row);
        const api::NodeCondition condition = api::diagnose_node(rows, {kind, row.id}).condition;
        if (condition != api::NodeCondition::none) object["trouble"] = json_name(condition);
        array.push_back(std::move(object));
    }
    return array;
}

json::object json_of(const api::RebalanceParticipant::Partitions& partitions) {
    json::object topics;
    for (const auto& [topic, indexes] : partitions) topics[topic] = numbers(indexes);
    return topics;
}

json::object json_of(const api::RebalanceParticipant& part) {
    json::object member{{"member", part.member},       {"client_id", part.client_id},
                        {"host", part.host},           {"cause", json_name(part.cause)},
                        {"stays", part.stays},         {"before", json_of(part.before)},
                        {"after", json_of(part.after)}};
    if (part.instance) member["instance"] = *part.instance;
    if (!part.client_reason.empty()) member["said"] = part.client_reason;
    if (part.timeout_ms > 0) member["timeout_ms"] = part.timeout_ms;
    return member;
}

/// Converts each event type to its JSON members.
struct EventJsonVisitor {
    json::object operator()(const api::ClusterStateChanged& f) const {
        return {{"fact", "cluster_state_changed"}, {"state", json_name(f.state)}, {"failure", f.failure}};
    }
    json::object operator()(const api::BrokerStateChanged& f) const {
        json::object object{{"fact", "broker_state_changed"},
                            {"broker", f.broker},
                            {"state", json_name(f.state)},
                            {"reason", json_name(f.reason)}};
        if (f.session_ms > 0) object["session_ms"] = f.session_ms;
        return object;
    }
    json::object operator()(const api::ControllerElected& f) const {
        return {{"fact", "controller_elected"}, {"controller", f.controller}, {"epoch", f.epoch}};
    }
    json::object operator()(const api::TopicCreated& f) const {
        return {{"fact", "topic_created"},
                {"topic", f.topic},
                {"partitions", f.partitions},
                {"replication_factor", f.replication_factor}};
    }
    json::object operator()(const api::TopicDeleted& f) const {
        return {{"fact", "topic_deleted"}, {"topic", f.topic}};
    }
    json::object operator()(const api::PartitionsAdded& f) const {
        return {{"fact", "partitions_added"}, {"topic", f.topic}, {"partitions", f.partitions}};
    }
    json::object operator()(const api::TopicConfigChanged& f) const {
        json::object object{{"fact", "topic_config_changed"},
                            {"topic", f.topic},
                            {"key", f.key},
                            {"value", f.value ? json::value(*f.value) : json::value(nullptr)}};
        if (const auto warning = api::no_effect_warning(f.key); warning && f.value)
            object["warning"] = *warning;
        return object;
    }
    json::object operator()(const api::LogDirFailed& f) const {
        return {{"fact", "log_dir_failed"}, {"node", f.node}, {"path", f.path}, {"reason", f.reason}};
    }
    json::object operator()(const api::LeaderChanged& f) const {
        return {{"fact", "leader_changed"},
                {"topic", f.topic},
                {"partition", f.partition},
                {"from", f.from},
                {"to", f.to},
                {"epoch", f.epoch},
                {"reason", json_name(f.reason)}};
    }
    json::object operator()(const api::IsrChanged& f) const {
        return {{"fact", "isr_changed"},       {"topic", f.topic},          {"partition", f.partition},
                {"before", numbers(f.before)}, {"after", numbers(f.after)}, {"reason", json_name(f.reason)}};
    }
    json::object operator()(const api::ReplicaTruncated& f) const {
        return {{"fact", "replica_truncated"}, {"topic", f.topic}, {"partition", f.partition},
                {"broker", f.broker},          {"from", f.from},   {"to", f.to}};
    }
    json::object operator()(const api::RecordsLost& f) const {
        return {{"fact", "records_lost"}, {"topic", f.topic}, {"partition", f.partition},
                {"broker", f.broker},     {"from", f.from},   {"records", f.records}};
    }
    json::object operator()(const api::FaultStarted& f) const {
        return {{"fact", "fault_started"}, {"fault", fault_json(f.fault)}};
    }
    json::object operator()(const api::FaultLifted& f) const {
        return {{"fact", "fault_lifted"}, {"fault", fault_json(f.fault)}};
    }
    json::object operator()(const api::ReassignmentChanged& f) const {
        return {{"fact", "reassignment_changed"},
                {"topic", f.topic},
                {"partition", f.partition},
                {"step", json_name(f.step)},
                {"replicas", numbers(f.replicas)}};
    }
    json::object operator()(const api::BrokerConfigChanged& f) const {
        json::object object{{"fact", "broker_config_changed"},
                            {"key", f.key},
                            {"value", f.value ? json::value(*f.value) : json::value(nullptr)}};
        if (f.broker) object["broker"] = *f.broker;
        if (const auto warning = api::no_effect_warning(f.key); warning && f.value)
            object["warning"] = *warning;
        return object;
    }
    json::object operator()(const api::MaintenanceChanged& f) const {
        json::object object{{"fact", "maintenance_changed"}, {"step", json_name(f.step)}};
        if (f.broker) object["broker"] = *f.broker;
        return object;
    }
    json::object operator()(const api::BrokerAdded& f) const {
        return {{"fact", "broker_added"}, {"broker", f.broker}, {"az", f.az}};
    }
    json::object operator()(const api::BrokerRemoved& f) const {
        return {{"fact", "broker_removed"}, {"broker", f.broker}};
    }
    json::object operator()(const api::StartupFindingReported& f) const {
        return {{"fact", "found_at_start"}, {"sentence", finding_message(f.finding)}};
    }
    json::object operator()(const api::LoadGeneratorChanged& f) const {
        return {{"fact", "application_changed"}, {"name", f.name}, {"state", json_name(f.state)}};
    }
    json::object operator()(const api::GroupRebalanced& f) const {
        json::array members;
        for (const api::RebalanceParticipant& part : f.members) members.push_back(json_of(part));
        return {{"fact", "group_rebalanced"},   {"group", f.group},       {"coordinator", f.coordinator},
                {"generation", f.generation},   {"assignor", f.assignor}, {"pause_ms", f.pause_ms},
                {"members", std::move(members)}};
    }
    json::object operator()(const api::GroupCoordinatorLoaded& f) const {
        return {{"fact", "group_taken_over"},
                {"group", f.group},
                {"coordinator", f.coordinator},
                {"members", f.members}};
    }
    json::object operator()(const api::AccessRefused& f) const { return refusal_json(f); }
    json::object operator()(const api::AlarmChanged& f) const {
        json::object object{{"fact", "alarm_changed"},
                            {"name", f.name},
                            {"state", base::name_of_enum(metrics::state_words, f.state)},
                            {"metric", f.series.metric}};
        if (f.value) object["value"] = base::json_number(*f.value);
        json::object& dimensions = object["dimensions"].emplace_object();
        for (const auto& [name, value] : metrics::dimensions_of(f.series)) dimensions[name] = value;
        return object;
    }
};

} // namespace

json::object fault_json(const api::FaultRow& row) {
    json::object object{{"key", row.key.id}, {"kind", json_name(row.kind)}, {"since_ms", row.since_ms}};
    if (row.node) object["node"] = {{"kind", json_name(row.node->kind)}, {"id", row.node->id}};
    if (!row.az.empty()) object["az"] = row.az;
    if (row.kind == api::FaultKind::link) {
        object["to_az"] = row.to_az;
        object["link"] = link_state(row.link);
    }
    if (row.kind == api::FaultKind::rule) object["rule"] = capture::describe_rule(row.rule);
    if (row.kind == api::FaultKind::disk_slow) object["disk_delay_ms"] = row.disk_delay_ms;
    if (row.kind == api::FaultKind::remote_store_slow) object["delay_ms"] = row.disk_delay_ms;
    return object;
}

json::object status_json(const api::RowStore& rows, bool each_partition) {
    const std::vector<api::Problem> problems = api::problems_of(rows);
    const api::Summary summary = api::summary_of(rows, problems);
    json::object status;
    status["cluster"] = row_json(rows.cluster);
    status["health"] = json_name(summary.verdict);
    json::array& listed = status["problems"].emplace_array();
    for (const api::Problem& problem : problems) listed.push_back(problem_json(problem));
    status["azs"] = rows_json(rows.azs);
    status["brokers"] = nodes_json(rows, api::NodeKind::broker, rows.brokers);
    status["controllers"] = nodes_json(rows, api::NodeKind::controller, rows.controllers);
    status["links"] = rows_json(rows.links);
    status["faults"] = rows_json(rows.faults);
    status["topics"] = rows_json(rows.topics);
    status["brokers_online"] = summary.brokers_online;
    status["controllers_alive"] = summary.controllers_alive;
    status["partitions"] = counts_json(summary.partitions);
    if (!each_partition) return status;
    const api::Reach reach(rows);
    json::array& each = status["each_partition"].emplace_array();
    for (const auto& [key, row] : rows.partitions) {
        json::object object = row_json(row);
        object["state"] = json_name(api::state_of(row, reach));
        each.push_back(std::move(object));
    }
    return status;
}

json::object event_json(const api::Event& event) {
    json::object object{{"time_ms", event.time_ms}};
    for (auto& member : std::visit(EventJsonVisitor{}, event.body)) object.insert(member);
    return object;
}

} // namespace local
