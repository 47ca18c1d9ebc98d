#include "app/ctl/status_text.h"

#include "analysis/json_names.h"
#include "analysis/log_dirs.h"
#include "analysis/replica_counts.h"
#include "analysis/text/access_text.h"
#include "analysis/text/cluster_text.h"
#include "api/rows/internal.h"
#include "api/rows/layout.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/reassignment_text.h"
#include "base/text.h"
#include "kafka/capture/rules.h"
#include "session/local/control/rows_json.h"
#include "session/local/control/security_json.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace ctl {
namespace {

using api::ProblemKind;

struct ClusterStatus {
    const api::RowStore& rows;
    const std::vector<api::Problem>& problems;
    const api::Summary& summary;

    bool has_no_active_controller() const {
        return std::ranges::count(problems, ProblemKind::no_active_controller, &api::Problem::kind) > 0;
    }
};

/// Returns "power lost" for power_lost.
template <class Enum>
std::string enum_words(Enum value) {
    std::string name = json_name(value);
    std::ranges::replace(name, '_', ' ');
    return name;
}

/// Returns the node's problem if it has one, or else its state.
std::string state_text(const api::RowStore& rows, api::NodeRef node, api::NodeState state) {
    const api::NodeCondition condition = api::diagnose_node(rows, node).condition;
    const bool runs = condition == api::NodeCondition::none || condition == api::NodeCondition::disk_full;
    return runs ? enum_words(state) : enum_words(condition);
}

std::string disk_mark(api::DiskState disk) {
    return disk == api::DiskState::ok ? "" : "  disk " + enum_words(disk);
}

std::string hidden_mark(const api::BrokerRow& broker) {
    return broker.hidden_replicas > 0 ? fmt::format(" + {} not visible", broker.hidden_replicas) : "";
}

std::string broker_line(const api::RowStore& rows, const api::BrokerRow& broker,
                        const api::ReplicaCounts& counts) {
    const bool are_replicas_known =
        api::are_topics_known(rows) && !api::is_unsupported(rows.cluster, api::DataKind::replica_lists);
    const std::string held = are_replicas_known
                                 ? fmt::format("{}, {}", api::split_count_text(counts.leaders, "leader"),
                                               api::split_count_text(counts.replicas, "replica"))
                                 : "replicas unknown";
    return fmt::format("  broker {:<4} {:<13} {:<20} {}{}\n", broker.id,
                       state_text(rows, {api::NodeKind::broker, broker.id}, broker.state),
                       printable(broker.address), held + hidden_mark(broker),
                       disk_mark(broker.disk) + (broker.cordoned ? "  cordoned" : ""));
}

std::string az_text(const api::RowStore& rows, const api::AzRow& az) {
    std::string out = fmt::format("AZ {}  {}{}\n", az.name, az.subnet, az.cut ? "  CUT OFF" : "");
    const auto counts = api::replica_counts_by_broker(rows);
    for (const auto& [key, broker] : rows.brokers)
        if (broker.az == az.name) out += broker_line(rows, broker, counts.at(key.id));

    for (const auto& [key, node] : rows.controllers) {
        if (node.az == az.name) {
            out += fmt::format("  controller {} {:<10} {:<20} {}epoch {}{}\n", node.id,
                               state_text(rows, {api::NodeKind::controller, node.id}, node.state),
                               node.address, node.active ? "ACTIVE, " : "", node.epoch, disk_mark(node.disk));
        }
    }
    return out;
}

std::string online_brokers_text(const ClusterStatus& status) {
    return fmt::format("{} of {} online", status.summary.brokers_online,
                       pluralize(std::ssize(status.rows.brokers), "broker"));
}

std::string counts_text(const ClusterStatus& status) {
    using enum api::PartitionState;
    const api::PartitionCounts& counts = status.summary.partitions;
    if (!api::are_topics_known(status.rows)) {
        return status.rows.cluster.external
                   ? "Topics and partitions are unknown: the brokers have not listed them.\n"
                   : "Topics and partitions are unknown until a controller is active.\n";
    }

    api::SplitCount topics;
    for (const auto& [key, topic] : status.rows.topics) topics.add(api::is_internal_topic(key.name));

    const api::PartitionCounts& internal = status.summary.internal_partitions;
    const api::SplitCount partitions{counts.all() - internal.all(), internal.all()};
    const auto in_state = [&](api::PartitionState state) {
        return api::SplitCount{counts.count(state) - internal.count(state), internal.count(state)};
    };
    const auto figure = [&](api::PartitionState state) { return api::split_count_text(in_state(state)); };
    const auto min_isr_figure = [&](api::PartitionState state) {
        if (counts.count(min_isr_unknown) == 0) return figure(state);
        return counts.count(state) > 0 ? "at least " + figure(state) : "an unknown number";
    };

    std::string out = fmt::format("{}, {}: {} offline", api::split_count_text(topics, "topic"),
                                  api::split_count_text(partitions, "partition"), figure(offline));
    if (api::is_unsupported(status.rows.cluster, api::DataKind::replica_lists)) return out + '\n';

    out += fmt::format(", {} under min ISR, {} at min ISR, {} under-replicated\n",
                       min_isr_figure(under_min_isr), min_isr_figure(at_min_isr), figure(under_replicated));
    if (counts.count(volume_full) > 0) {
        out +=
            fmt::format("{} on a full volume\n", api::split_count_text(in_state(volume_full), "partition"));
    }
    if (counts.count(writes_wait) > 0) {
        out += fmt::format("{} where writes with acks=all wait: a replica in the ISR is not fetching\n",
                           api::split_count_text(in_state(writes_wait), "partition"));
    }
    return out + reassignment_status_text(status.rows);
}

std::string fault_text(const api::FaultRow& fault) {
    return fault.kind == api::FaultKind::rule ? "rule: " + capture::describe_rule(fault.rule)
                                              : api::fault_message(fault).english();
}

std::string verdict_words(api::Verdict verdict) {
    return base::lower_case(api::verdict_text(verdict).english());
}

std::string applications_line(const api::Summary& summary) {
    return "Applications: " + api::application_state_text(summary.applications).english() + '\n';
}

std::string rolling_restart_text(const api::MaintenanceProgress& progress) {
    return fmt::format("Rolling restart: {} of {} done, {}. 'cluster maintenance stop' cancels it.\n",
                       progress.done, pluralize(progress.total, "broker"),
                       progress.waiting_for_isr
                           ? "waiting until the cluster is healthy"
                           : fmt::format("restarting {} {}", json_name(api::local_node(progress.broker).kind),
                                         progress.broker));
}

/// One line per partition, least healthy first.
std::string partitions_text(const api::RowStore& rows) {
    using enum api::PartitionState;
    constexpr std::pair<api::PartitionState, std::string_view> labels[] = {
        {offline, "offline"},
        {under_min_isr, "refuses writes"},
        {volume_full, "volume full"},
        {writes_wait, "writes wait"},
        {min_isr_unknown, "min ISR unknown"},
        {at_min_isr, "at min ISR"},
        {under_replicated, "under-replicated"},
        {healthy, "healthy"}};

    if (rows.partitions.empty()) return {};
    const auto name = [](const api::PartitionKey& key) {
        return fmt::format("{}-{}", key.topic, key.partition);
    };
    const auto ids = [](const std::vector<std::int32_t>& all) {
        return all.empty() ? "none" : fmt::format("{}", fmt::join(all, ","));
    };

    std::size_t width = std::string_view("PARTITION").size();
    for (const auto& [key, row] : rows.partitions) width = std::max(width, name(key).size());

    static constexpr std::string_view line = "{:<{}}  {:<16}  {:<6}  {:<12}  {}\n";
    std::string out = fmt::format(line, "PARTITION", width, "STATE", "LEADER", "REPLICAS", "IN SYNC");
    const api::Reach reach(rows);
    for (const auto& [state, label] : labels) {
        for (const auto& [key, row] : rows.partitions) {
            if (api::state_of(row, reach) == state) {
                const std::string move =
                    api::is_moving(row) ? fmt::format("  ({})", replica_change_text(row.adding, row.removing))
                                        : "";
                out += fmt::format(line, name(key), width, label,
                                   row.leader == -1 ? "none" : std::to_string(row.leader), ids(row.replicas),
                                   ids(row.isr) + move);
            }
        }
    }
    return out;
}

std::string access_text(const api::ClusterRow& cluster) {
    const api::Access access = api::access_of(cluster);
    if (!access.is_known) return "Access: unknown. Kafka's APIs do not show who can reach this cluster.\n";

    std::string out;
    for (const api::EntryPoint& entry : access.entry_points)
        out += "  " + printable(api::entry_point_text(entry)) + '\n';
    return out.empty() ? out : "Access\n" + out;
}

/// Returns the connection's settings, such as "Kafka 3.9 with KRaft, SASL_SSL (PLAIN), read-only".
std::string connection_text(const api::ExternalRow& row) {
    return fmt::format("  Kafka{} with {}, {}{}, {}{}\n",
                       row.kafka_version.empty() ? "" : ' ' + row.kafka_version,
                       row.uses_zookeeper ? "ZooKeeper" : "KRaft", row.security_protocol,
                       row.sasl_mechanism.empty() ? "" : " (" + row.sasl_mechanism + ')',
                       row.read_only ? "read-only" : "read-write", row.production ? ", PRODUCTION" : "");
}

std::string racks_text(const api::RowStore& rows) {
    const auto counts = api::replica_counts_by_broker(rows);
    std::map<std::string, std::string> racks;
    for (const auto& [key, broker] : rows.brokers)
        racks[broker.az] += broker_line(rows, broker, counts.at(key.id));
    std::string out;
    for (const auto& [rack, brokers] : racks)
        out += fmt::format("{}\n{}", rack.empty() ? "No rack" : "Rack " + printable(rack), brokers);
    return out;
}

std::string quorum_text(const api::RowStore& rows) {
    if (api::is_quorum_unanswered(rows))
        return "The quorum is unknown: no controller has answered. It may have no leader.\n";

    std::string out;
    for (const auto& [key, node] : rows.controllers) {
        out += fmt::format("  controller {:<4} {:<9} {:<9} epoch {}, log end offset {}\n", node.id,
                           state_text(rows, {api::NodeKind::controller, node.id}, node.state),
                           json_name(node.role), node.epoch, node.log_end_offset);
    }
    return out.empty() ? out : "Quorum\n" + out;
}

std::string unavailable_data_text(const api::ExternalRow& external) {
    std::vector<std::string> unsupported;
    std::string unavailable;

    for (const auto& [kind, data] : external.data) {
        if (data.availability == api::Availability::unsupported)
            unsupported.push_back(enum_words(kind));
        else if (data.availability != api::Availability::available)
            unavailable += fmt::format("Cannot read {}: {}\n", enum_words(kind), printable(data.detail));
    }

    if (!unsupported.empty())
        unavailable += fmt::format("Not supported by this cluster: {}\n", fmt::join(unsupported, ", "));
    return unavailable;
}

/// An external cluster has racks instead of subnets, and no faults, listeners or certificates to show.
std::string external_status_text(const ClusterStatus& status, bool lists_partitions) {
    const api::ClusterRow& cluster = status.rows.cluster;
    const api::ExternalRow& external = *cluster.external;

    std::string out =
        printable(fmt::format("{}  {}  {}", external.context.empty() ? cluster.cluster_id : external.context,
                              verdict_words(status.summary.verdict), cluster.bootstrap));
    out += '\n' + connection_text(external) + applications_line(status.summary) + access_text(cluster) +
           racks_text(status.rows) + quorum_text(status.rows);
    out += online_brokers_text(status) + '\n' + counts_text(status);

    if (lists_partitions) out += partitions_text(status.rows);
    return out + unavailable_data_text(external);
}

std::string service_text(const api::ServiceStatus& service) {
    if (service.state == api::ServiceState::off) return {};
    std::string out;
    if (!service.url.empty()) {
        out = fmt::format("  {}  {}{}\n", service.title, service.url,
                          service.state ? "  " + enum_words(*service.state) : "");
    }
    for (const std::string& url : service.other_urls) out += fmt::format("  {}  {}\n", service.title, url);
    return service.problem.empty() ? out : fmt::format("{}  {}\n", out, service.problem);
}

std::string endpoints_text(const api::ClusterRow& cluster) {
    std::string out;
    for (const bool is_public : {false, true}) {
        const auto open = local::open_listeners(cluster.security, is_public);
        for (const auto& [name, addresses] : open) {
            if (addresses != cluster.bootstrap || open.size() > 1)
                out += fmt::format("  {}{}  {}\n", is_public ? "public " : "", name, addresses);
        }
    }

    if (cluster.default_port.listening) out += fmt::format("  also at {}\n", cluster.default_port.address());
    if (!cluster.default_port.problem.empty()) out += fmt::format("  {}\n", cluster.default_port.problem);
    for (const api::ServiceStatus& service : cluster.features.statuses()) out += service_text(service);

    if (const api::SecurityRow& row = cluster.security; !row.security_groups.empty()) {
        out += fmt::format("  security groups {} allow {}\n", fmt::join(row.security_groups, ", "),
                           row.ingress_rules.empty() ? "no clients"
                                                     : fmt::to_string(fmt::join(row.ingress_rules, ", ")));
    }
    if (const auto& rules = cluster.security.network_rules) {
        for (const api::NetworkRuleRow& row : *rules) out += fmt::format("  firewall allows {}\n", row.rule);
        if (rules->empty()) out += "  firewall allows no clients\n";
    }
    return out;
}

std::string remote_tier_text(const api::RowStore& rows) {
    std::int64_t topics = 0;
    double size = 0;
    for (const auto& [key, topic] : rows.topics) {
        topics += topic.remote_storage;
        size += static_cast<double>(topic.remote_size);
    }
    return fmt::format("{} with {} in {}\n", pluralize(topics, "tiered topic"), size_text(size),
                       local::remote_store_location(rows.cluster));
}

} // namespace

