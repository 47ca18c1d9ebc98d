#pragma once
// The registry of the topics in which Riparium's services keep their state. Only the service and the owner
// may change them, and they are never copied, replicated, cloned or dumped. Pure; any thread.
// Source: decision 0182.

#include <array>
#include <string_view>

namespace base {

inline constexpr std::string_view connect_prefix = "__riparium_connect";
inline constexpr const char* connect_config_topic = "__riparium_connect_configs";
inline constexpr std::string_view msk_connect_prefix = "__amazon_msk_connect_";
inline constexpr std::string_view sql_prefix = "_confluent-ksql-";
inline constexpr std::string_view schemas_topic = "_schemas";
inline constexpr std::string_view copy_checkpoint_topic = "__riparium_copy";
inline constexpr std::string_view apply_topic = "__riparium_apply";
inline constexpr std::string_view remote_log_metadata_topic = "__remote_log_metadata";

enum class TopicService { connect, sql, schema_registry, copy, apply, tiering };

struct ServiceTopic {
    std::string_view name;
    TopicService service;
    /// Whether `name` is a prefix. A prefix also reserves group IDs and transactional IDs.
    bool is_prefix = false;
    /// Whether reading is restricted too, because it holds passwords or the records of other topics.
    bool is_confidential = false;
};

inline constexpr std::array<ServiceTopic, 7> service_topics{{
    {.name = connect_prefix, .service = TopicService::connect, .is_prefix = true, .is_confidential = true},
    {.name = msk_connect_prefix,
     .service = TopicService::connect,
     .is_prefix = true,
     .is_confidential = true},
    {.name = sql_prefix, .service = TopicService::sql, .is_prefix = true, .is_confidential = true},
    {.name = schemas_topic, .service = TopicService::schema_registry},
    {.name = copy_checkpoint_topic, .service = TopicService::copy},
    {.name = apply_topic, .service = TopicService::apply},
    {.name = remote_log_metadata_topic, .service = TopicService::tiering},
}};

/// Returns null for any other topic.
constexpr const ServiceTopic* find_service_topic(std::string_view name) {
    if (!name.starts_with('_')) return nullptr;
    for (const ServiceTopic& entry : service_topics)
        if (entry.is_prefix ? name.starts_with(entry.name) : name == entry.name) return &entry;
    return nullptr;
}

constexpr bool is_service_topic(std::string_view name) {
    return find_service_topic(name) != nullptr;
}

constexpr bool is_topic_of(TopicService service, std::string_view name) {
    const ServiceTopic* entry = find_service_topic(name);
    return entry && entry->service == service;
}

/// Whether the topic only has a meaning in its own cluster: a service topic, or one of Amazon MSK's own.
constexpr bool is_never_copied(std::string_view name) {
    return is_service_topic(name) || name.starts_with("__amazon_msk_");
}

} // namespace base
