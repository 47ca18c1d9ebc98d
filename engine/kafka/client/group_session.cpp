#include "kafka/client/group_session.h"

#include <algorithm>
#include <utility>

namespace client {
namespace {

using kafka::ErrorCode;

constexpr std::int32_t session_timeout_ms = 45'000;   // Kafka's session.timeout.ms
constexpr std::int32_t rebalance_timeout_ms = 60'000; // Time to finish the current reads.
constexpr base::Duration join_call_timeout =
    std::chrono::minutes(6); // Exceeds the default max.poll.interval.ms.
constexpr base::Duration group_call_timeout = std::chrono::seconds(10);

ErrorCode code_of(std::int16_t code) {
    return static_cast<ErrorCode>(code);
}

/// Whether to look up the coordinator again and retry.
bool is_coordinator_error(ErrorCode code) {
    return code == ErrorCode::not_coordinator || code == ErrorCode::coordinator_not_available ||
           code == ErrorCode::coordinator_load_in_progress;
}

/// Whether the member must rejoin.
bool requires_rejoin(ErrorCode code) {
    return code == ErrorCode::rebalance_in_progress || code == ErrorCode::illegal_generation ||
           code == ErrorCode::unknown_member_id;
}

} // namespace

GroupSession::GroupSession(StatePtr state, std::string group, std::vector<std::string> topics)
    : state_(std::move(state)), group_(std::move(group)), topics_(std::move(topics)) {}

GroupIdentity GroupSession::identity() const {
    GroupIdentity identity;
    identity.member = member_;
    identity.generation = generation_;
    return identity;
}

void GroupSession::interrupt() {
    interrupted_ = true;
    if (connection_) connection_->close();
}

template <class Response, class Request>
Awaitable<base::Result<Response>> GroupSession::send_request_once(Request request, base::Duration timeout) {
    const auto self = shared_from_this();
    if (!connection_ || !connection_->open()) {
        const auto found = co_await coordinator_of(state_, group_coordinator, group_);
        if (!found) co_return found.error();

        const net::Endpoint endpoint = (*found)->remote();
        const auto own = co_await state_->dedicated_connection(endpoint);
        if (!own) co_return own.error();
        connection_ = *own;
    }

    if (interrupted_) co_return base::Error(ErrorCode::operation_not_attempted);
    const auto connection = connection_;

    Response response;
    const auto done = co_await connection->call(request, response, timeout);
    if (!done) co_return done.error();

    if (is_coordinator_error(code_of(response.error_code))) {
        connection->close();
        co_return broker_error(response.error_code);
    }
    co_return std::move(response);
}

template <class Response, class Request>
Awaitable<base::Result<Response>> GroupSession::send_request(Request request, base::Duration timeout) {
    const auto self = shared_from_this();
    std::optional<Retry> retry; // Starts at the first failure, because a response can take minutes.
    for (;;) {
        auto answer = co_await send_request_once<Response>(request, timeout);
        if (answer) co_return answer;

        if (!retry) retry.emplace(state_->retry());
        if (interrupted_ || state_->closed || !retry->allows(answer.error())) co_return answer.error();
        co_await retry->pause();
        if (interrupted_) co_return answer.error();
    }
}

wire::JoinGroupRequest GroupSession::join_request() const {
    wire::JoinGroupRequest request;
    request.group_id = group_;
    request.session_timeout_ms = session_timeout_ms;
    request.rebalance_timeout_ms = rebalance_timeout_ms;
    request.member_id = member_;
    request.protocol_type = consumer_protocol;

    auto& protocol = request.protocols.emplace_back();
    protocol.name = range_assignor;
    protocol.metadata = encode_subscription(topics_);
    return request;
}

Awaitable<base::Result<TopicPartitions>> GroupSession::join() {
    const auto self = shared_from_this();
    constexpr int attempts_without_pause = 5;
    Retry backoff = state_->retry();

    for (int attempt = 0;; attempt = std::min(attempt + 1, attempts_without_pause)) {
        if (attempt == attempts_without_pause) co_await backoff.pause();
        auto joined = co_await send_request<wire::JoinGroupResponse>(join_request(), join_call_timeout);
        if (!joined) co_return joined.error();

        const ErrorCode code = code_of(joined->error_code);
        if (code == ErrorCode::member_id_required) member_ = joined->member_id;
        if (code == ErrorCode::unknown_member_id) member_.clear();
        if (code == ErrorCode::member_id_required || requires_rejoin(code)) continue;
        if (code != ErrorCode::none) co_return broker_error(joined->error_code);

        member_ = joined->member_id;
        generation_ = joined->generation_id;
        auto part = co_await sync(std::move(*joined));
        if (part || !requires_rejoin(part.error().code)) co_return part;
    }
}

Awaitable<base::Result<TopicPartitions>> GroupSession::sync(wire::JoinGroupResponse joined) {
    const auto self = shared_from_this();

    wire::SyncGroupRequest request;
    request.group_id = group_;
    request.generation_id = generation_;
    request.member_id = member_;
    request.protocol_type = joined.protocol_type;
    request.protocol_name = joined.protocol_name;

    if (joined.leader == member_) {
        const std::optional<std::vector<std::string>> all;
        const auto known = co_await state_->refresh_metadata(all);
        if (!known) co_return known.error();

        std::map<std::string, std::int32_t> counts;
        for (const Topic& topic : known->topics)
            counts[topic.name] = static_cast<std::int32_t>(topic.partitions.size());
        request.assignments = assign_ranges(joined.members, counts);
    }

    const auto given = co_await send_request<wire::SyncGroupResponse>(std::move(request), join_call_timeout);
    if (!given) co_return given.error();
    if (given->error_code != 0) co_return broker_error(given->error_code);
    co_return decode_assignment(given->assignment);
}

Awaitable<base::Result<>> GroupSession::heartbeat() {
    const auto self = shared_from_this();

    wire::HeartbeatRequest request;
    request.group_id = group_;
    request.generation_id = generation_;
    request.member_id = member_;

    const auto response =
        co_await send_request<wire::HeartbeatResponse>(std::move(request), group_call_timeout);
    if (!response) co_return response.error();
    if (response->error_code != 0) co_return broker_error(response->error_code);
    co_return base::Result<>();
}

Awaitable<void> GroupSession::leave() {
    const auto self = shared_from_this();
    if (member_.empty()) co_return;

    interrupted_ = false;
    wire::LeaveGroupRequest request;
    request.group_id = group_;
    request.member_id = member_; // before version 3

    auto& member = request.members.emplace_back();
    member.member_id = std::exchange(member_, {});
    member.reason = "the consumer is being closed";

    (void)co_await send_request_once<wire::LeaveGroupResponse>(std::move(request), group_call_timeout);
}

} // namespace client
