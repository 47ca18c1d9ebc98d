// Riparium's own operations for Lambda: local functions, the credentials of functions, the permissions of the
// emulator's deliveries, and the inspection and replay of a mapping's batches.
#include "aws/gateway/account_folder.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/pipelines/mapping_reconciler.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/upstream.h"
#include "aws/types/riparium.h"
#include "base/utf8.h"
#include "kafka/iam/cluster_access.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

[[noreturn]] void deny_local_function() {
    throw ApiError{403,
                   "AccessDeniedException",
                   "Only the account's owner can change local functions. Use the window, or run 'ripariumctl "
                   "aws function' as the same user and with the same XDG_STATE_HOME as the account.",
                   {}};
}

/// Over HTTP, the owner proves itself by having approved the command or the URL, which takes write access to
/// the user's state folder. No access key is enough, because a command runs outside the emulated account.
aws::riparium::PutLocalFunction::Response put_local_function(Call& call,
                                                             const aws::riparium::PutLocalFunction& in) {
    LocalFunction function;
    call.read(function);
    if (function.command.empty() == function.url.empty() || function.command.find('\0') != std::string::npos)
        throw_api_error("ValidationException", "Specify either a command or a URL.");
    const bool is_http = function.url.starts_with("http://") || function.url.starts_with("https://");
    if (!function.url.empty() && (!is_http || http::host_and_port(function.url) == "the URL")) {
        throw_api_error("ValidationException",
                        "The URL is not valid. Use one such as http://127.0.0.1:9000/.");
    }

    const local::ApprovalStore approvals;
    const api::Approval approval = local_function_approval(call.gateway.options().folder, function);
    if (!call.by_owner && (call.caller != iam::root_arn || !approvals.contains(approval)))
        deny_local_function();

    const std::string arn = call.arn("lambda", "function:" + in.name);
    if (!function.role_arn.empty())
        function.role_arn = check_service_role(call, function.role_arn, "lambda.amazonaws.com", arn);

    call.store().lambda.local_functions[in.name] = function;
    approvals.grant(approval);
    return {.arn = arn};
}

void delete_local_function(Call& call, const aws::riparium::DeleteLocalFunction& in) {
    if (call.caller != iam::root_arn) deny_local_function();
    if (call.store().lambda.local_functions.erase(in.name) == 0)
        throw_api_error("ResourceNotFoundException", fmt::format("There is no local function {}.", in.name));
}

JsonObject list_local_functions(Call& call, const aws::riparium::ListLocalFunctions&) {
    JsonArray all;
    for (const auto& [name, function] : call.store().lambda.local_functions) {
        const bool approved =
            local::ApprovalStore().contains(local_function_approval(call.gateway.options().folder, function));

        JsonObject one = to_json(function);
        base::merge(one,
                    to_json(aws::riparium::LocalFunction{
                        .name = name, .arn = call.arn("lambda", "function:" + name), .approved = approved}));
        all.push_back(std::move(one));
    }

    return {{"functions", all}};
}

bool has_noted(const Call& call, const std::string& text) {
    return std::ranges::any_of(call.store().journal.notes, [&](const JournalNote& note) {
        return note.operation == call.operation->name && note.text.find(text) != std::string::npos;
    });
}

/// The emulator's launcher calls this for its workers. It must not wait for the emulator.
aws::riparium::GetFunctionCredentials::Response
get_function_credentials(Call& call, const aws::riparium::GetFunctionCredentials& in) {
    constexpr std::int64_t session_seconds = 12 * 3600;
    if (call.caller != iam::root_arn || call.has_session_token) {
        throw ApiError{403,
                       "AccessDeniedException",
                       "Only the root's access key can get a function's credentials. Use sts:AssumeRole.",
                       {}};
    }

    const std::string role = check_service_role(call, in.role_arn, "lambda.amazonaws.com",
                                                call.arn("lambda", "function:" + in.function_name));
    const std::string session = role_session_arn(role, in.function_name);
    auto environment = call.gateway.function_trust().environment(base::Duration::zero());
    environment.merge(session_environment(call.gateway, session, "ASIA" + random_id(16),
                                          call.now + session_seconds * 1000));
    // A role that was deleted and created again has the same ARN, but its old sessions have ended.
    if (const IamIdentity* known = find_in(call.store().iam.roles, role.substr(role.rfind('/') + 1)))
        environment["RIPARIUM_ROLE_ID"] = known->id;

    return {.arn = session, .expires_in_seconds = session_seconds, .environment = environment};
}

