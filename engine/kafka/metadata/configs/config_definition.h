#pragma once
// The definition of a config key: type, default, validation rule, documentation and update mode. Parsing,
// validation, DescribeConfigs and the GUI's config form are all driven by these definitions. Defaults are
// those of Apache Kafka 4.3.1, or Amazon MSK's where they differ. Any thread.

#include "base/result.h"

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace metadata {

/// The config_type values of DescribeConfigs.
enum class ConfigType : std::int8_t {
    unknown = 0,
    boolean = 1,
    string = 2,
    int32 = 3,
    int16 = 4,
    int64 = 5,
    float64 = 6,
    list = 7,
    class_name = 8,
    password = 9,
};

/// The dynamic update mode of a broker key (KIP-226).
enum class DynamicScope : std::uint8_t {
    read_only,    ///< Needs a restart.
    per_listener, ///< Per broker, and only with a listener prefix (listener.name.x.).
    per_broker,   ///< Can be updated per broker.
    cluster_wide, ///< Can be updated per broker or as a cluster-wide default.
};

/// Constraints on a value in addition to its type.
struct ConfigRule {
    enum class Kind : std::uint8_t {
        any,
        range,              ///< From minimum to maximum, inclusive.
        range_or_default,   ///< In the range, or the key's default (such as gzip level -1).
        one_of,             ///< One of `words`. For a list, this applies to each element.
        one_of_any_case,    ///< Like one_of, but case-insensitive.
        not_zero,           ///< A negative value means unlimited.
        throttled_replicas, ///< `*` or partition:broker pairs
        host_counts,        ///< host:count pairs
        offset_reset,       ///< latest, earliest, or by_duration: and a duration
    };
    Kind kind = Kind::any;
    double minimum = 0;
    double maximum = std::numeric_limits<double>::infinity();
    std::span<const std::string_view> words{};
    bool may_be_empty = true; ///< For strings and lists.
};

/// A broker key that supplies a topic key's default. `scale` converts the unit (hours to milliseconds).
struct BrokerSynonym {
    std::string_view name;
    std::int64_t scale = 1;
};

struct ConfigDefinition {
    std::string_view name;
    ConfigType type = ConfigType::string;
    std::optional<std::string_view> default_value{}; ///< nullopt means a null default.
    ConfigRule rule{};
    std::string_view documentation;               ///< A short description.
    DynamicScope scope = DynamicScope::read_only; ///< Broker keys only. Topic keys are always dynamic.
    std::span<const BrokerSynonym> synonyms{};    ///< Topic keys only. Highest precedence first.
    bool only_when_set = false;  ///< Omitted from DescribeConfigs unless it is set, as in Kafka.
    bool layout_derived = false; ///< Derived from the cluster's layout. Users cannot set it.
    bool sensitive() const { return type == ConfigType::password || type == ConfigType::unknown; }
};

/// All topic keys, sorted by name.
std::span<const ConfigDefinition> topic_config_definitions();
/// All broker keys of Apache Kafka, its authorizer and Amazon MSK, sorted by name.
std::span<const ConfigDefinition> broker_config_definitions();

/// Returns null if the key does not exist.
const ConfigDefinition* find_topic_config(std::string_view name);
const ConfigDefinition* find_broker_config(std::string_view name);
/// Returns the KEY of `listener.name.NAME.KEY`, or nullopt if the name has no listener prefix.
std::optional<std::string_view> strip_listener_prefix(std::string_view name);
/// Looks up a broker key that may have a listener prefix.
const ConfigDefinition* find_listener_config(std::string_view name);

/// Validates `value`. Error: INVALID_CONFIG with Kafka's message, such as "Invalid value x for configuration
/// retention.ms: Not a number of type LONG".
base::Result<> validate_value(const ConfigDefinition& definition, std::string_view value);

/// These parsers return nullopt if the text is not of the type.
std::optional<bool> parse_boolean(std::string_view text);
std::optional<std::int64_t> parse_integer(std::string_view text);
std::optional<double> parse_double(std::string_view text);

/// Parses an ISO 8601 duration such as "P1DT2H3M4.5S" into milliseconds. Negative durations are rejected.
std::optional<std::int64_t> parse_duration(std::string_view text);
/// Where a group starts to read a partition for which it has no offset.
struct OffsetReset {
    enum class From : std::uint8_t { latest, earliest, duration };
    From from = From::latest;
    std::int64_t before_now_ms = 0; ///< Used with From::duration.
};
std::optional<OffsetReset> parse_offset_reset(std::string_view text);

/// Like Java's String.trim(): strips spaces and control characters.
std::string_view parse_string(std::string_view text);
/// Splits a LIST value at commas and trims the elements. Empty and duplicate elements are dropped.
std::vector<std::string_view> parse_list(std::string_view text);

} // namespace metadata
