#include "kafka/broker/handlers/sliced_reply.h"

#include "kafka/broker/background_work.h"
#include "kafka/broker/broker_context.h"
#include "kafka/wire/api_table.h"
#include "kafka/wire/limits.h"

#include <fmt/format.h>

namespace broker {
namespace {

/// This is enough for the configurations of 10,000 topics.
constexpr std::size_t max_response_memory = std::size_t{128} << 20U;
/// Strings and bytes exist in the response, in its encoding, and in the encoder's previous buffer.
constexpr std::size_t payload_copies = 3;

struct SlicedReply {
    node::Request request;
    std::size_t memory = 0;
};

} // namespace

void reply_in_slices(BrokerContext& broker, node::Request request,
                     std::shared_ptr<const wire::Message> response, std::size_t rows, AddRow add_row,
                     std::function<void(node::Request)> on_complete) {
    const auto reply = std::make_shared<SlicedReply>(SlicedReply{std::move(request)});

    auto step = [reply, add_row = std::move(add_row)](std::size_t index) -> BackgroundWork::Next {
        if (!reply->request.connection().open()) return {.stop = true};
        AddedRow added = add_row(reply->request, index);
        if (!added.row) return {.retry_after = std::move(added.retry_after)};

        const wire::MemorySize size = wire::memory_size(*added.row);
        reply->memory += size.elements + payload_copies * size.payload;
        // The first row is always allowed, because the client cannot request less than one.
        if (reply->memory <= max_response_memory || index == 0) return {};

        reply->request.close_connection(
            fmt::format("the {} response would take more than {} MiB (split the request into smaller ones)",
                        wire::api_name(reply->request.key()), max_response_memory >> 20U));
        return {.stop = true};
    };

    broker.background().for_each(
        rows, std::move(step), [reply, response = std::move(response), on_complete = std::move(on_complete)] {
            if (on_complete) return on_complete(std::move(reply->request));
            reply->request.reply(*response);
        });
}

} // namespace broker
