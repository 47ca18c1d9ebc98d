#include "kafka/security/login.h"

#include "kafka/wire/messages/api_versions.h"
#include "kafka/wire/messages/sasl.h"

#include <algorithm>
#include <fmt/format.h>

namespace security {
namespace {

/// The minimum interval between re-authentications.
constexpr auto min_reauth_interval = std::chrono::seconds(1);

} // namespace

SaslAuthenticator::Turn SaslAuthenticator::classify_request(std::int16_t api_key, base::Instant now) const {
    const bool handshake = api_key == wire::SaslHandshakeRequest::api.key;
    switch (state_) {
    case State::start:
        if (handshake) return Turn::begin;
        return api_key == wire::ApiVersionsRequest::api.key ? Turn::serve : Turn::refuse;
    case State::login:
        return api_key == wire::SaslAuthenticateRequest::api.key ? Turn::step : Turn::refuse;
    case State::open:
        if (handshake && (!reauthenticated_at_ || now - *reauthenticated_at_ >= min_reauth_interval))
            return Turn::begin;
        return session_expires_at_ && now > *session_expires_at_ ? Turn::refuse : Turn::serve;
    case State::failed:
        break;
    }
    return Turn::refuse;
}

kafka::ErrorCode SaslAuthenticator::begin(const std::string& mechanism, std::int16_t version,
                                          std::string nonce, base::Instant now) {
    state_ = State::failed;
    if (server_factory_)
        server_ = server_factory_(mechanism);
    else if (std::ranges::count(rules_.mechanisms, mechanism) > 0)
        server_ = sasl_server(mechanism, accounts_, rules_.tokens, std::move(nonce));
    else
        server_.reset();
    if (!server_) return kafka::ErrorCode::unsupported_sasl_mechanism;

    state_ = State::login;
    raw_tokens_ = version == 0;

    if (login_) reauthenticated_at_ = now;
    if (login_ && mechanism != mechanism_) previous_mechanism_ = mechanism_;
    mechanism_ = mechanism;
    return kafka::ErrorCode::none;
}

SaslAuthenticator::Step SaslAuthenticator::step(base::Bytes message, const Moment& moment) {
    if (state_ != State::login) return fail({});
    if (previous_mechanism_) {
        return fail({LoginProblem::identity_changed, login_->principal.name,
                     fmt::format("SASL mechanism '{}' requested by client is not supported for "
                                 "re-authentication of mechanism '{}'",
                                 mechanism_, *previous_mechanism_)});
    }

    SaslResponse response = server_->respond(message, moment.wall_ms);
    if (response.refusal) return fail(std::move(*response.refusal));

    Step step;
    step.reply = std::move(response.reply);
    if (!response.login) return step;

    const base::Principal& is = response.login->principal;
    if (login_ && login_->principal != is) {
        const base::Principal& was = login_->principal;
        return fail({LoginProblem::identity_changed, is.name,
                     fmt::format("Cannot change principals during re-authentication from {}.{}: {}.{}",
                                 was.type, was.name, is.type, is.name)});
    }

    server_.reset();
    step.session_ms = begin_session(*response.login, moment);
    step.done = true;
    login_ = std::move(response.login);
    state_ = State::open;
    return step;
}

/// The default message does not reveal whether the user exists.
SaslAuthenticator::Step SaslAuthenticator::fail(Refusal refusal) {
    state_ = State::failed;
    server_.reset();
    if (refusal.client_message.empty()) {
        refusal.client_message =
            fmt::format("Authentication failed during {} due to invalid credentials with SASL mechanism {}",
                        login_ ? "re-authentication" : "authentication", mechanism_);
    }

    Step step;
    step.refusal = std::move(refusal);
    return step;
}

std::int64_t SaslAuthenticator::begin_session(const Login& login, const Moment& moment) {
    std::optional<std::int64_t> ms;
    if (login.until) ms = std::max<std::int64_t>(0, *login.until - moment.wall_ms);
    if (rules_.max_session > base::Duration::zero()) {
        const auto longest = std::chrono::floor<std::chrono::milliseconds>(rules_.max_session).count();
        ms = std::min<std::int64_t>(ms.value_or(longest), longest);
    }

    session_expires_at_.reset();
    constexpr std::int64_t century_in_ms = 3'155'760'000'000; // In ms. The cap avoids nanosecond overflow.
    if (ms) session_expires_at_ = moment.now + std::chrono::milliseconds(std::min(*ms, century_in_ms));
    return ms.value_or(0);
}

} // namespace security
