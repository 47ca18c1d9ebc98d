#include "api/commands/declarations.h"

#include <fmt/format.h>

namespace api {

base::Error Permissions::explain(const base::Error& error) const {
    const auto naming = [&](const char* operation, const char* resource) {
        if (!operation || !error.is_kafka_error) return error;
        return base::Error(error, fmt::format("{}{} This needs the permission {} on the {}.", error.detail,
                                              error.detail.ends_with('.') ? "" : ".", operation, resource));
    };

    switch (error.code) {
    case kafka::ErrorCode::topic_authorization_failed:
        return naming(topic, "topic");
    case kafka::ErrorCode::cluster_authorization_failed:
        return naming(cluster, "cluster");
    case kafka::ErrorCode::group_authorization_failed:
        return naming(group, "group");
    case kafka::ErrorCode::transactional_id_authorization_failed:
        return naming(transactional_id, "transactional ID");
    default:
        return error;
    }
}

} // namespace api
