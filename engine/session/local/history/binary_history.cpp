// After a signature, each entry has its size, its CRC-32C and an event. An event is its time, the number of
// its type and its members, little-endian and without names. This file spells the layout out and uses no type
// of the API, so that those can change.
#include "session/local/history/binary_history.h"

#include "base/crc32c.h"
#include "base/json/members.h"
#include "base/text.h"

#include <cstring>
#include <functional>
#include <stdexcept>
#include <utility>

namespace local {

namespace {

constexpr std::string_view binary_history_signature = "riparium events 502e463f\n";

/// Throws std::out_of_range at the end of the input, or at an unknown enumerator. The members of an event are
/// read in order, because C++ evaluates a braced list from left to right.
class BinaryEventReader {
public:
    explicit BinaryEventReader(std::string_view bytes) : rest_(bytes) {}

    base::JsonObject event() {
        base::JsonObject event;
        event["time_ms"] = i64();
        const std::int32_t type = i32();
        auto [name, members] = type < first_admin_type ? broker_event(type) : admin_event(type);
        event[name] = std::move(members);
        return event;
    }

private:
    using Json = base::Json;
    using Object = base::JsonObject;
    using Member = std::pair<const char*, Object>;
    static constexpr std::int32_t first_admin_type = 14;

    Member broker_event(std::int32_t type);
    Member admin_event(std::int32_t type);
    Json fault();
    Json participant();
    Object refusal();

    std::string_view take(std::size_t size) {
        if (size > rest_.size()) throw std::out_of_range("the event is incomplete");
        return std::exchange(rest_, rest_.substr(size)).substr(0, size);
    }
    template <class Number>
    Number number() {
        Number value{};
        std::memcpy(&value, take(sizeof value).data(), sizeof value);
        return value;
    }
    std::int32_t i32() { return number<std::int32_t>(); }
    std::int64_t i64() { return number<std::int64_t>(); }
    bool flag() { return i32() != 0; }
    std::string text() { return std::string(take(number<std::uint32_t>())); }

    /// `names` are separated by spaces, and the first has the value `first`.
    template <class Number = std::int32_t>
    std::string name(std::string_view names, Number first = 0) {
        return base::split(names, ' ').at(static_cast<std::size_t>(number<Number>() - first));
    }
    template <class Read>
    Json optional(Read read) {
        return flag() ? Json(std::invoke(read, this)) : Json();
    }
    template <class Read>
    Json list(Read read) {
        base::JsonArray items;
        for (auto left = number<std::uint32_t>(); left > 0; --left)
            items.emplace_back(std::invoke(read, this));
        return items;
    }
    Json ids() { return list(&BinaryEventReader::i32); }
    Json optional_id() { return optional(&BinaryEventReader::i32); }
    Json optional_text() { return optional(&BinaryEventReader::text); }

    Json node() { return Object{{"kind", name("broker controller")}, {"id", i32()}}; }
    Json partitions() {
        Object by_topic;
        for (auto left = number<std::uint32_t>(); left > 0; --left) {
            const std::string topic = text();
            by_topic[topic] = ids();
        }
        return by_topic;
    }
    std::string operation() {
        return name<std::int8_t>(
            "all read write create remove alter describe cluster_action describe_configs "
            "alter_configs idempotent_write create_tokens describe_tokens",
            2);
    }
    Json resource() {
        return Object{
            {"kind", name<std::int8_t>("topic group cluster transactional_id delegation_token user", 2)},
            {"name", text()},
            {"pattern", name<std::int8_t>("literal prefixed", 3)}};
    }
    Json acl() {
        return Object{{"resource", resource()},
                      {"principal", text()},
                      {"host", text()},
                      {"operation", operation()},
                      {"allow", flag()}};
    }
    Json series() {
        return Object{{"metric", text()}, {"broker", i32()},    {"topic", text()},
                      {"group", text()},  {"partition", i32()}, {"authentication", text()}};
    }

