#include "session/local/history/stored_event.h"

#include "analysis/json_names.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum_from_string.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>
#include <boost/pfr/tuple_size.hpp>
#include <cmath>

namespace local::stored {

/// Carries the names of all members of `T`. The description of `T` itself lists only those that `ripariumctl`
/// prints. The names are part of the format, so a renamed member needs a migration.
template <class T>
struct All : T {};

BOOST_DESCRIBE_STRUCT(All<api::ClusterStateChanged>, (), (state, failure))
BOOST_DESCRIBE_STRUCT(All<api::BrokerStateChanged>, (), (broker, state, reason, session_ms))
BOOST_DESCRIBE_STRUCT(All<api::ControllerElected>, (), (controller, epoch))
BOOST_DESCRIBE_STRUCT(All<api::TopicCreated>, (), (topic, partitions, replication_factor))
BOOST_DESCRIBE_STRUCT(All<api::TopicDeleted>, (), (topic))
BOOST_DESCRIBE_STRUCT(All<api::PartitionsAdded>, (), (topic, partitions))
BOOST_DESCRIBE_STRUCT(All<api::TopicConfigChanged>, (), (topic, key, value))
BOOST_DESCRIBE_STRUCT(All<api::LogDirFailed>, (), (node, path, reason))
BOOST_DESCRIBE_STRUCT(All<api::LeaderChanged>, (), (topic, partition, from, to, epoch, reason))
BOOST_DESCRIBE_STRUCT(All<api::IsrChanged>, (), (topic, partition, before, after, reason, leader))
BOOST_DESCRIBE_STRUCT(All<api::ReplicaTruncated>, (),
                      (topic, partition, broker, from, to, leader_epoch, planned))
BOOST_DESCRIBE_STRUCT(All<api::RecordsLost>, (), (topic, partition, broker, from, records))
BOOST_DESCRIBE_STRUCT(All<api::FaultStarted>, (), (fault))
BOOST_DESCRIBE_STRUCT(All<api::FaultLifted>, (), (fault))
BOOST_DESCRIBE_STRUCT(All<api::ReassignmentChanged>, (), (topic, partition, step, replicas))
BOOST_DESCRIBE_STRUCT(All<api::BrokerConfigChanged>, (), (broker, key, value))
BOOST_DESCRIBE_STRUCT(All<api::MaintenanceChanged>, (), (step, broker))
BOOST_DESCRIBE_STRUCT(All<api::BrokerAdded>, (), (broker, az))
BOOST_DESCRIBE_STRUCT(All<api::BrokerRemoved>, (), (broker))
BOOST_DESCRIBE_STRUCT(All<api::StartupFindingReported>, (), (finding))
BOOST_DESCRIBE_STRUCT(All<api::LoadGeneratorChanged>, (), (name, state))
BOOST_DESCRIBE_STRUCT(All<api::GroupRebalanced>, (),
                      (group, coordinator, generation_before, generation, assignor, pause_ms, members,
                       handovers))
BOOST_DESCRIBE_STRUCT(All<api::GroupCoordinatorLoaded>, (), (group, coordinator, members))
BOOST_DESCRIBE_STRUCT(All<api::AccessRefused>, (),
                      (cause, broker, listener, host, client_id, principal, detail, api, operation, resource,
                       acl, times, process))
BOOST_DESCRIBE_STRUCT(All<api::AlarmChanged>, (), (name, state, series, value, notify))
BOOST_DESCRIBE_STRUCT(All<api::BrokerRecovery>, (), (broker, step, new_volume, delay_ms, failure))

BOOST_DESCRIBE_STRUCT(All<api::FaultRow>, (),
                      (key, kind, node, az, to_az, link, disk_delay_ms, since_ms, rule))
BOOST_DESCRIBE_STRUCT(All<api::FaultKey>, (), (id))
BOOST_DESCRIBE_STRUCT(All<api::NodeRef>, (), (kind, id))
BOOST_DESCRIBE_STRUCT(All<api::LinkState>, (), (cut, latency_ms, loss, bandwidth))
BOOST_DESCRIBE_STRUCT(All<api::FaultRule>, (),
                      (api, topic, client, broker, delay_ms, error, close, when, amount))
BOOST_DESCRIBE_STRUCT(All<api::Finding>, (), (kind, broker, az, replicas))
BOOST_DESCRIBE_STRUCT(All<api::RebalanceParticipant>, (),
                      (member, client_id, host, instance, cause, client_reason, timeout_ms, stays, before,
                       after))
BOOST_DESCRIBE_STRUCT(All<api::Handover>, (), (partitions, released_ms, assigned_ms, member))
BOOST_DESCRIBE_STRUCT(All<api::ResourcePattern>, (), (kind, name, pattern))
BOOST_DESCRIBE_STRUCT(All<api::Acl>, (), (resource, principal, host, operation, allow))
BOOST_DESCRIBE_STRUCT(All<api::Series>, (), (metric, broker, topic, group, partition, authentication))

namespace {

/// Readers subtract and add stored numbers. This bound is exact in a double, and above any time or offset.
constexpr std::int64_t max_magnitude = std::int64_t{1} << 53;

template <class T, class Visitor>
void for_each_member(T& value, Visitor visit) {
    using Struct = std::remove_const_t<T>;
    using Members = boost::describe::describe_members<All<Struct>, boost::describe::mod_public>;
    static_assert(boost::mp11::mp_size<Members>::value == boost::pfr::tuple_size_v<Struct>,
                  "Add the new member to the list above.");
    boost::mp11::mp_for_each<Members>([&](auto member) { visit(member.name, value.*member.pointer); });
}

template <class T>
base::Json write(const T& value) {
    if constexpr (std::is_same_v<T, kafka::ErrorCode>) { // Kafka defines the numbers, and adds new ones.
        return static_cast<std::int16_t>(value);
    } else if constexpr (std::is_enum_v<T>) {
        return api::json_name(value);
    } else if constexpr (std::is_floating_point_v<T>) {
        return std::isfinite(value) ? base::Json(value) : base::Json();
    } else if constexpr (std::is_integral_v<T> || std::is_same_v<T, std::string>) {
        return base::Json(value);
    } else if constexpr (requires { value.has_value(); }) {
        return value ? write(*value) : base::Json();
    } else if constexpr (requires { typename T::mapped_type; }) {
        base::JsonObject object;
        for (const auto& entry : value) object[entry.first] = write(entry.second);
        return object;
    } else if constexpr (requires { value.begin(); }) {
        base::JsonArray array;
        for (const auto& item : value) array.push_back(write(item));
        return array;
    } else {
        base::JsonObject object;
        for_each_member(value, [&](const char* name, const auto& member) { object[name] = write(member); });
        return object;
    }
}

/// Throws if `json` does not fit `value`.
template <class T>
void read(const base::Json& json, T& value) {
    if (json.is_null()) return;

    if constexpr (std::is_same_v<T, kafka::ErrorCode>) {
        value = static_cast<T>(json.to_number<std::int16_t>());
    } else if constexpr (std::is_enum_v<T>) {
        if (!boost::describe::enum_from_string(json.as_string().c_str(), value))
            throw std::out_of_range("unknown enumerator");
    } else if constexpr (std::is_same_v<T, bool>) {
        value = json.as_bool();
    } else if constexpr (std::is_arithmetic_v<T>) {
        if (std::is_integral_v<T> && std::abs(json.to_number<double>()) > max_magnitude)
            throw std::out_of_range("number too large");
        value = json.to_number<T>();
    } else if constexpr (std::is_same_v<T, std::string>) {
        value = std::string_view(json.as_string());
    } else if constexpr (requires { value.has_value(); }) {
        read(json, value.emplace());
    } else if constexpr (requires { typename T::mapped_type; }) {
        for (const auto& entry : json.as_object()) read(entry.value(), value[std::string(entry.key())]);
    } else if constexpr (requires { value.begin(); }) {
        for (const base::Json& item : json.as_array()) read(item, value.emplace_back());
    } else {
        for_each_member(value, [&](const char* name, auto& member) {
            if (const base::Json* found = json.as_object().if_contains(name)) read(*found, member);
        });
    }
}

} // namespace

} // namespace local::stored

namespace local {

base::JsonObject to_stored_event(const api::Event& event) {
    base::JsonObject object;
    object["time_ms"] = event.time_ms;
    object[api::event_names[event.body.index()]] =
        std::visit([](const auto& body) { return stored::write(body); }, event.body);
    return object;
}

std::optional<api::Event> from_stored_event(const base::JsonObject& stored) {
    constexpr std::size_t type_count = std::variant_size_v<api::EventBody>;
    const auto* const name =
        std::ranges::find_if(api::event_names, [&](const char* type) { return stored.contains(type); });
    const auto type = static_cast<std::size_t>(name - std::begin(api::event_names));
    if (type == type_count) return std::nullopt;

    api::Event event;
    try {
        stored::read(stored.at("time_ms"), event.time_ms);
        boost::mp11::mp_with_index<type_count>(type, [&](auto index) {
            stored::read(stored.at(*name), event.body.emplace<decltype(index)::value>());
        });
    } catch (const std::exception&) {
        return std::nullopt;
    }
    return event;
}

} // namespace local
