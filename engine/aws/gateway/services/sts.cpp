// STS: temporary credentials. Their tokens are signed, so nothing is stored.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "base/text.h"

#include <fmt/format.h>

namespace gateway {
namespace {

JsonObject session_for(const Call& call, const std::string& arn) {
    const iam::Credentials it = call.gateway.identity_store().issue_session_credentials(
        arn, "ASIA" + random_id(16), call.now + call.number("DurationSeconds", 3600) * 1000);
    return {{"Credentials", JsonObject{{"AccessKeyId", it.access_key},
                                       {"SecretAccessKey", it.secret},
                                       {"SessionToken", it.token},
                                       {"Expiration", call.time(it.until)}}}};
}

JsonObject assume_role(Call& call) {
    const std::string role = call.text("RoleArn"), name = role.substr(role.rfind('/') + 1),
                      session = call.text("RoleSessionName");
    check_iam_name(session);
    const IamIdentity* known = find_in(call.store().iam.roles, name);
    const JsonObject tags = call.tags_of(role);
    if (!known || !(call.by_owner || call.gateway.identity_store().may_assume(
                                         {call.caller, "sts:AssumeRole", role, call.from, call.now,
                                          call.region, call.text("ExternalId"), &tags})))
        throw ApiError{403,
                       "AccessDenied",
                       fmt::format("User: {} is not authorized to perform: sts:AssumeRole on resource: {}",
                                   call.caller, role),
                       {}};
    if (!call.by_owner && call.number("DurationSeconds") > known->max_session_seconds.value_or(3600))
        throw_api_error("ValidationError",
                        "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    if (call.in.contains("Policy") || call.in.contains("PolicyArns"))
        throw_api_error("ValidationError", "Riparium does not support session policies. Omit them, and "
                                           "restrict the role's policies instead.");
    const std::string arn = fmt::format("arn:aws:sts::{}:assumed-role/{}/{}", iam::account_id, name, session);
    JsonObject out = session_for(call, arn);
    out["AssumedRoleUser"] = {{"Arn", arn}, {"AssumedRoleId", known->id + ':' + session}};
    return out;
}

JsonObject session_token(Call& call) {
    if (call.has_session_token)
        throw ApiError{403, "AccessDenied", "Cannot call GetSessionToken with session credentials", {}};
    // The owner can get a session for any user.
    return session_for(call, call.by_owner && call.in.contains("UserName")
                                 ? iam::user_arn(call.text("UserName"))
                                 : call.caller);
}

JsonObject caller_identity(Call& call) {
    // ...:root, ...:user/NAME or ...:assumed-role/NAME/SESSION
    const std::vector<std::string> parts = base::split(call.caller, '/');
    const IamStore& store = call.store().iam;
    const IamIdentity* known =
        parts.size() < 2 ? nullptr : find_in(parts.size() > 2 ? store.roles : store.users, parts[1]);
    const std::string id = known ? known->id : std::string(iam::account_id);
    return {{"Account", iam::account_id},
            {"Arn", parts.size() == 2 ? store.arn_of("user", parts[1]) : call.caller},
            {"UserId", parts.size() > 2 ? id + ':' + parts[2] : id}};
}

} // namespace

Service sts_service() {
    using enum Protocols;
    using enum Effect;
    // AssumeRole checks the role's trust policy instead of a permission.
    return {"sts",
            "ValidationError",
            {{"GetCallerIdentity", aws_query, reads, needs_no_permission(), caller_identity},
             {"AssumeRole", aws_query, reads, needs_no_permission(), assume_role},
             {"GetSessionToken", aws_query, reads, needs_no_permission(), session_token}}};
}

} // namespace gateway
