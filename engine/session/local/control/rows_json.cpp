#include "session/local/control/rows_json.h"

#include "analysis/json_names.h"
#include "analysis/summary.h"
#include "api/documents/ineffective_configs.h"
#include "api/rows/remote_store.h"
#include "base/enum_names.h"
#include "base/json/reader.h"
#include "kafka/capture/rules.h"
#include "metrics/catalogue.h"
#include "metrics/documents.h"
#include "session/local/control/security_json.h"
#include "session/local/tiered/remote_store_factory.h"
#include "session/local/topology/reconcile.h"

#include <boost/describe/class.hpp>
#include <boost/describe/members.hpp>
#include <boost/json.hpp>

// The members that are printed as they are. An overload of add_derived() adds the others.
namespace api {
BOOST_DESCRIBE_STRUCT(NodeRef, (), (kind, id))
BOOST_DESCRIBE_STRUCT(LinkState, (), (cut, latency_ms, loss, bandwidth))
BOOST_DESCRIBE_STRUCT(MaintenanceProgress, (), (broker, done, total, waiting_for_isr, down_until_ms))
BOOST_DESCRIBE_STRUCT(NetworkRuleRow, (), (rule, admitted))
BOOST_DESCRIBE_STRUCT(ClientTraffic, (),
                      (client_id, software, software_version, connections, bytes_in_rate, records_in_rate,
                       bytes_out_rate))
BOOST_DESCRIBE_STRUCT(LogDirRow, (), (path, used, size, cordoned))
BOOST_DESCRIBE_STRUCT(BrokerRow, (),
                      (id, az, address, state, frozen, disk, leaders, replicas, connections, disk_used,
                       disk_size, bytes_in_rate, bytes_out_rate, clients, state_since_ms, log_dirs, cordoned,
                       hidden_replicas))
BOOST_DESCRIBE_STRUCT(ControllerRow, (),
                      (id, az, address, state, active, role, epoch, frozen, disk, log_end_offset,
                       high_watermark, state_since_ms))
BOOST_DESCRIBE_STRUCT(AzRow, (), (name, subnet, cut, bytes_in_rate, bytes_out_rate))
BOOST_DESCRIBE_STRUCT(TopicRow, (),
                      (name, id, internal, partitions, replication_factor, size, remote_storage, remote_size,
                       records))
BOOST_DESCRIBE_STRUCT(PartitionKey, (), (topic, partition))
BOOST_DESCRIBE_STRUCT(PartitionRow, (),
                      (leader, leader_epoch, replicas, isr, adding, removing, min_insync_replicas, size,
                       log_start_offset, high_watermark, log_end_offset, last_stable_offset, remote))
BOOST_DESCRIBE_STRUCT(RemoteLogState, (),
                      (local_log_start_offset, highest_remote_offset, size, segments, copy_lag_bytes,
                       copy_lag_segments, fetch_bytes_rate, copy_disabled))
BOOST_DESCRIBE_STRUCT(ClusterRow, (),
                      (name, cluster_id, state, bootstrap, data_dir, default_replication_factor, maintenance))
BOOST_DESCRIBE_STRUCT(ExternalRow, (),
                      (context, read_only, production, security_protocol, sasl_mechanism, kafka_version,
                       uses_zookeeper))
BOOST_DESCRIBE_STRUCT(Problem, (), (kind, severity, node))
BOOST_DESCRIBE_STRUCT(StuckMove, (), (cause))
BOOST_DESCRIBE_STRUCT(OngoingMove, (), (from, to, adding, removing, bytes, copied, stuck))
BOOST_DESCRIBE_STRUCT(PlanLimits, (), (throttle, moves_per_broker))
BOOST_DESCRIBE_STRUCT(PlanProgress, (),
                      (started_ms, state, phase, limits, moves, moves_done, moves_in_progress, moves_skipped,
                       bytes, bytes_copied, remaining_ms, added_brokers, removed_brokers, detail,
                       actual_throttle))
BOOST_DESCRIBE_STRUCT(RebalanceParticipant, (),
                      (member, client_id, host, cause, stays, before, after, instance))
BOOST_DESCRIBE_STRUCT(Handover, (), (partitions, released_ms, assigned_ms, member))

BOOST_DESCRIBE_STRUCT(ClusterStateChanged, (), (state, failure))
BOOST_DESCRIBE_STRUCT(BrokerStateChanged, (), (broker, state, reason))
BOOST_DESCRIBE_STRUCT(ControllerElected, (), (controller, epoch))
BOOST_DESCRIBE_STRUCT(TopicCreated, (), (topic, partitions, replication_factor))
BOOST_DESCRIBE_STRUCT(TopicDeleted, (), (topic))
BOOST_DESCRIBE_STRUCT(PartitionsAdded, (), (topic, partitions))
BOOST_DESCRIBE_STRUCT(TopicConfigChanged, (), (topic, key))
BOOST_DESCRIBE_STRUCT(LogDirFailed, (), (node, path, reason))
BOOST_DESCRIBE_STRUCT(LeaderChanged, (), (topic, partition, from, to, epoch, reason))
BOOST_DESCRIBE_STRUCT(IsrChanged, (), (topic, partition, before, after, reason))
BOOST_DESCRIBE_STRUCT(ReplicaTruncated, (), (topic, partition, broker, from, to, planned))
BOOST_DESCRIBE_STRUCT(RecordsLost, (), (topic, partition, broker, from, records))
BOOST_DESCRIBE_STRUCT(FaultStarted, (), (fault))
BOOST_DESCRIBE_STRUCT(FaultLifted, (), (fault))
BOOST_DESCRIBE_STRUCT(ReassignmentChanged, (), (topic, partition, step, replicas))
BOOST_DESCRIBE_STRUCT(BrokerConfigChanged, (), (key, broker))
BOOST_DESCRIBE_STRUCT(MaintenanceChanged, (), (step, broker))
BOOST_DESCRIBE_STRUCT(BrokerRecovery, (), (broker, step, new_volume, delay_ms, failure))
BOOST_DESCRIBE_STRUCT(BrokerAdded, (), (broker, az))
BOOST_DESCRIBE_STRUCT(BrokerRemoved, (), (broker))
BOOST_DESCRIBE_STRUCT(LoadGeneratorChanged, (), (name, state))
BOOST_DESCRIBE_STRUCT(GroupRebalanced, (),
                      (group, coordinator, generation, assignor, pause_ms, members, handovers))
BOOST_DESCRIBE_STRUCT(GroupCoordinatorLoaded, (), (group, coordinator, members))
BOOST_DESCRIBE_STRUCT(AlarmChanged, (), (name))
} // namespace api

