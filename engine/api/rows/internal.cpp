#include "api/rows/internal.h"

#include "base/topics/service_topics.h"

#include <algorithm>
#include <array>

namespace api {
namespace {

/// Whether `id` has the prefix and ends with a hyphen and a UUID.
bool is_generated_id(std::string_view id, std::string_view prefix) {
    constexpr std::string_view shape = "-xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    const auto has_shape = [](char found, char wanted) { return (found == '-') == (wanted == '-'); };
    return id.starts_with(prefix) && id.size() >= shape.size() &&
           std::ranges::equal(id.substr(id.size() - shape.size()), shape, has_shape);
}

} // namespace

bool is_internal_topic(std::string_view name) {
    return name.starts_with("__") || name.starts_with("_confluent") || name.starts_with("_redpanda") ||
           base::is_service_topic(name);
}

// A service starts the IDs of its groups and clients with the prefix of its topics.
bool is_internal_group(std::string_view id) {
    return is_internal_topic(id) || id == "schema-registry";
}

bool is_internal_client(std::string_view id) {
    constexpr std::array<std::string_view, 4> own{"riparium", "riparium-copy", "riparium-trial",
                                                  "riparium-starting-position"};
    return is_internal_group(id) || std::ranges::count(own, id) > 0 || is_generated_id(id, "lambda-") ||
           is_generated_id(id, "firehose-");
}

bool is_default_client_id(std::string_view id) {
    constexpr std::string_view names[] = {"",
                                          "rdkafka",
                                          "sarama",
                                          "kafkajs",
                                          "kgo",
                                          "kafka-go",
                                          "kcat",
                                          "rpk",
                                          "ruby-kafka",
                                          "karafka",
                                          "waterdrop",
                                          "brod",
                                          "console-producer",
                                          "console-consumer",
                                          "perf-producer-client",
                                          "perf-consumer-client"};
    // These end with a counter or a version.
    constexpr std::string_view prefixes[] = {"producer-", "consumer-", "adminclient-", "kafka-python-",
                                             "aiokafka-"};

    const auto is_numbered = [id](std::string_view prefix) {
        return id.starts_with(prefix) && id.back() >= '0' && id.back() <= '9';
    };
    return std::ranges::count(names, id) > 0 || std::ranges::any_of(prefixes, is_numbered);
}

bool is_browsing_client(std::string_view id) {
    return id == "riparium";
}

} // namespace api