std::string emulated_delivery_denial(const Call& call, const aws::riparium::CheckDelivery& in,
                                     const std::string& action) {
    if (!in.role_arn.is_set()) {
        return service_denial({.caller = in.principal,
                               .action = action,
                               .resource = in.resource,
                               .now = call.now,
                               .region = call.region,
                               .secure_transport = true,
                               .source_arn = in.source_arn},
                              *in.policy, in.policy_name.value_or("Its resource policy"));
    }

    try {
        const std::string role =
            check_service_role(call, *in.role_arn, "lambda.amazonaws.com", in.source_arn);
        return role_denial(call.gateway, role, action, in.resource, *in.policy);
    } catch (const ApiError& unusable_role) {
        return unusable_role.message;
    }
}

/// The emulator asks before one of its resources uses another. This must not wait for the emulator.
aws::riparium::CheckDelivery::Response check_emulated_delivery(Call& call,
                                                               const aws::riparium::CheckDelivery& in) {
    for (const std::string& action : in.actions) {
        const std::string denial = emulated_delivery_denial(call, in, action);
        if (denial.empty()) continue;

        const std::string note =
            fmt::format("{} was denied access to {}. {}", in.source_arn, in.resource, denial);
        if (!has_noted(call, note)) call.add_note(note); // A waiting mapping asks every second.
        return {.denial = denial};
    }
    return {.denial = std::string()};
}

std::shared_ptr<const pipelines::BatchContent> kept_batch(const Call& call, const std::string& uuid,
                                                          std::int64_t batch_id) {
    if (!call.store().lambda.mappings.contains(uuid))
        throw_api_error("ResourceNotFoundException", fmt::format("There is no mapping {}.", uuid));

    auto content = call.gateway.mappings().monitor(uuid)->content(batch_id);
    if (!content) {
        throw_api_error(
            "ResourceNotFoundException",
            fmt::format("Batch {} is not kept. Only the latest batches since the account was opened are.",
                        batch_id));
    }
    return content;
}

aws::riparium::GetBatch::Response get_batch(Call& call, const aws::riparium::GetBatch& in) {
    const auto batch = kept_batch(call, in.id, in.batch_id);
    return {.event = batch->event, .response = base::as_utf8(batch->response), .log = batch->log};
}

/// Invokes the mapping's current function with the batch's event. No offset changes.
JsonObject replay_batch(Call& call, const aws::riparium::ReplayBatch& in) {
    const auto batch = kept_batch(call, in.id, in.batch_id);
    const std::string& arn = call.store().lambda.mappings.at(in.id).function_arn;

    Upstream& upstream = call.gateway.upstream();
    upstream.run_in_background([self = call.shared_from_this(),
                                aws = upstream.client(std::string(iam::region_of(arn))),
                                target = call.gateway.mappings().function_target(arn),
                                batch](const std::stop_token& stop) -> Upstream::Continuation {
        return [self, result = pipelines::invoke_function(aws, target, batch->event, stop)] {
            self->gateway.run(self, [&](Call&) {
                if (!result) {
                    throw_api_error(result.error().code.empty() ? "FunctionUnavailableException"
                                                                : result.error().code,
                                    "The function was not run: " + result.error().message);
                }
                return self->encode(aws::riparium::ReplayResult{.response = base::as_utf8(result->payload),
                                                                .function_error = result->function_error,
                                                                .log = result->log});
            });
        };
    });

    call.is_deferred = true;
    return {};
}

} // namespace

std::vector<Operation> function_operations() {
    using enum Effect;
    return {{writes, needs("riparium:PutLocalFunction", any_resource), put_local_function},
            {writes, needs("riparium:DeleteLocalFunction", any_resource), delete_local_function},
            {reads, needs("riparium:ListLocalFunctions", any_resource), list_local_functions},
            {reads, needs("riparium:GetFunctionCredentials", any_resource), get_function_credentials},
            {reads, needs("riparium:CheckDelivery", any_resource), check_emulated_delivery},
            {reads, needs("riparium:GetBatch", any_resource), get_batch},
            {reads, needs("riparium:ReplayBatch", any_resource), replay_batch}};
}

} // namespace gateway
