#pragma once
// Builds a response row by row, for APIs in which a small request can produce a large or costly response. The
// rows are added in time slices, and their total size is limited. Thread: the node's loop. Source: decision
// 0051.

#include "kafka/broker/background_work.h"
#include "kafka/node/request.h"

#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace broker {

class BrokerContext;

struct AddedRow {
    AddedRow(const wire::Struct& added) : row(&added) {} // implicit: most handlers just return the row
    /// Defers the row: `work` runs on the worker thread, and then the same row is requested again.
    explicit AddedRow(BackgroundWork::Task work) : retry_after(std::move(work)) {}

    const wire::Struct* row = nullptr;
    BackgroundWork::Task retry_after;
};

/// Adds row `index` to the response and returns it. The broker's state may change between two calls.
using AddRow = std::function<AddedRow(const node::Request& request, std::size_t index)>;

/// Calls `add_row` `rows` times and sends `response`. Closes the connection instead when the response would
/// take too much memory. Later requests of the connection wait, and the work ends if the connection closes.
/// If `on_complete` is set, it takes over the request after the last row, and must send the response.
void reply_in_slices(BrokerContext& broker, node::Request request,
                     std::shared_ptr<const wire::Message> response, std::size_t rows, AddRow add_row,
                     std::function<void(node::Request)> on_complete = {});

/// Returns the topic index and partition index of each partition in a request, in order.
template <class Topics, class Member>
std::vector<std::pair<std::size_t, std::size_t>> partition_positions(const Topics& topics,
                                                                     Member partitions) {
    std::vector<std::pair<std::size_t, std::size_t>> positions;
    for (std::size_t t = 0; t < topics.size(); ++t)
        for (std::size_t p = 0; p < (topics[t].*partitions).size(); ++p) positions.emplace_back(t, p);
    return positions;
}

} // namespace broker
