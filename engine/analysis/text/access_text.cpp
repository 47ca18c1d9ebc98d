#include "analysis/text/access_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <span>

namespace api {
namespace {

const char* reach_words(ListenerReach value) {
    switch (value) {
    case ListenerReach::machine:
        return "this machine";
    case ListenerReach::containers:
        return "this machine and its containers";
    case ListenerReach::network:
        break;
    }
    return "the network";
}

const char* authentication_words(Authentication value) {
    switch (value) {
    case Authentication::none:
        return "without authentication";
    case Authentication::unsigned_token:
        return "with any unsigned token";
    case Authentication::sasl:
        return "with a SASL login";
    case Authentication::password:
        return "with a password";
    case Authentication::certificate:
        return "with a client certificate";
    case Authentication::iam:
        return "with AWS credentials";
    case Authentication::token:
        return "with the token";
    case Authentication::owner:
        return "as the cluster's owner";
    case Authentication::unknown:
        break;
    }
    return "with unknown authentication";
}

const char* rights_words(Rights value) {
    switch (value) {
    case Rights::nothing:
        return "can use no resource";
    case Rights::acls:
        return "can do what the ACLs allow";
    case Rights::unprotected:
        return "can use all resources without ACLs, and do what the ACLs allow";
    case Rights::everything:
        return "can do everything, including changing ACLs and passwords";
    case Rights::iam_policies:
        return "can do what the IAM policies allow";
    case Rights::schemas:
        return "can read and change all schemas";
    case Rights::metrics:
        return "can read all metrics";
    case Rights::owner:
        return "can do everything, including running code";
    case Rights::unknown:
        break;
    }
    return "have unknown rights";
}

std::string clients_text(const EntryPoint& entry) {
    std::string sources = reach_words(entry.reach);
    if (entry.firewall) sources += fmt::format(" (firewall: {})", fmt::join(*entry.firewall, ", "));
    if (entry.security_groups)
        sources += fmt::format(" (security groups: {})", fmt::join(*entry.security_groups, ", "));

    return fmt::format("clients on {}, {}, {}", sources, authentication_words(entry.authentication),
                       rights_words(entry.rights));
}

} // namespace

std::string entry_point_label(const EntryPoint& entry) {
    std::string label = entry.name;
    std::ranges::replace(label, '_', ' ');
    return label;
}

std::string entry_point_text(const EntryPoint& entry) {
    if (!entry.is_blocked()) return entry_point_label(entry) + ": " + clients_text(entry);

    const bool is_by_firewall = entry.firewall && entry.firewall->empty();
    return entry_point_label(entry) +
           (is_by_firewall ? ": blocked by the firewall" : ": blocked by the security groups");
}

std::string subjects_text(const AccessWarning& warning) {
    constexpr std::size_t max_addresses = 6;
    if (warning.kind == AccessWarningKind::advertised_elsewhere && warning.subjects.size() > max_addresses)
        return fmt::format("{}, …", fmt::join(std::span(warning.subjects).first(max_addresses), ", "));
    return fmt::to_string(fmt::join(warning.subjects, ", "));
}

std::string access_warning_text(const AccessWarning& warning) {
    switch (warning.kind) {
    case AccessWarningKind::authentication_bypassed:
        return fmt::format("Authentication can be bypassed through {}. To prevent that, enable only the "
                           "listeners scram, mtls or iam.",
                           entry_point_text(warning.entry));
    case AccessWarningKind::unsigned_tokens:
        return "OAUTHBEARER accepts unsigned tokens, so any client can log in as any user. "
               "Set sasl.oauthbearer.jwks.endpoint.url to require signed tokens.";
    case AccessWarningKind::advertised_elsewhere:
        return fmt::format(
            "The brokers advertise addresses that are not their own: {}. Clients send their records there, "
            "possibly to another cluster. Unless you forward these addresses to this cluster, remove "
            "custom.advertised.listeners or correct the container's advertised listeners.",
            subjects_text(warning));
    case AccessWarningKind::widened:
        return fmt::format(
            "Access may be wider than in the previous run, because these settings have changed: {}. If that "
            "is not intended, restore them in the cluster file or the start options.",
            subjects_text(warning));
    case AccessWarningKind::placeholder_groups:
        return fmt::format("The security groups block no client, because they do not exist: {}. To test "
                           "inbound rules, use groups from 'aws ec2 create-security-group'.",
                           subjects_text(warning));
    case AccessWarningKind::settings_lost:
        return "The settings of the previous run are lost, because nodes.json was missing or damaged. Check "
               "the listeners, the firewall and allow.everyone.if.no.acl.found.";
    }
    return {};
}

} // namespace api
