// ripariumctl broker, and the commands that stop, restart or reconfigure nodes.

#include "analysis/published_ports.h"
#include "api/commands/fault_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/storage_commands.h"
#include "api/rows/layout.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/listeners.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/progress_text.h"
#include "app/ctl/reassignment_text.h"
#include "app/ctl/status_text.h"
#include "app/ctl/table.h"
#include "base/clock.h"
#include "session/local/control/rows_json.h"

#include <fmt/ranges.h>
#include <iostream>

namespace ctl {

namespace {

constexpr auto subscribe_to_rows = BlockingSession::Rows::with;

/// Handles the commands that act on one node, such as `fault broker kill` and `fault controller thaw`.
int node_action(const Invocation& call) {
    const auto words = split_words(call.command_name);
    const std::string_view kind = words[1], action = words[2];
    ValueReader values(call);
    const api::NodeRef node{kind == "broker" ? api::NodeKind::broker : api::NodeKind::controller,
                            values.id(0, "node")};
    if (!values.ok()) return exit_usage;

    const auto execute = [&](api::Command command, std::string_view verb) {
        return BlockingSession(call).execute(std::move(command),
                                             fmt::format("{} {} {}.", verb, kind, node.id));
    };

    if (action == "kill") return execute(api::KillNode{node}, "Killed");
    if (action == "stop") return execute(api::StopNode{node}, "Stopped");
    if (action == "start") return execute(api::StartNode{node}, "Started");
    if (action == "freeze") return execute(api::FreezeNode{node}, "Froze");
    return execute(api::ThawNode{node}, "Thawed");
}

int broker_list(const Invocation& call) {
    const BlockingSession cluster(call, subscribe_to_rows);
    if (!cluster) return cluster.exit_code();

    if (!call.wants_json()) return print(brokers_text(cluster.rows()));
    return print_json(local::status_json(cluster.rows(), false, base::SystemClock().wall_ms()).at("brokers"));
}

int broker_add(const Invocation& call) {
    ValueReader values(call);
    const api::AddBroker command{call.arguments[0], values.gib_as_bytes("--storage-gib"),
                                 call.has("--new-az")};
    if (!values.ok()) return exit_usage;

    BlockingSession cluster(call, subscribe_to_rows);
    const auto before = cluster.rows().brokers;
    const bool is_new_az = !cluster.rows().azs.contains(command.az);
    const int code = cluster.execute_with_progress(command, "Starting the new broker", {},
                                                   fmt::format("Added a broker in AZ {}.", command.az));
    if (code != 0) return code;

    if (is_new_az) report_done("Note: Amazon MSK cannot add an AZ to a cluster.");
    if (!cluster.rows().partitions.empty())
        report_done("No partition moves to it by itself. See 'reassign plan --balance'.");

    api::BrokerRow added;
    for (const auto& [key, broker] : cluster.rows().brokers)
        if (!before.contains(key)) added = broker;

    if (api::has_published_ports(cluster.rows().cluster.security)) {
        (void)report_done("Warning: The new broker has its own ports. Clients on the host fail unless the "
                          "container publishes "
                          "them. 'ripariumctl status' lists them.");
    }
    if (call.wants_json())
        return print_json(boost::json::object{{"id", added.id}, {"address", added.address}});
    return print(fmt::format("broker {} at {}\n", added.id, added.address));
}

int broker_remove(const Invocation& call) {
    ValueReader values(call);
    api::RemoveBroker command{values.id(0, "node")};
    if (call.has("--throttle")) command.throttle = values.bytes_per_second("--throttle");
    if (!values.ok()) return exit_usage;

    BlockingSession cluster(call, subscribe_to_rows);
    if (!cluster) return cluster.exit_code();
    if (!confirm(call,
                 fmt::format("Reassign the replicas of broker {}, then remove it and delete its folder?",
                             command.broker)))
        return exit_failed;

    const auto progress = [](const api::RowStore& rows) {
        const std::optional<api::PlanProgress>& plan = rows.cluster.plan;
        return plan && plan->is_blocked ? "Waiting: " + plan->detail : plan_progress_text(rows);
    };
    return cluster.execute_with_progress(command, fmt::format("Removing broker {}", command.broker), progress,
                                         fmt::format("Removed broker {}.", command.broker));
}

int broker_resize(const Invocation& call) {
    if (!call.has("--storage-gib"))
        return usage_error("broker resize requires the new size, e.g. --storage-gib 100.");
    ValueReader values(call);
    const api::GrowStorage command{values.id(0, "node"), values.gib_as_bytes("--storage-gib")};
    if (!values.ok()) return exit_usage;
    return BlockingSession(call).execute(command, fmt::format("Broker {} now has {} GiB of storage.",
                                                              command.broker, command.storage_bytes >> 30));
}

int broker_enforce_volume_size(const Invocation& call) {
    const std::string& state = call.arguments[0];
    if (state != "on" && state != "off")
        return usage_error("cluster enforce-volume-size requires on or off.");
    return BlockingSession(call).execute(api::EnforceVolumeSize{state == "on"},
                                         state == "on"
                                             ? "Brokers now refuse writes while their volume is full."
                                             : "Brokers now accept writes beyond their volume size.");
}

int broker_lose_volume(const Invocation& call) {
    ValueReader values(call);
    const api::LoseVolume command{values.id(0, "node")};
    if (!values.ok()) return exit_usage;

    BlockingSession cluster(call);
    if (!cluster) return cluster.exit_code();
    if (!confirm(call, fmt::format("Records that no other broker has are lost for good.\nKill broker {} and "
                                   "delete its folder?",
                                   command.broker)))
        return exit_failed;

    return cluster.execute(command, fmt::format("Broker {} has lost its volume.", command.broker));
}

int broker_auto_recovery(const Invocation& call) {
    const std::string& state = call.arguments[0];
    if (state != "on" && state != "off") return usage_error("cluster auto-recovery requires on or off.");

    ValueReader values(call);
    api::SetAutomaticRecovery command{.enabled = state == "on"};
    if (call.has("--delay"))
        command.delay_ms = values.duration_ms("--delay", 0, api::max_recovery_delay_ms, 0);
    if (!values.ok()) return exit_usage;

    return BlockingSession(call).execute(command, command.enabled ? "Brokers that fail are now replaced."
                                                                  : "Brokers that fail now stay down.");
}

int maintenance_start(const Invocation& call) {
    ValueReader values(call);
    const api::StartMaintenance command{
        values.duration_ms("--hold", 0, api::StartMaintenance::max_hold_ms, 0)};
    if (!values.ok()) return exit_usage;
    return BlockingSession(call, subscribe_to_rows)
        .execute_with_progress(command, "Starting the rolling restart", restart_progress,
                               "Restarted all brokers.");
}

int maintenance_stop(const Invocation& call) {
    return BlockingSession(call).execute(api::StopMaintenance{}, "No further broker will be restarted.");
}

int listeners_set(const Invocation& call) {
    api::SwitchListeners command;
    if (const auto read = parse_listener_list(call.arguments[0], call.value("--inter-broker"), command.plan);
        !read)
        return usage_error(read.error().detail);
    command.plan.reach =
        api::parse_listener_reach(call.value("--reach").value_or("")).value_or(api::ListenerReach::machine);

    return BlockingSession(call, subscribe_to_rows)
        .execute_with_progress(command, "Starting the rolling restart", restart_progress,
                               fmt::format("Enabled the listeners {}.", call.arguments[0]));
}

int firewall_set(const Invocation& call) {
    return BlockingSession(call).execute(
        api::SetNetworkRules{call.arguments},
        call.arguments.empty()
            ? "The firewall now allows no clients."
            : fmt::format("The firewall now allows clients from {}.", fmt::join(call.arguments, ", ")));
}

int firewall_clear(const Invocation& call) {
    return BlockingSession(call).execute(api::SetNetworkRules{}, "The firewall now allows all clients.");
}

int elect_leaders(const Invocation& call) {
    BlockingSession cluster(call);
    if (!cluster) return cluster.exit_code();
    const bool is_unclean = call.has("--unclean"), names_topics = !call.arguments.empty();
    api::ElectLeaders command{is_unclean ? api::ElectionKind::unclean : api::ElectionKind::preferred, {}};

    // Naming the partitions also limits an unclean election to those that the user has confirmed.
    if (names_topics || (is_unclean && cluster.is_external())) {
        const auto described = cluster.send_request<api::TopicsResponse>(api::DescribeTopics{call.arguments});
        if (!described) return cluster.exit_code();

        for (const api::TopicMetadata& topic : described->topics) {
            for (const api::PartitionMetadata& partition : topic.partitions) {
                if (!is_unclean || partition.leader < 0) {
                    command.partitions.push_back({topic.name, partition.index});
                }
            }
        }
    }
    if (names_topics && command.partitions.empty()) return report_done("Every partition has a leader.");
    if (!is_unclean) return cluster.execute(command, "Ran a preferred leader election.");

    if (!confirm(call,
                 "Electing an out-of-sync replica permanently loses the records that it has not "
                 "replicated. Run an unclean election?",
                 {command.impact()}))
        return exit_failed;
    return cluster.execute(command, "Ran an unclean leader election.");
}

} // namespace

Commands node_commands() {
    return {
        {"fault broker kill|stop|start|freeze|thaw",
         "ID",
         "Kill, stop, start, freeze or thaw a broker",
         Target::local_cluster,
         node_action,
         {},
         "  ripariumctl fault broker kill 2"},

        {"fault controller kill|stop|start|freeze|thaw",
         "ID",
         "Kill, stop, start, freeze or thaw a controller",
         Target::local_cluster,
         node_action,
         {},
         "  ripariumctl fault controller freeze 101"},

        {"broker list",
         "",
         "List the brokers with their state, replicas and log directories",
         Target::any_cluster,
         broker_list,
         {output_option},
         "  ripariumctl broker list"},
        {"broker create",
         "AZ",
         "Add a broker in an AZ",
         Target::local_cluster,
         broker_add,
         {{"--storage-gib", "N", "Disk size in GiB (default: same as the other brokers)"},
          {"--new-az", "", "Add the AZ to the cluster, which Amazon MSK cannot do"},
          output_option},
         "  ripariumctl broker create a --storage-gib 100"},

        {"broker delete",
         "ID",
         "Reassign a broker's replicas, then remove it",
         Target::local_cluster,
         broker_remove,
         {plan_throttle_option, yes_option},
         "Runs a plan, which continues if this command ends. 'reassign cancel' stops it.\n"
         "  ripariumctl broker delete 4 --throttle 10MB/s"},

        {"broker resize",
         "ID",
         "Increase a broker's disk size",
         Target::local_cluster,
         broker_resize,
         {{"--storage-gib", "N", "New disk size in GiB"}},
         "  ripariumctl broker resize 1 --storage-gib 2000"},

        {"cluster enforce-volume-size",
         "on|off",
         "Refuse writes while a broker's volume is full",
         Target::local_cluster,
         broker_enforce_volume_size,
         {},
         "Producers get KAFKA_STORAGE_ERROR until the storage grows or space is freed. "
         "The setting is saved with the cluster.\n"
         "  ripariumctl cluster enforce-volume-size on"},

        {"fault broker lose-volume",
         "ID",
         "Kill a broker and delete its data",
         Target::local_cluster,
         broker_lose_volume,
         {yes_option},
         "When the broker starts again, it copies its replicas from the other brokers.\n"
         "  ripariumctl fault broker lose-volume 2"},

        {"cluster auto-recovery",
         "on|off",
         "Replace failed brokers automatically, as MSK does",
         Target::local_cluster,
         broker_auto_recovery,
         {{"--delay", "TIME", "Keep a failed broker down for this long (initially 10s)"}},
         "A broker has failed if it was killed, is frozen or has lost its volume. "
         "A stopped broker stays down. The setting is saved with the cluster.\n"
         "  ripariumctl cluster auto-recovery on --delay 30s"},
    };
}

Commands cluster_operation_commands() {
    return {
        {"cluster maintenance",
         "",
         "Start a rolling restart of the brokers, as MSK does",
         Target::local_cluster,
         maintenance_start,
         {{"--hold", "TIME", "Keep each broker down for this long, e.g. 5min"}},
         "Waits for a healthy cluster before each restart.\n"
         "  ripariumctl cluster maintenance --hold 30s"},

        {"cluster maintenance stop",
         "",
         "Cancel the rolling restart after the current broker",
         Target::local_cluster,
         maintenance_stop,
         {},
         "  ripariumctl cluster maintenance stop"},

        {"cluster listeners",
         "LISTENERS",
         "Set the enabled listeners with a rolling restart",
         Target::local_cluster,
         listeners_set,
         {inter_broker_option, reach_option},
         "LISTENERS is a comma-separated list of plaintext, tls, mtls, scram, iam and sasl_plaintext. "
         "All others are disabled. tls,mtls accepts clients with or without a certificate. "
         "--inter-broker and --reach revert to their defaults unless given.\n"
         "  ripariumctl cluster listeners tls,scram"},

        {"cluster firewall set",
         "[CIDR...]",
         "Allow client connections only from these address ranges",
         Target::local_cluster,
         firewall_set,
         {},
         "CIDR is an address range with optional ports, e.g. 127.0.0.0/8:9092-9096 or ::1. "
         "Without a CIDR, all clients are blocked. Existing connections stay open.\n"
         "  ripariumctl cluster firewall set 127.0.0.0/8:9096"},

        {"cluster firewall clear",
         "",
         "Remove the firewall rules and allow all clients",
         Target::local_cluster,
         firewall_clear,
         {},
         "  ripariumctl cluster firewall clear"},

        {"topic elect-leaders",
         "[TOPIC...]",
         "Run a preferred leader election in some topics, or in all",
         Target::any_cluster,
         elect_leaders,
         {{"--unclean", "",
           "Elect an out-of-sync replica where no in-sync replica is left, which can lose records"},
          yes_option},
         "  ripariumctl topic elect-leaders"},
    };
}

} // namespace ctl
