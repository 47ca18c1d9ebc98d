#include "kafka/client/admin/users.h"

#include "io/net/tls/secure_random.h"
#include "kafka/client/admin_call.h"
#include "kafka/wire/messages/sasl.h"

#include <algorithm>
#include <fmt/format.h>

namespace client {

using kafka::ErrorCode;

namespace {

constexpr std::size_t salt_size = 24;

base::Error alter_user_error(const wire::AlterUserScramCredentialsResponse& response, bool is_retry) {
    base::Error error = first_error(response.results, "the user");
    if (is_retry && error.code == ErrorCode::resource_not_found)
        return no_error(); // An earlier attempt removed it.
    return error;
}

/// Waits until the credential has propagated to `broker`.
Awaitable<base::Result<>> broker_has_credential(std::shared_ptr<ClusterClient::State> state,
                                                std::int32_t broker, std::string user,
                                                security::ScramMechanism mechanism, std::int32_t iterations) {
    wire::DescribeUserScramCredentialsRequest request;
    request.users.emplace().emplace_back().name = user;

    const auto error_of = [&](const wire::DescribeUserScramCredentialsResponse& response, bool) {
        for (const auto& result : response.results) {
            for (const auto& info : result.credential_infos) {
                if (info.mechanism == static_cast<std::int8_t>(mechanism) && info.iterations == iterations)
                    return no_error();
            }
        }
        return base::Error(ErrorCode::request_timed_out,
                           fmt::format("broker {} has not received the credentials of {} yet", broker, user));
    };

    const auto done = co_await call_with_retries<wire::DescribeUserScramCredentialsResponse>(
        state, request, error_of, base::Duration(), broker);
    if (!done) co_return done.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> delete_credential(std::shared_ptr<ClusterClient::State> state, std::string user,
                                            security::ScramMechanism mechanism) {
    wire::AlterUserScramCredentialsRequest request;
    auto& deletion = request.deletions.emplace_back();
    deletion.name = user;
    deletion.mechanism = static_cast<std::int8_t>(mechanism);

    const auto done = co_await call_with_retries<wire::AlterUserScramCredentialsResponse>(
        state, request, alter_user_error, base::Duration());
    if (!done) co_return done.error();
    co_return base::Result<>();
}

} // namespace

Awaitable<base::Result<std::vector<User>>> describe_users(const ClusterClient& cluster,
                                                          std::optional<std::int32_t> broker) {
    const auto state = cluster.state();

    wire::DescribeUserScramCredentialsRequest request;
    // An empty list means all users, as null does. Kafka 4.3 never answers null from an unauthorized
    // principal.
    request.users.emplace();

    const auto error_of = [](const wire::DescribeUserScramCredentialsResponse& response, bool) {
        return response.error_code == 0 ? no_error()
                                        : broker_error(response.error_code, response.error_message);
    };
    const auto done = co_await call_with_retries<wire::DescribeUserScramCredentialsResponse>(
        state, request, error_of, base::Duration(), broker);
    if (!done) co_return done.error();

    std::vector<User> users;
    for (const auto& result : done->results) {
        User& user = users.emplace_back();
        user.name = result.user;
        for (const auto& info : result.credential_infos) {
            if (const auto mechanism = security::scram_mechanism(info.mechanism))
                user.iterations[*mechanism] = info.iterations;
        }
    }

    std::ranges::sort(users, {}, &User::name);
    co_return users;
}

Awaitable<base::Result<>> set_password(const ClusterClient& cluster, std::string user, std::string password,
                                       security::ScramMechanism mechanism, std::int32_t iterations) {
    const auto state = cluster.state();
    if (user == "*" || user == "ANONYMOUS" || user.starts_with(' ') || user.ends_with(' ')) {
        co_return base::Error(ErrorCode::unacceptable_credential,
                              "Choose another name: * and ANONYMOUS are reserved in ACLs, and clients strip "
                              "leading and trailing spaces");
    }

    wire::AlterUserScramCredentialsRequest request;
    auto& wanted = request.upsertions.emplace_back();
    wanted.name = user;
    wanted.mechanism = static_cast<std::int8_t>(mechanism);
    wanted.iterations = iterations;
    wanted.salt = net::secure_random(salt_size);
    wanted.salted_password = security::salted_password(mechanism, password, wanted.salt, iterations);

    const auto done = co_await call_with_retries<wire::AlterUserScramCredentialsResponse>(
        state, request, alter_user_error, base::Duration());
    if (!done) co_return done.error();

    const std::vector<std::string> no_topics;
    const auto refreshed = co_await state->metadata(no_topics);
    if (!refreshed) co_return refreshed.error();

    for (const Node& node : refreshed->nodes) {
        const auto known = co_await broker_has_credential(state, node.id, user, mechanism, iterations);
        if (!known) co_return known.error();
    }
    co_return base::Result<>();
}

Awaitable<base::Result<>> remove_password(const ClusterClient& cluster, std::string user,
                                          security::ScramMechanism mechanism) {
    return delete_credential(cluster.state(), std::move(user), mechanism);
}

Awaitable<base::Result<>> remove_user(const ClusterClient& cluster, std::string user) {
    const auto state = cluster.state();
    const auto users = co_await describe_users(cluster);
    if (!users) co_return users.error();

    const auto found = std::ranges::find(*users, user, &User::name);
    if (found == users->end())
        co_return base::Error(ErrorCode::resource_not_found, fmt::format("there is no user {}", user));

    // Kafka accepts only one change per user in a request.
    for (const auto& [mechanism, iterations] : found->iterations) {
        const auto done = co_await delete_credential(state, user, mechanism);
        if (!done) co_return done.error();
    }

    co_return base::Result<>();
}

std::string generated_password() {
    constexpr std::string_view alphabet = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
    constexpr std::size_t length = 24;
    std::string password;
    while (password.size() < length) {
        for (const base::Byte b : net::secure_random(length)) {
            if (b / alphabet.size() < 256 / alphabet.size() && password.size() < length)
                password += alphabet[b % alphabet.size()];
        }
    }
    return password;
}

} // namespace client
