// STS: temporary credentials. Their tokens are signed, so nothing is stored.
#include "aws/types/sts.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "base/text.h"

#include <fmt/format.h>

namespace gateway {
namespace {

aws::sts::Credentials session_for(const Call& call, const std::string& arn,
                                  aws::Member<std::int64_t> seconds) {
    const iam::Credentials it = call.gateway.identity_store().issue_session_credentials(
        arn, "ASIA" + random_id(16), call.now + seconds.value_or(3600) * 1000, call.now);
    return {.access_key_id = it.access_key,
            .secret_access_key = it.secret,
            .session_token = it.token,
            .expiration = it.until};
}

aws::sts::AssumeRole::Response assume_role(Call& call, const aws::sts::AssumeRole& in) {
    const std::string role = in.role_arn, name = role.substr(role.rfind('/') + 1),
                      session = in.role_session_name;
    check_iam_name(session);
    const IamIdentity* known = find_in(call.store().iam.roles, name);
    const JsonObject tags = call.tags_of(role);

    if (!known || !(call.by_owner || call.gateway.identity_store().may_assume(
                                         {call.caller, "sts:AssumeRole", role, call.from, call.now,
                                          call.region, *in.external_id, &tags}))) {
        throw ApiError{403,
                       "AccessDenied",
                       fmt::format("User: {} is not authorized to perform: sts:AssumeRole on resource: {}",
                                   call.caller, role),
                       {}};
    }
    if (!call.by_owner && *in.duration_seconds > known->max_session_seconds.value_or(3600)) {
        throw_api_error("ValidationError",
                        "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    }
    if (in.policy.is_set() || in.policy_arns.is_set()) {
        throw_api_error("ValidationError", "Riparium does not support session policies. Omit them, and "
                                           "restrict the role's policies instead.");
    }

    const std::string arn = fmt::format("arn:aws:sts::{}:assumed-role/{}/{}", iam::account_id, name, session);
    return {session_for(call, arn, in.duration_seconds),
            aws::sts::AssumedRoleUser{.assumed_role_id = known->id + ':' + session, .arn = arn}};
}

aws::sts::GetSessionToken::Response session_token(Call& call, const aws::sts::GetSessionToken& in) {
    if (call.has_session_token)
        throw ApiError{403, "AccessDenied", "Cannot call GetSessionToken with session credentials", {}};
    // The owner can get a session for any user.
    const std::string arn =
        call.by_owner && in.user_name.is_set() ? iam::user_arn(*in.user_name) : call.caller;
    return {.credentials = session_for(call, arn, in.duration_seconds)};
}

aws::sts::GetCallerIdentity::Response caller_identity(Call& call, const aws::sts::GetCallerIdentity&) {
    // ...:root, ...:user/NAME or ...:assumed-role/NAME/SESSION
    const std::vector<std::string> parts = base::split(call.caller, '/');
    const IamStore& store = call.store().iam;
    const IamIdentity* known =
        parts.size() < 2 ? nullptr : find_in(parts.size() > 2 ? store.roles : store.users, parts[1]);
    const std::string id = known ? known->id : std::string(iam::account_id);

    return {.user_id = parts.size() > 2 ? id + ':' + parts[2] : id,
            .account = iam::account_id,
            .arn = parts.size() == 2 ? store.arn_of("user", parts[1]) : call.caller};
}

} // namespace

Service sts_service() {
    using enum Effect;
    // AssumeRole checks the role's trust policy instead of a permission.
    return {"sts",
            "ValidationError",
            {{reads, needs_no_permission(), caller_identity},
             {reads, needs_no_permission(), assume_role},
             {reads, needs_no_permission(), session_token}}};
}

} // namespace gateway
