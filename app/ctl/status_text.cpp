#include "app/ctl/status_text.h"
#include "base/json/members.h"

#include "app/ctl/output.h"
#include "app/ctl/quantities.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/format.h>
#include <map>

namespace ctl {

namespace json = boost::json;

namespace {

std::string text(const json::object& object, std::string_view key) {
    const json::value* value = object.if_contains(key);
    if (!value) return {};
    return value->is_string() ? std::string(value->as_string()) : json::serialize(*value);
}
bool flag(const json::object& object, std::string_view key) {
    const json::value* value = object.if_contains(key);
    return value && value->is_bool() && value->as_bool();
}
std::vector<const json::object*> list(const json::object& object, std::string_view key) {
    std::vector<const json::object*> found;
    const json::value* value = object.if_contains(key);
    if (value && value->is_array())
        for (const json::value& one : value->as_array())
            if (one.is_object()) found.push_back(&one.as_object());
    return found;
}

std::string joined_texts(const json::value& texts) {
    return fmt::format("{}", fmt::join(json::value_to<std::vector<std::string>>(texts), ", "));
}

/// Converts "power_lost" to "power lost".
std::string underscores_to_spaces(std::string name) {
    std::ranges::replace(name, '_', ' ');
    return name;
}

/// Formats "1 topic" or "2 topics" from a number that is already text.
std::string count_with_noun(const std::string& number, std::string_view what) {
    return fmt::format("{} {}{}", number, what, number == "1" ? "" : "s");
}

/// Returns the node's problem if it has one, or else its state.
std::string state_text(const json::object& node) {
    const std::string problem = text(node, "trouble");
    return underscores_to_spaces(problem.empty() || problem == "disk_full" ? text(node, "state") : problem);
}

std::string marks(const json::object& node) {
    std::string marks;
    if (const std::string disk = text(node, "disk"); !disk.empty() && disk != "ok") marks += "  disk " + disk;
    return marks;
}

std::string az_text(const json::object& status, const json::object& az) {
    const std::string name = text(az, "name");
    std::string out =
        fmt::format("AZ {}  {}{}\n", name, text(az, "subnet"), flag(az, "cut") ? "  CUT OFF" : "");
    for (const json::object* broker : list(status, "brokers"))
        if (text(*broker, "az") == name)
            out += fmt::format("  broker {:<4} {:<13} {:<20} leads {} of {}{}\n", text(*broker, "id"),
                               state_text(*broker), text(*broker, "address"), text(*broker, "leaders"),
                               count_with_noun(text(*broker, "replicas"), "replica"), marks(*broker));
    for (const json::object* node : list(status, "controllers"))
        if (text(*node, "az") == name)
            out += fmt::format("  controller {} {:<10} {:<20} {}epoch {}{}\n", text(*node, "id"),
                               state_text(*node), text(*node, "address"),
                               flag(*node, "active") ? "ACTIVE, " : "", text(*node, "epoch"), marks(*node));
    return out;
}

bool has_no_active_controller(const json::object& status) {
    return std::ranges::any_of(list(status, "problems"), [](const json::object* problem) {
        return text(*problem, "kind") == "no_active_controller";
    });
}

std::string node_counts_text(const json::object& status) {
    if (!status.contains("brokers_online")) return {};
    return fmt::format("{} of {} online, {} of {} running{}\n", text(status, "brokers_online"),
                       count_with_noun(std::to_string(list(status, "brokers").size()), "broker"),
                       text(status, "controllers_alive"),
                       count_with_noun(std::to_string(list(status, "controllers").size()), "controller"),
                       has_no_active_controller(status) ? ", no active controller" : "");
}

std::string counts_text(const json::object& status, const json::object& counts) {
    // Only an active controller reports topics, so an empty list does not mean that none is offline.
    if (text(counts, "total") == "0" && has_no_active_controller(status))
        return "Topics and partitions are unknown until a controller is active.\n";
    std::string out = fmt::format(
        "{}, {}: {} offline, {} under min ISR, {} at min ISR, {} under-replicated\n",
        count_with_noun(std::to_string(list(status, "topics").size()), "topic"),
        count_with_noun(text(counts, "total"), "partition"), text(counts, "offline"),
        text(counts, "under_min_isr"), text(counts, "at_min_isr"), text(counts, "under_replicated"));
    if (const std::string waiting = text(counts, "writes_wait"); waiting != "0")
        out += fmt::format("{} where writes with acks=all wait: a replica in the ISR is not fetching\n",
                           count_with_noun(waiting, "partition"));
    return out;
}

/// The partitions that lost records, and how many.
std::string losses_text(const json::object& status) {
    std::string out;
    for (const json::object* problem : list(status, "problems")) {
        const auto losses = list(*problem, "losses");
        if (losses.empty()) continue;
        const bool committed = text(*problem, "kind") == "records_lost";
        out += fmt::format("{} {}:", count_with_noun(text(*problem, "records"), "record"),
                           committed ? "lost that were acknowledged with acks=all"
                                     : "cut that were never acknowledged with acks=all");
        for (const json::object* loss : losses)
            out += fmt::format(" {}-{} {}", text(*loss, "topic"), text(*loss, "partition"),
                               text(*loss, "records"));
        out += '\n';
    }
    return out.empty() ? out : out + "('losses dismiss' clears this warning)\n";
}

std::string link_text(const json::object& link) {
    if (flag(link, "cut")) return "cut";
    const auto number = [&](std::string_view key) {
        const json::value* value = link.if_contains(key);
        return value && value->is_number() ? value->to_number<double>() : 0;
    };
    std::vector<std::string> parts;
    if (number("latency_ms") > 0) parts.push_back(fmt::format("{:g} ms late", number("latency_ms")));
    if (number("loss") > 0) parts.push_back(fmt::format("loses {:g}%", number("loss") * 100));
    if (number("bandwidth") > 0) parts.push_back(fmt::format("at most {:g} MB/s", number("bandwidth") / 1e6));
    return fmt::format("{}", fmt::join(parts, ", "));
}

/// Describes a node fault without its prefix: "node_killed" becomes "killed".
std::string node_fault_text(const json::object& fault) {
    std::string kind = text(fault, "kind");
    if (constexpr std::string_view prefix = "node_"; kind.starts_with(prefix)) kind.erase(0, prefix.size());
    const std::string delay = text(fault, "disk_delay_ms");
    return underscores_to_spaces(std::move(kind)) + (delay.empty() ? "" : fmt::format(" by {} ms", delay));
}

std::string fault_text(const json::object& fault) {
    const std::string kind = text(fault, "kind");
    std::string what = underscores_to_spaces(kind);
    if (const json::value* node = fault.if_contains("node"); node && node->is_object())
        what = fmt::format("{} {}: {}", text(node->as_object(), "kind"), text(node->as_object(), "id"),
                           node_fault_text(fault));
    else if (kind == "az_cut")
        what = fmt::format("AZ {}: cut off", text(fault, "az"));
    else if (kind == "remote_store_slow")
        what += fmt::format(" by {} ms", text(fault, "delay_ms"));
    else if (kind == "rule")
        what = "rule: " + text(fault, "rule");
    else if (const json::value* link = fault.if_contains("link"); link && link->is_object())
        what = fmt::format("link {} -> {}: {}", text(fault, "az"), text(fault, "to_az"),
                           link_text(link->as_object()));
    return "  " + what + '\n';
}

/// Describes the problems that the node and partition lines do not already show.
std::string problem_text(const json::object& problem) {
    const std::string kind = text(problem, "kind");
    if (kind == "no_active_controller")
        return "No controller is active: no leaders are elected, and brokers serve stale metadata.\n";
    if (kind == "restart_due")
        return "A rolling restart is unfinished: some nodes still use the old listeners or settings. Repeat "
               "the 'config set --rolling' or 'listeners' command to finish it.\n";
    if (kind == "machine_overloaded")
        return fmt::format(
            "The machine is overloaded: nodes waited for the CPU or the disk {} % of the time, so "
            "requests and failure detection are slower. Stop other programs or reduce the load.\n",
            text(problem, "delayed_percent"));
    if (kind == "connect_failed") return "Kafka Connect is unavailable. The brokers are not affected.\n";
    if (kind == "connectors_failing")
        return fmt::format("Failing connectors: {}. Run 'ripariumctl connector list' to find them.\n",
                           text(problem, "connectors"));
    if (kind == "sql_failed") return "Streaming SQL is unavailable. The brokers are not affected.\n";
    if (kind == "sql_queries_failing")
        return fmt::format("Failing SQL queries: {}. Find them with: ripariumctl sql -e 'SHOW QUERIES'\n",
                           text(problem, "queries"));
    if (kind == "volume_full")
        return fmt::format("The volume of broker {0} is full, so its partitions refuse writes. Run 'broker "
                           "resize {0} --storage-gib N', shorten the retention, or delete records.\n",
                           text(problem.at("node").as_object(), "id"));
    if (kind == "key_disabled")
        return fmt::format("Key {} is disabled: nodes with files encrypted by it cannot restart.\n",
                           text(problem, "key"));
    if (kind == "log_unreadable" || kind == "coordinator_damaged")
        return fmt::format(
            "The leader cannot read all of {}: its files are damaged. Let another replica lead.\n",
            joined_texts(problem.at("named")));
    if (kind == "transaction_hangs")
        return fmt::format(
            "A hanging transaction in {} blocks read_committed consumers. Run 'transaction find-hanging'.\n",
            joined_texts(problem.at("named")));
    if (!kind.starts_with("certificate_")) return remote_problem_text(problem);
    const char* const what = kind == "certificate_expired"   ? "has expired"
                             : kind == "certificate_expires" ? "expires within a week"
                                                             : "lacks its address";
    const json::value* node = problem.if_contains("node");
    if (!node) return fmt::format("The CA certificate {}: 'certificate reset' generates a new one.\n", what);
    return fmt::format(
        "The certificate of broker {0} {1}: import another, or 'certificate reset --broker {0}'.\n",
        text(node->as_object(), "id"), what);
}

std::string rolling_restart_text(const json::object& cluster) {
    const json::value* value = cluster.if_contains("maintenance");
    if (!value || !value->is_object()) return {};
    const json::object& progress = value->as_object();
    return fmt::format("Rolling restart: {} of {} done, {}. 'maintenance stop' cancels it.\n",
                       text(progress, "done"), count_with_noun(text(progress, "total"), "broker"),
                       flag(progress, "waiting_for_isr") ? "waiting until the cluster is healthy"
                                                         : "restarting broker " + text(progress, "broker"));
}

struct PartitionStateLabel {
    std::string_view state, label;
};
/// Ordered from most to least severe.
constexpr PartitionStateLabel partition_states[] = {
    {"offline", "offline"},       {"under_min_isr", "refuses writes"},      {"writes_wait", "writes wait"},
    {"at_min_isr", "at min ISR"}, {"under_replicated", "under-replicated"}, {"healthy", "healthy"}};

std::string ids_text(const json::object& partition, std::string_view key) {
    std::string ids;
    if (const json::value* value = partition.if_contains(key); value && value->is_array())
        for (const json::value& id : value->as_array()) ids += (ids.empty() ? "" : ",") + json::serialize(id);
    return ids.empty() ? "none" : ids;
}

/// One line per partition, with --partitions.
std::string partitions_text(const json::object& status) {
    const auto partitions = list(status, "each_partition");
    if (partitions.empty()) return {};
    const auto name = [](const json::object& it) {
        return fmt::format("{}-{}", text(it, "topic"), text(it, "partition"));
    };
    std::size_t width = std::string_view("PARTITION").size();
    for (const json::object* one : partitions) width = std::max(width, name(*one).size());
    std::string out = fmt::format("{:<{}}  {:<16}  {:<6}  {:<12}  {}\n", "PARTITION", width, "STATE",
                                  "LEADER", "REPLICAS", "IN SYNC");
    for (const auto& [state, label] : partition_states)
        for (const json::object* one : partitions) {
            if (text(*one, "state") != state) continue;
            const std::string leader = text(*one, "leader");
            out += fmt::format("{:<{}}  {:<16}  {:<6}  {:<12}  {}\n", name(*one), width, label,
                               leader == "-1" ? "none" : leader, ids_text(*one, "replicas"),
                               ids_text(*one, "isr"));
        }
    return out;
}

/// Returns the connection's settings, such as "Kafka 3.9 with KRaft, SASL_SSL (PLAIN), read-only".
std::string connection_text(const json::object& external) {
    const std::string version = text(external, "kafka_version"), mechanism = text(external, "sasl_mechanism");
    return fmt::format("  Kafka{} with {}, {}{}, {}{}\n", version.empty() ? "" : ' ' + version,
                       flag(external, "uses_zookeeper") ? "ZooKeeper" : "KRaft",
                       text(external, "security_protocol"), mechanism.empty() ? "" : " (" + mechanism + ')',
                       flag(external, "read_only") ? "read-only" : "read-write",
                       flag(external, "production") ? ", PRODUCTION" : "");
}

std::string racks_text(const json::object& status) {
    std::map<std::string, std::string> racks;
    for (const json::object* broker : list(status, "brokers"))
        racks[text(*broker, "az")] +=
            fmt::format("  broker {:<4} {:<13} {:<20} leads {} of {}\n", text(*broker, "id"),
                        state_text(*broker), printable(text(*broker, "address")), text(*broker, "leaders"),
                        count_with_noun(text(*broker, "replicas"), "replica"));
    std::string out;
    for (const auto& [rack, brokers] : racks)
        out += fmt::format("{}\n{}", rack.empty() ? "No rack" : "Rack " + printable(rack), brokers);
    return out;
}

std::string quorum_text(const json::object& status) {
    std::string out;
    for (const json::object* node : list(status, "controllers")) {
        out += fmt::format("  controller {:<4} {:<9} {:<9} epoch {}, log end offset {}\n", text(*node, "id"),
                           state_text(*node), text(*node, "role"), text(*node, "epoch"),
                           text(*node, "log_end_offset"));
    }
    return out.empty() ? out : "Quorum\n" + out;
}

std::string data_age_text(const json::object& external) {
    std::vector<std::string> ages;
    std::string unavailable;
    for (const json::object* data : list(external, "data")) {
        const std::string kind = underscores_to_spaces(text(*data, "kind"));
        if (const json::value* age = data->if_contains("age_ms"))
            ages.push_back(fmt::format("{} {:.1f} s", kind, age->to_number<double>() / 1000));
        if (text(*data, "availability") != "available")
            unavailable += fmt::format("Cannot read {}: {}\n", kind, printable(text(*data, "detail")));
    }
    return fmt::format("Data age: {}\n{}", fmt::join(ages, ", "), unavailable);
}

/// An external cluster has racks instead of subnets, and no faults, listeners or certificates to show.
std::string external_status_text(const json::object& status, const json::object& external) {
    const json::object& cluster = status.at("cluster").as_object();
    const std::string name = text(external, "context");
    std::string out =
        printable(fmt::format("{}  {}  {}", name.empty() ? text(cluster, "cluster_id") : name,
                              underscores_to_spaces(text(status, "health")), text(cluster, "bootstrap")));
    out += '\n' + connection_text(external) + racks_text(status) + quorum_text(status);
    out += fmt::format("{} of {} online\n", text(status, "brokers_online"),
                       count_with_noun(std::to_string(list(status, "brokers").size()), "broker"));
    out += counts_text(status, status.at("partitions").as_object()) + partitions_text(status);
    for (const json::object* problem : list(status, "problems")) out += problem_text(*problem);
    return out + data_age_text(external);
}

std::string service_text(const json::object& row, const std::string& key, std::string_view name) {
    if (!row.contains(key)) return {};
    std::string out =
        fmt::format("  {}  {}  {}\n", name, base::text_at(row, key), base::text_at(row, key + "_state"));
    for (const std::string& url : base::texts_at(row, key + "_other_urls"))
        out += fmt::format("  {}  {}\n", name, url);
    return out;
}

std::string remote_tier_text(const json::object& status) {
    const std::string store = text(status.at("cluster").as_object(), "remote_store");
    if (store.empty()) return {};
    std::int64_t topics = 0;
    double size = 0;
    for (const json::object* topic : list(status, "topics")) {
        topics += flag(*topic, "remote_storage");
        size += topic->at("remote_size").to_number<double>();
    }
    return fmt::format("{} with {} in {}\n", pluralize(topics, "tiered topic"), size_text(size), store);
}

} // namespace

std::string remote_problem_text(const json::object& problem) {
    const std::string kind = text(problem, "kind");
    const std::string cause =
        problem.contains("detail") ? "  " + printable(text(problem, "detail")) + '\n' : "";
    if (kind == "remote_store_failing")
        return "The remote store is failing: brokers keep their local segments, and consumers of remote "
               "offsets wait.\n" +
               cause;
    if (kind == "remote_store_slow")
        return fmt::format("The remote store is slow: each operation takes {} ms longer.\n",
                           text(problem, "delay_ms"));
    if (kind != "remote_segment_damaged") return {};
    return fmt::format(
        "A remote segment of {} is missing or corrupt. Restore it, or move the consumers past it.\n{}",
        joined_texts(problem.at("named")), cause);
}

std::string status_text(const json::object& status) {
    if (const json::value* external = status.if_contains("external"))
        return external_status_text(status, external->as_object());
    std::string out;
    if (const json::value* cluster = status.if_contains("cluster"); cluster && cluster->is_object()) {
        const json::object& row = cluster->as_object();
        const std::string state = text(row, "state");
        const std::string health = underscores_to_spaces(text(status, "health"));
        out += fmt::format("{}  {}  {}\n", text(row, "name"),
                           state == "running" ? fmt::format("{}, {}", state, health) : state,
                           text(row, "bootstrap"));
        for (const auto& [key, lead] : {std::pair{"listeners", ""}, std::pair{"public_listeners", "public "}})
            if (const json::value* open = row.if_contains(key); open && open->is_object())
                for (const auto& one : open->as_object())
                    if (one.value() != row.at("bootstrap") || open->as_object().size() > 1)
                        out += fmt::format("  {}{}  {}\n", lead, one.key_c_str(),
                                           one.value().as_string().c_str());
        if (row.contains("default_port")) out += fmt::format("  also at {}\n", text(row, "default_port"));
        if (row.contains("schema_registry"))
            out += fmt::format("  schema registry  {}\n", text(row, "schema_registry"));
        for (const std::string& url : base::texts_at(row, "schema_registry_other_urls"))
            out += fmt::format("  schema registry  {}\n", url);
        out += service_text(row, "connect", "Kafka Connect") + service_text(row, "sql", "streaming SQL");
        for (const char* problem :
             {"default_port_problem", "schema_registry_problem", "connect_problem", "sql_problem"})
            if (row.contains(problem)) out += fmt::format("  {}\n", text(row, problem));
        for (const json::object* rule : list(row, "network_rules"))
            out += fmt::format("  firewall allows {}\n", text(*rule, "rule"));
        if (text(row, "network_rules") == "[]") out += "  firewall allows no clients\n";
    }
    for (const json::object* az : list(status, "azs")) out += az_text(status, *az);
    out += node_counts_text(status);
    if (const json::value* partitions = status.if_contains("partitions");
        partitions && partitions->is_object()) {
        out += counts_text(status, partitions->as_object());
    }
    out += remote_tier_text(status);
    out += partitions_text(status);
    out += losses_text(status);
    out += rolling_restart_text(status.at("cluster").as_object());
    for (const json::object* problem : list(status, "problems")) out += problem_text(*problem);
    for (const auto& [key, prefix] : {std::pair("alarms", "In ALARM: "), {"watch_troubles", ""}})
        if (const json::value* lines = status.at("cluster").as_object().if_contains(key))
            for (const json::value& line : lines->as_array())
                out += fmt::format("{}{}\n", prefix, line.as_string().c_str());
    const auto faults = list(status, "faults");
    if (!faults.empty()) out += "Injected faults:\n";
    for (const json::object* fault : faults) out += fault_text(*fault);
    return out;
}

} // namespace ctl
