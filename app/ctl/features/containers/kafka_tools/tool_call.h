#pragma once
// One run of one of Kafka's tools: its options, its connection and its output. Every error is a ToolError.

#include "api/contexts/context.h"
#include "app/ctl/features/containers/kafka_tools/tool_options.h"
#include "app/ctl/output.h"
#include "kafka/client/admin/offsets.h"
#include "kafka/client/waiting_client.h"
#include "kafka/groups/topic_pattern.h"

#include <fmt/format.h>
#include <iostream>

namespace ctl::kafka_tools {

using PartitionOffsets = std::map<client::ClusterClient::TopicPartition, std::int64_t>;

class ToolCall : public ToolOptions {
public:
    static constexpr std::chrono::milliseconds poll_interval{100};

    ToolCall(const Tool& tool, const std::vector<std::string>& words);

    /// Returns a property of --command-config or --command-property.
    std::string client_property(const std::string& key, std::string fallback = {}) const;
    /// Refuses each of the space-separated client properties, because it would change the result.
    void refuse_client_properties(std::string_view keys) const;

    /// The first call waits up to `timeout` until the cluster has `min_brokers`.
    client::WaitingClient& connection();
    client::ClusterClient& cluster() { return *connection(); }
    template <class T>
    T wait(client::Awaitable<base::Result<T>> operation) {
        return value_or_throw(connection().wait(std::move(operation)));
    }

    /// Returns the metadata without topics.
    client::Metadata brokers() { return wait(cluster().metadata(std::vector<std::string>())); }
    /// Returns all topics, sorted by name.
    std::vector<client::Topic> topics();
    /// Makes one attempt. Returns nullopt if the topic is not available yet.
    std::optional<client::Topic> try_topic(const std::string& name, bool may_create);

    enum class Unavailable { fail, skip };
    /// Omits the partitions that have no record at or after the timestamp.
    PartitionOffsets offsets(client::PartitionSet partitions, std::int64_t timestamp,
                             Unavailable unavailable = Unavailable::fail);

    std::chrono::milliseconds timeout = std::chrono::minutes(1); ///< default.api.timeout.ms
    std::int64_t min_brokers = 1;
    std::string client_id = "adminclient-1"; ///< Unless client.id is set.
    int exit_code = 0;

private:
    void await_brokers(base::Instant deadline);

    api::Context context_;
    std::unique_ptr<client::WaitingClient> connection_;
};

/// Parses a regular expression in which commas separate alternatives. Source: Kafka's TopicFilter.
groups::TopicPattern parse_topic_filter(std::string text);

template <class... Args>
void print_line(fmt::format_string<Args...> format, Args&&... args) {
    std::cout << printable_lines(fmt::format(format, std::forward<Args>(args)...)) << '\n';
}
template <class... Args>
void print_notice(fmt::format_string<Args...> format, Args&&... args) {
    std::cerr << printable_lines(fmt::format(format, std::forward<Args>(args)...)) << '\n';
}

using ToolRows = std::vector<std::vector<std::string>>;
/// Prints left-aligned columns. The first ones are at least `widths` wide.
void print_columns(const ToolRows& rows, std::vector<std::size_t> widths, char separator = ' ');

} // namespace ctl::kafka_tools
