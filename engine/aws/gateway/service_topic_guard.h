#pragma once
// The gateway reaches the brokers as the owner, so it must keep its own callers from the service topics.
// Thread: gateway. Source: decision 0182.

#include "aws/gateway/call.h"
#include "base/topics/service_topics.h"

namespace gateway {

/// Throws an ApiError of `error_type` with status 400 if `topic` is a service topic.
inline void reject_service_topic(const std::string& topic, const char* error_type) {
    if (base::is_service_topic(topic)) {
        throw ApiError{400,
                       error_type,
                       "The topic " + topic +
                           " is reserved for one of Riparium's services. Choose another topic.",
                       {}};
    }
}

} // namespace gateway