    std::string_view rest_;
};

base::Json BinaryEventReader::fault() {
    return Object{
        {"key", Object{{"id", i64()}}},
        {"kind", name("node_killed node_stopped node_frozen az_cut link disk_slow disk_full power_lost rule "
                      "remote_store_slow remote_store_unavailable volume_lost")},
        {"node", optional(&BinaryEventReader::node)},
        {"az", text()},
        {"to_az", text()},
        {"link",
         Object{{"cut", flag()}, {"latency_ms", i32()}, {"loss", number<double>()}, {"bandwidth", i64()}}},
        {"disk_delay_ms", i32()},
        {"since_ms", i64()},
        {"rule", Object{{"api", number<std::int16_t>()},
                        {"topic", text()},
                        {"client", text()},
                        {"broker", i32()},
                        {"delay_ms", i32()},
                        {"error", number<std::int16_t>()},
                        {"close", name<std::int8_t>("never before_handling after_handling")},
                        {"when", name("every nth percent")},
                        {"amount", i32()}}}};
}

base::Json BinaryEventReader::participant() {
    return Object{
        {"member", text()},
        {"client_id", text()},
        {"host", text()},
        {"instance", optional_text()},
        {"cause", name("none joined restarted left removed session_timeout rebalance_timeout group_full "
                       "subscribed revoked_partitions new_partitions_found rejoined")},
        {"client_reason", text()},
        {"timeout_ms", i32()},
        {"stays", flag()},
        {"before", partitions()},
        {"after", partitions()}};
}

base::JsonObject BinaryEventReader::refusal() {
    constexpr std::string_view causes =
        "address_blocked too_many_connections too_slow nodes_only foreign_protocol plaintext_on_tls "
        "tls_on_plaintext no_common_tls certificate_missing certificate_unknown_ca certificate_expired "
        "certificate_not_yet_valid certificate_revoked certificate_invalid broker_not_trusted "
        "broker_name_wrong broker_expired broker_address_wrong handshake_broken login_missing mechanism_off "
        "user_unknown mechanism_other password_wrong token_invalid login_expired login_broken iam_refused "
        "acl_missing acl_denies policy_missing policy_denies security_group";

    return {{"cause", name(causes)},
            {"broker", i32()},
            {"listener", name("plaintext tls scram sasl_plaintext iam")},
            {"host", text()},
            {"client_id", text()},
            {"principal", text()},
            {"detail", text()},
            {"api", text()},
            {"operation", optional(&BinaryEventReader::operation)},
            {"resource", optional(&BinaryEventReader::resource)},
            {"acl", optional(&BinaryEventReader::acl)},
            {"times", i32()},
            {"process", i32()}};
}

BinaryEventReader::Member BinaryEventReader::broker_event(std::int32_t type) {
    constexpr std::string_view
        cluster_states = "stopped starting running stopping failed",
        node_states = "offline starting fenced online stopping",
        state_reasons = "unknown started session_expired connection_lost shutting_down caught_up disk_full",
        leader_reasons = "unknown broker_fenced broker_shutdown broker_returned preferred_election "
                         "unclean_election reassignment",
        isr_reasons = "unknown fell_behind caught_up broker_fenced broker_shutdown unclean_shutdown "
                      "unclean_election reassignment";

    switch (type) {
    case 0:
        return {"cluster_state_changed", Object{{"state", name(cluster_states)}, {"failure", text()}}};
    case 1:
        return {"broker_state_changed", Object{{"broker", i32()},
                                               {"state", name(node_states)},
                                               {"reason", name(state_reasons)},
                                               {"session_ms", i32()}}};
    case 2:
        return {"controller_elected", Object{{"controller", i32()}, {"epoch", i32()}}};
    case 3:
        return {"topic_created",
                Object{{"topic", text()}, {"partitions", i32()}, {"replication_factor", i32()}}};
    case 4:
        return {"topic_deleted", Object{{"topic", text()}}};
    case 5:
        return {"partitions_added", Object{{"topic", text()}, {"partitions", i32()}}};
    case 6:
        return {"topic_config_changed",
                Object{{"topic", text()}, {"key", text()}, {"value", optional_text()}}};
    case 7:
        return {"log_dir_failed", Object{{"node", i32()}, {"path", text()}, {"reason", text()}}};
    case 8:
        return {"leader_changed", Object{{"topic", text()},
                                         {"partition", i32()},
                                         {"from", i32()},
                                         {"to", i32()},
                                         {"epoch", i32()},
                                         {"reason", name(leader_reasons)}}};
    case 9:
        return {"isr_changed", Object{{"topic", text()},
                                      {"partition", i32()},
                                      {"before", ids()},
                                      {"after", ids()},
                                      {"reason", name(isr_reasons)},
                                      {"leader", i32()}}};
    case 10:
        return {"replica_truncated", Object{{"topic", text()},
                                            {"partition", i32()},
                                            {"broker", i32()},
                                            {"from", i64()},
                                            {"to", i64()},
                                            {"leader_epoch", i32()},
                                            {"planned", flag()}}};
    case 11:
        return {"records_lost", Object{{"topic", text()},
                                       {"partition", i32()},
                                       {"broker", i32()},
                                       {"from", i64()},
                                       {"records", i64()}}};
    case 12:
        return {"fault_started", Object{{"fault", fault()}}};
    case 13:
        return {"fault_lifted", Object{{"fault", fault()}}};
    default:
        throw std::out_of_range("unknown type of event");
    }
}

BinaryEventReader::Member BinaryEventReader::admin_event(std::int32_t type) {
    constexpr std::string_view
        findings =
            "broker_kept broker_gone broker_new broker_found broker_missing folder_missing range_taken",
        maintenance_steps = "started restarting back_in_sync finished stopped",
        generator_states = "starting running paused stopping stopped killed failed",
        recovery_steps = "detected replacing catching_up recovered failed";

    switch (type) {
    case 14:
        return {"reassignment_changed", Object{{"topic", text()},
                                               {"partition", i32()},
                                               {"step", name("started completed cancelled")},
                                               {"replicas", ids()}}};
    case 15:
        return {"broker_config_changed",
                Object{{"broker", optional_id()}, {"key", text()}, {"value", optional_text()}}};
    case 16:
        return {"maintenance_changed", Object{{"step", name(maintenance_steps)}, {"broker", optional_id()}}};
    case 17:
        return {"broker_added", Object{{"broker", i32()}, {"az", text()}}};
    case 18:
        return {"broker_removed", Object{{"broker", i32()}}};
    case 19:
        return {"startup_finding_reported", Object{{"finding", Object{{"kind", name(findings)},
                                                                      {"broker", i32()},
                                                                      {"az", text()},
                                                                      {"replicas", i64()}}}}};
    case 20:
        return {"load_generator_changed", Object{{"name", text()}, {"state", name(generator_states)}}};
    case 21:
        return {"group_rebalanced", Object{{"group", text()},
                                           {"coordinator", i32()},
                                           {"generation_before", i32()},
                                           {"generation", i32()},
                                           {"assignor", text()},
                                           {"pause_ms", i64()},
                                           {"members", list(&BinaryEventReader::participant)}}};
    case 22:
        return {"group_coordinator_loaded",
                Object{{"group", text()}, {"coordinator", i32()}, {"members", i32()}}};
    case 23:
        return {"access_refused", refusal()};
    case 24:
        return {"alarm_changed", Object{{"name", text()},
                                        {"state", name("insufficient_data ok alarm")},
                                        {"series", series()},
                                        {"value", optional(&BinaryEventReader::number<double>)},
                                        {"notify", flag()}}};
    case 25:
        return {"broker_recovery", Object{{"broker", i32()},
                                          {"step", name(recovery_steps)},
                                          {"new_volume", flag()},
                                          {"delay_ms", i64()},
                                          {"failure", text()}}};
    default:
        throw std::out_of_range("unknown type of event");
    }
}

} // namespace

std::string binary_history_to_lines(std::string_view bytes) {
    constexpr std::string_view damage = "damaged\n";
    if (!bytes.starts_with(binary_history_signature)) return std::string(damage);
    bytes.remove_prefix(binary_history_signature.size());

    struct Header {
        std::uint32_t size, crc;
    };
    std::string lines;
    for (Header header{}; bytes.size() >= sizeof header; bytes.remove_prefix(header.size)) {
        std::memcpy(&header, bytes.data(), sizeof header);
        bytes.remove_prefix(sizeof header);

        const std::string_view encoded = bytes.substr(0, header.size);
        if (encoded.size() < header.size || base::crc32c(base::as_bytes(encoded)) != header.crc)
            return lines.append(damage);

        try {
            lines += base::json_text(BinaryEventReader(encoded).event()) + '\n';
        } catch (const std::out_of_range&) {
            lines += damage;
        }
    }
    return lines;
}

} // namespace local
