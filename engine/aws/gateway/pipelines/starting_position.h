// Turns the starting position of a mapping or a Firehose stream into offsets, which are then stored with it.
// Thread: gateway; the brokers are asked in the background. Private to engine/aws/gateway. Source: decision
// 0148.
#pragma once

#include "base/json/fields.h"
#include "features/pipelines/kafka_source.h"

namespace gateway {

class AwsGateway;
class Call;

struct StartingPositionQuery {
    std::string pipeline_arn;
    std::vector<std::string> topics;
    base::TimestampMs time = 0; ///< At most 0 for the beginning. With `is_latest`, the time of creation.
    bool is_latest = false;
};

/// Defers the call that creates a pipeline until the offsets have been read, so that every record that is
/// produced after the response is delivered. `create` gets nullopt if they cannot be read now.
base::JsonObject with_start_offsets(
    Call& call, const base::Result<pipelines::SourceConnection>& connection, StartingPositionQuery query,
    std::function<base::JsonObject(Call&, const std::optional<pipelines::StartOffsets>&)> create);

/// Finds the offsets of a pipeline that was stored without them. LATEST can then only be estimated from
/// timestamps, which a note in the account's journal says.
class LateStartLookup {
public:
    /// Does not block. Call it repeatedly until it has set and saved `stored`, a member of the account store.
    /// Returns why the last attempt failed, if it did.
    std::optional<pipelines::SourceProblem> poll(AwsGateway& gateway,
                                                 const pipelines::SourceConnection& connection,
                                                 const StartingPositionQuery& query,
                                                 std::optional<pipelines::StartOffsets>& stored);

private:
    struct Attempt {
        base::Instant due{};
        std::optional<base::Result<pipelines::StartOffsets>> result;
    };
    std::shared_ptr<Attempt> attempt_ = std::make_shared<Attempt>();
};

} // namespace gateway
