// The filter criteria of an event source mapping. Pure; any thread. Source: the Lambda Developer Guide,
// "Using event filtering with Kafka event sources", and EventBridge's "Comparison operators for use in event
// patterns".
#pragma once

#include "base/json/members.h"
#include "features/pipelines/kafka_source.h"

namespace pipelines {

class EventFilter {
public:
    /// An error says what is wrong with the first invalid pattern.
    static base::Result<EventFilter> parse(const std::vector<std::string>& patterns);

    /// Whether any pattern matches, or there is none. As on AWS, a condition on `value` is skipped if the
    /// value is not UTF-8, or if only one of the two is a JSON object.
    bool matches(const SourceRecord& record) const;

private:
    std::vector<base::JsonObject> patterns_;
};

} // namespace pipelines