std::string brokers_text(const api::RowStore& rows) {
    const auto counts = api::replica_counts_by_broker(rows);
    const auto figure = [&](const api::SplitCount& count) {
        return api::are_topics_known(rows) ? api::split_count_text(count) : "unknown";
    };

    const bool lists_replicas = !api::is_unsupported(rows.cluster, api::DataKind::replica_lists);
    Table table{"ID", "AZ", "STATE", "ADDRESS", "LEADERS", "REPLICAS"};
    for (const auto& [key, broker] : rows.brokers) {
        table.row({std::to_string(key.id), broker.az,
                   state_text(rows, {api::NodeKind::broker, key.id}, broker.state), broker.address,
                   figure(counts.at(key.id).leaders),
                   lists_replicas ? figure(counts.at(key.id).replicas) + hidden_mark(broker) : "unknown"});
    }

    std::string log_dirs;
    for (const auto& [key, broker] : rows.brokers) {
        for (const api::LogDirRow& log_dir : broker.log_dirs) {
            log_dirs +=
                fmt::format("  broker {}  {}\n", key.id, printable(api::log_dir_text(log_dir).english()));
        }
    }

    return log_dirs.empty() ? table.text() : table.text() + "\nLog directories\n" + log_dirs;
}

std::string health_line(const api::RowStore& rows) {
    std::string line = "  " + verdict_words(api::cluster_verdict(rows));
    for (const auto& [key, broker] : rows.brokers) {
        const auto condition = api::diagnose_node(rows, {api::NodeKind::broker, broker.id}).condition;
        if (condition != api::NodeCondition::none)
            line += fmt::format("  broker {}: {}", broker.id, json_name(condition));
    }
    for (const std::string& alarm : rows.cluster.watch.alarms) line += "  ALARM: " + alarm;
    return printable(line);
}