namespace local {

namespace json = boost::json;

namespace {

template <class T>
json::value described_json(const T& value);

template <class T>
void add_member(json::object& object, const char* key, const T& value) {
    object[key] = described_json(value);
}

template <class T>
void add_member(json::object& object, const char* key, const std::optional<T>& value) {
    if (value) add_member(object, key, *value);
}

/// Omits zero, false and empty values.
template <class T>
void add_if_set(json::object& object, const char* key, const T& value) {
    if (value != T()) add_member(object, key, value);
}

/// An unknown value is null, so that a script cannot mistake it for zero.
void set_unknown(json::object& object, std::initializer_list<const char*> keys) {
    for (const char* key : keys) object[key] = nullptr;
}

template <class T>
void add_described(json::object& object, const T& value) {
    using namespace boost::describe;
    if constexpr (has_describe_members<T>::value) {
        boost::mp11::mp_for_each<describe_members<T, mod_public>>(
            [&](auto member) { add_member(object, member.name, value.*member.pointer); });
    }
}

// ---- rows

void add_service_json(json::object& object, const api::ServiceStatus& service) {
    const auto is_zero = [](const auto& count) { return count.second == 0; };
    if (service.state == api::ServiceState::off && std::ranges::all_of(service.counts, is_zero)) return;

    if (!service.url.empty()) object[service.id] = service.url;
    if (service.state || !service.other_urls.empty())
        object[service.id + "_other_urls"] = json::value_from(service.other_urls);
    if (!service.problem.empty()) object[service.id + "_problem"] = service.problem;

    for (const auto& [key, count] : service.counts) object[key] = count;
    if (service.state) object[service.id + "_state"] = json_name(*service.state);
    if (service.state) object[service.id + "_failing"] = json::value_from(service.failing_jobs);
}

void add_derived(json::object& object, const api::ClusterRow& row) {
    add_if_set(object, "address_note", row.address_note);
    add_if_set(object, "default_port", row.default_port.address());
    add_if_set(object, "default_port_problem", row.default_port.problem);

    for (const api::ServiceStatus& service : row.features.statuses()) add_service_json(object, service);
    add_if_set(object, "remote_store", remote_store_location(row));
    add_if_set(object, "enforce_volume_size", row.layout->enforce_volume_size);
    add_if_set(object, "automatic_recovery", row.layout->automatic_recovery);
    if (!row.recoveries.empty()) add_member(object, "recoveries", row.recoveries);

    add_if_set(object, "security_groups", row.security.security_groups);
    add_if_set(object, "ingress_rules", row.security.ingress_rules);
    add_listeners_json(object, row.security);

    add_if_set(object, "alarms", row.watch.alarms);
    add_if_set(object, "monitoring_warnings", row.watch.warnings);

    std::vector<std::string> findings;
    for (const api::Finding& finding : row.findings) findings.push_back(finding_message(finding));
    add_if_set(object, "found", findings);

    add_member(object, "network_rules", row.security.network_rules);
    if (row.security.network_rules) object["denied_connections"] = row.security.denied_connections;
}

void add_derived(json::object& object, const api::ClientTraffic& client) {
    if (client.throttle_ms <= 0) return;
    object["throttle_ms"] = client.throttle_ms;
    object["throttled_by"] = client.throttled_by;
}

void add_derived(json::object& object, const api::LogDirRow& row) {
    add_if_set(object, "error", row.error);
    if (row.size == 0) set_unknown(object, {"used", "size"});
}

void add_derived(json::object& object, const api::BrokerRow& row) {
    add_if_set(object, "volume_full", row.volume_full);
}

void add_derived(json::object& object, const api::TopicRow& row) {
    if (row.records_unknown) set_unknown(object, {"records"});
    if (row.size_unknown) set_unknown(object, {"size"});
    if (row.cleanup_policy.empty()) set_unknown(object, {"remote_storage"});
    if (row.replication_factor == 0) set_unknown(object, {"replication_factor"});
}

void add_derived(json::object& object, const api::LinkRow& row) {
    add_described(object, row.state);
    object["from"] = row.key.from_az;
    object["to"] = row.key.to_az;
    object["bytes_rate"] = row.bytes_rate;
}

void add_derived(json::object& object, const api::RemoteLogState& state) {
    add_if_set(object, "store_error", state.store_error);
    add_if_set(object, "segment_error", state.segment_error);
}

void add_derived(json::object& object, const api::FaultRow& row) {
    object = {{"key", row.key.id}, {"kind", json_name(row.kind)}, {"since_ms", row.since_ms}};
    add_member(object, "node", row.node);
    add_if_set(object, "az", row.az);

    if (row.kind == api::FaultKind::link) {
        object["to_az"] = row.to_az;
        add_member(object, "link", row.link);
    }
    if (row.kind == api::FaultKind::rule) object["rule"] = capture::describe_rule(row.rule);
    if (row.kind == api::FaultKind::disk_slow) object["disk_delay_ms"] = row.disk_delay_ms;
    if (row.kind == api::FaultKind::remote_store_slow) object["delay_ms"] = row.disk_delay_ms;
}

void add_derived(json::object& object, const api::PartitionCounts& counts) {
    object["total"] = counts.all();
    for (std::size_t i = 0; i < api::partition_state_count; ++i) {
        const auto state = static_cast<api::PartitionState>(i);
        object[json_name(state)] = counts.count(state);
    }

    if (counts.count(api::PartitionState::min_isr_unknown) == 0) return;
    for (const auto state : {api::PartitionState::under_min_isr, api::PartitionState::at_min_isr})
        if (counts.count(state) == 0) set_unknown(object, {json_name(state)});
}

void add_derived(json::object& object, const api::PartitionLoss& loss) {
    add_described(object, loss.key);
    object["records"] = loss.records;
}

void add_derived(json::object& object, const api::StuckMove& stuck) {
    if (stuck.broker >= 0) object["broker"] = stuck.broker;
    object["detail"] = api::stuck_text(stuck).english();
}

void add_derived(json::object& object, const api::OngoingMove& move) {
    add_described(object, move.key);
    if (!move.bytes) set_unknown(object, {"bytes"});
    if (!move.copied) set_unknown(object, {"copied"});
}

void add_derived(json::object& object, const api::PlanProgress& plan) {
    object["blocked"] = plan.is_blocked;
    if (!plan.bytes) set_unknown(object, {"bytes"});
    if (!plan.remaining_ms) set_unknown(object, {"remaining_ms"});
}

void add_derived(json::object& object, const api::Problem& problem) {
    add_if_set(object, "planned", problem.planned);
    add_if_set(object, "az", problem.az);
    add_if_set(object, "to_az", problem.to_az);
    add_if_set(object, "service", problem.service);

    if (problem.kind == api::ProblemKind::key_disabled) object["key"] = problem.total;
    if (problem.kind == api::ProblemKind::service_jobs_failing) object["jobs"] = problem.total;
    if (problem.kind == api::ProblemKind::machine_overloaded) object["delayed_percent"] = problem.total;
    if (problem.kind == api::ProblemKind::remote_store_slow) object["delay_ms"] = problem.total;

    add_if_set(object, "detail", problem.detail);
    add_if_set(object, "partitions", problem.partitions.count);
    add_if_set(object, "partition_names", partition_names(problem.partitions));
    add_if_set(object, "records", problem.records);
    add_if_set(object, "losses", problem.losses);
}

// ---- events

void add_config_value(json::object& object, const std::string& key, const std::optional<std::string>& value) {
    object["value"] = value ? json::value(*value) : json::value(nullptr);
    if (const auto warning = api::no_effect_warning(key); warning && value) object["warning"] = *warning;
}

void add_derived(json::object& object, const api::TopicConfigChanged& event) {
    add_config_value(object, event.key, event.value);
}

void add_derived(json::object& object, const api::BrokerConfigChanged& event) {
    add_config_value(object, event.key, event.value);
}

void add_derived(json::object& object, const api::BrokerStateChanged& event) {
    add_if_set(object, "session_ms", event.session_ms);
}

void add_derived(json::object& object, const api::StartupFindingReported& event) {
    object["message"] = finding_message(event.finding);
}

void add_derived(json::object& object, const api::RebalanceParticipant& member) {
    add_if_set(object, "client_reason", member.client_reason);
    add_if_set(object, "timeout_ms", member.timeout_ms);
}

void add_derived(json::object& object, const api::AccessRefused& event) {
    object = refusal_json(event);
}

void add_derived(json::object& object, const api::AlarmChanged& event) {
    object["state"] = base::name_of_enum(metrics::state_words, event.state);
    object["metric"] = event.series.metric;
    if (event.value) object["value"] = base::json_number(*event.value);
    json::object& dimensions = object["dimensions"].emplace_object();
    for (const auto& [name, value] : metrics::dimensions_of(event.series)) dimensions[name] = value;
}

// ---- any value

template <class T>
concept HasDerivedJson = requires(json::object& object, const T& value) { add_derived(object, value); };

template <class T>
json::value described_json(const T& value) {
    if constexpr (std::is_enum_v<T>) {
        return api::json_name(value);
    } else if constexpr (std::is_same_v<T, base::Uuid>) {
        return json::value(value.text());
    } else if constexpr (boost::describe::has_describe_members<T>::value || HasDerivedJson<T>) {
        json::object object;
        add_described(object, value);
        if constexpr (HasDerivedJson<T>) add_derived(object, value);
        return object;
    } else if constexpr (requires { value[0]; } && !std::is_same_v<T, std::string>) {
        json::array array;
        for (const auto& item : value) array.push_back(described_json(item));
        return array;
    } else {
        return json::value_from(value);
    }
}

template <class Key, class Row>
json::array rows_json(const std::map<Key, Row>& rows) {
    json::array array;
    for (const auto& [key, row] : rows) array.push_back(described_json(row));
    return array;
}

/// Adds each node's condition beside its last reported state.
template <class Key, class Row>
json::array nodes_json(const api::RowStore& rows, api::NodeKind kind, const std::map<Key, Row>& nodes) {
    json::array array;
    for (const auto& [key, row] : nodes) {
        add_if_set(array.emplace_back(described_json(row)).as_object(), "condition",
                   api::diagnose_node(rows, {kind, row.id}).condition);
    }
    return array;
}

/// One round of polls yields no rates. Kafka's APIs report neither connections nor remote sizes, and disks
/// only for a broker that answers DescribeLogDirs.
void set_unmeasured_values(json::object& status) {
    for (json::value& az : status["azs"].as_array())
        set_unknown(az.as_object(), {"bytes_in_rate", "bytes_out_rate"});

    for (json::value& topic : status["topics"].as_array())
        if (topic.at("remote_storage") != false) set_unknown(topic.as_object(), {"remote_size"});

    for (json::value& entry : status["brokers"].as_array()) {
        json::object& broker = entry.as_object();
        set_unknown(broker, {"bytes_in_rate", "bytes_out_rate", "connections"});
        if (broker["log_dirs"].as_array().empty()) set_unknown(broker, {"hidden_replicas", "cordoned"});
        if (broker["disk_size"] != 0) continue;

        set_unknown(broker, {"disk_size"});
        if (broker["disk_used"] == 0) set_unknown(broker, {"disk_used"});
    }
}

json::object external_json(const api::ExternalRow& row, std::int64_t now_ms) {
    json::object object;
    add_described(object, row);

    json::array& data = object["data"].emplace_array();
    for (const auto& [kind, status] : row.data) {
        json::object entry{{"kind", json_name(kind)}, {"availability", json_name(status.availability)}};
        if (status.observed_ms > 0) entry["age_ms"] = std::max<std::int64_t>(0, now_ms - status.observed_ms);
        add_if_set(entry, "detail", status.detail);
        data.push_back(std::move(entry));
    }

    return object;
}

} // namespace

std::string remote_store_location(const api::ClusterRow& row) {
    const auto& store = row.layout->tiered_storage;
    if (!store) return {};
    if (!store->location.empty()) return api::remote_store_text(*store);
    return (std::filesystem::path(row.data_dir) / remote_storage_folder).string();
}

std::vector<std::string> partition_names(const api::PartitionSet& partitions) {
    std::vector<std::string> names;
    for (const api::PartitionKey& key : partitions.named)
        names.push_back(key.topic + '-' + std::to_string(key.partition));
    return names;
}

json::object reassignments_json(const api::RowStore& rows) {
    json::object object;
    set_unknown(object, {"plan", "reassignments"});

    add_member(object, "plan", rows.cluster.plan);
    object["leftover_throttle"] = api::has_leftover_throttle(rows);
    if (api::are_moves_known(rows)) add_member(object, "reassignments", api::ongoing_moves(rows));
    return object;
}

json::value problem_json(const api::Problem& problem) {
    return described_json(problem);
}

json::object partition_json(const api::PartitionRow& row, const api::Reach& reach) {
    json::object object;
    add_described(object, row.key);
    add_described(object, row);

    if (row.replicas.empty()) set_unknown(object, {"replicas", "isr"});
    if (!row.min_insync_replicas) set_unknown(object, {"min_insync_replicas"});
    if (row.offsets_unknown) set_unknown(object, {"log_start_offset", "high_watermark", "log_end_offset"});
    if (row.size_unknown) set_unknown(object, {"size"});

    add_if_set(object, "lost_records", row.lost.committed);
    add_if_set(object, "truncated_records", row.lost.uncommitted);
    add_if_set(object, "damaged", row.damaged);
    add_member(object, "state", api::state_of(row, reach));
    return object;
}

json::object status_json(const api::RowStore& rows, bool lists_partitions, std::int64_t now_ms) {
    const std::vector<api::Problem> problems = api::problems_of(rows);
    const api::Summary summary = api::summary_of(rows, problems);

    json::object status;
    add_member(status, "cluster", rows.cluster);
    add_member(status, "health", summary.verdict);
    add_member(status, "problems", problems);
    status["access"] = access_json(api::access_of(rows.cluster));

    status["azs"] = rows_json(rows.azs);
    status["brokers"] = nodes_json(rows, api::NodeKind::broker, rows.brokers);
    status["controllers"] = nodes_json(rows, api::NodeKind::controller, rows.controllers);
    status["links"] = rows_json(rows.links);
    status["faults"] = rows_json(rows.faults);
    status["topics"] = rows_json(rows.topics);
    for (const auto& member : reassignments_json(rows)) status[member.key()] = member.value();

    status["brokers_online"] = summary.brokers_online;
    status["controllers_alive"] = summary.controllers_alive;
    add_member(status, "partitions", summary.partitions);
    if (!api::are_topics_known(rows))
        for (auto& count : status["partitions"].as_object()) count.value() = nullptr;

    if (rows.cluster.external) {
        status["external"] = external_json(*rows.cluster.external, now_ms);
        set_unmeasured_values(status);
    }
    if (api::is_unsupported(rows.cluster, api::DataKind::replica_lists)) {
        set_unknown(status["partitions"].as_object(), {"under_replicated", "at_min_isr", "under_min_isr"});
        for (json::value& broker : status["brokers"].as_array())
            set_unknown(broker.as_object(), {"replicas"});
    }

    if (!lists_partitions) return status;
    const api::Reach reach(rows);
    json::array& details = status["partition_details"].emplace_array();
    for (const auto& [key, row] : rows.partitions) details.push_back(partition_json(row, reach));
    return status;
}

json::object event_json(const api::Event& event) {
    json::object object{{"time_ms", event.time_ms}, {"event", api::event_names[event.body.index()]}};
    const json::value body = std::visit([](const auto& it) { return described_json(it); }, event.body);
    for (const auto& member : body.as_object()) object.insert(member);
    return object;
}

} // namespace local
