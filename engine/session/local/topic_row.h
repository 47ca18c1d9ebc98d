#pragma once
// Converts the controller's report of a topic to its row. Pure function; any thread.

#include "kafka/node/observer.h"

namespace local {

/// Leaves the sizes and rates, which the brokers report, unchanged.
void update_topic_row(const node::TopicReport& report, api::TopicRow& row);

} // namespace local