std::string status_text(const api::RowStore& rows, const HealthReport& report, bool lists_partitions) {
    const ClusterStatus status{rows, report.problems, report.summary};
    const api::ClusterRow& cluster = rows.cluster;
    if (cluster.external) return external_status_text(status, lists_partitions);

    std::string state = enum_words(cluster.state);
    if (cluster.state == api::ClusterState::running) state += ", " + verdict_words(status.summary.verdict);
    std::string out =
        fmt::format("{}  {}  {}\n{}", cluster.name, state, cluster.bootstrap, endpoints_text(cluster));
    out += applications_line(status.summary) + access_text(cluster);

    for (const auto& [key, az] : rows.azs) out += az_text(rows, az);
    out +=
        fmt::format("{}, {} of {} running{}\n", online_brokers_text(status), status.summary.controllers_alive,
                    pluralize(std::ssize(rows.controllers), "controller"),
                    status.has_no_active_controller() ? ", no active controller" : "");
    out += counts_text(status);
    if (cluster.layout->tiered_storage) out += remote_tier_text(rows);
    if (lists_partitions) out += partitions_text(rows);

    if (cluster.maintenance) out += rolling_restart_text(*cluster.maintenance);
    for (const api::BrokerRecovery& recovery : cluster.recoveries)
        out += api::recovery_message(recovery) + '\n';
    for (const std::string& alarm : cluster.watch.alarms) out += "In ALARM: " + alarm + '\n';
    for (const std::string& warning : cluster.watch.warnings) out += warning + '\n';

    if (!rows.faults.empty()) out += "Injected faults:\n";
    for (const auto& [key, fault] : rows.faults) out += "  " + fault_text(fault) + '\n';
    return out;
}

} // namespace ctl
