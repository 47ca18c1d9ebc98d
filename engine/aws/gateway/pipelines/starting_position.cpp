#include "aws/gateway/pipelines/starting_position.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/call.h"
#include "aws/gateway/upstream/upstream.h"
#include "features/pipelines/topic_lookup.h"

#include <fmt/format.h>

namespace gateway {
namespace {

using FoundStartOffsets = base::Result<pipelines::StartOffsets>;

void read_start_offsets(AwsGateway& gateway, const pipelines::SourceConnection& connection,
                        const std::vector<std::string>& topics, std::optional<base::TimestampMs> time,
                        std::function<void(const FoundStartOffsets&)> then) {
    gateway.upstream().run_in_background([=](const std::stop_token& stop) -> Upstream::Continuation {
        pipelines::TopicLookup lookup(connection, "riparium-starting-position", topics);
        return std::bind_front(then, lookup.start_offsets(time, stop));
    });
}

} // namespace

JsonObject
with_start_offsets(Call& call, const base::Result<pipelines::SourceConnection>& connection,
                   StartingPositionQuery query,
                   std::function<JsonObject(Call&, const std::optional<pipelines::StartOffsets>&)> create) {
    if (query.time <= 0) return create(call, pipelines::StartOffsets());
    if (!connection) return create(call, std::nullopt);

    const auto resume = [self = call.shared_from_this(), create](const FoundStartOffsets& found) {
        self->gateway.run(
            self, [&](Call& again) { return create(again, found ? std::optional(*found) : std::nullopt); });
    };
    read_start_offsets(call.gateway, *connection, query.topics,
                       query.is_latest ? std::nullopt : std::optional(query.time), resume);

    call.is_deferred = true;
    return {};
}

std::optional<pipelines::SourceProblem>
LateStartLookup::poll(AwsGateway& gateway, const pipelines::SourceConnection& connection,
                      const StartingPositionQuery& query, std::optional<pipelines::StartOffsets>& stored) {
    if (query.time <= 0) stored.emplace();
    if (stored) return std::nullopt;

    const auto& result = attempt_->result;
    if (result && result->has_value()) {
        stored = **result;
        if (query.is_latest) {
            gateway.add_note(
                "StartingPosition",
                fmt::format("The latest offsets were not known when {} was created. A partition without a "
                            "committed offset starts at its first record with a later timestamp. To start "
                            "elsewhere, reset the offsets of its consumer group.",
                            query.pipeline_arn));
        }
        gateway.save_progress();
        return std::nullopt;
    }

    if (gateway.clock().now() >= attempt_->due) {
        attempt_->due = base::Instant::max();
        read_start_offsets(gateway, connection, query.topics, query.time,
                           [&gateway, attempt = attempt_](const FoundStartOffsets& found) {
                               attempt->due = gateway.clock().now() + std::chrono::seconds(1);
                               attempt->result.emplace(found);
                               gateway.schedule_reconcile();
                           });
    }

    if (!result) return std::nullopt;
    return pipelines::lookup_problem(result->error());
}

} // namespace gateway
