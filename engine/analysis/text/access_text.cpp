#include "analysis/text/access_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <span>

namespace api {

namespace {

Text entry_reach_text(ListenerReach value) {
    switch (value) {
    case ListenerReach::machine:
        return Text("This machine");
    case ListenerReach::containers:
        return Text("This machine and its containers");
    case ListenerReach::network:
        break;
    }
    return Text("The network");
}

std::string subjects_text(const AccessWarning& warning) {
    constexpr std::size_t max_addresses = 6;
    if (warning.kind == AccessWarningKind::advertised_elsewhere && warning.subjects.size() > max_addresses)
        return fmt::format("{}, …", fmt::join(std::span(warning.subjects).first(max_addresses), ", "));
    return fmt::to_string(fmt::join(warning.subjects, ", "));
}

} // namespace

std::string entry_point_label(const EntryPoint& entry) {
    std::string label = entry.name;
    std::ranges::replace(label, '_', ' ');
    return label;
}

Text entry_sources_text(const EntryPoint& entry) {
    if (entry.firewall && entry.firewall->empty()) return Text("Blocked by the firewall");
    if (entry.is_blocked()) return Text("Blocked by the security groups");

    std::vector<Text> parts{entry_reach_text(entry.reach)};
    if (entry.firewall)
        parts.push_back(Text("firewall: %1", fmt::to_string(fmt::join(*entry.firewall, ", "))));
    if (entry.security_groups)
        parts.push_back(Text("security groups: %1", fmt::to_string(fmt::join(*entry.security_groups, ", "))));
    return Text::join(parts, "; ");
}

Text authentication_text(Authentication value) {
    switch (value) {
    case Authentication::none:
        return Text("None");
    case Authentication::unsigned_token:
        return Text("Any unsigned token");
    case Authentication::sasl:
        return Text("SASL login");
    case Authentication::password:
        return Text("Password");
    case Authentication::certificate:
        return Text("Client certificate");
    case Authentication::iam:
        return Text("AWS credentials");
    case Authentication::token:
        return Text("Token");
    case Authentication::owner:
        return Text("Owner only");
    case Authentication::unknown:
        break;
    }
    return Text("Unknown");
}

Text rights_text(Rights value) {
    switch (value) {
    case Rights::nothing:
        return Text("None");
    case Rights::acls:
        return Text("As the ACLs allow");
    case Rights::unprotected:
        return Text("As the ACLs allow, and resources without ACLs");
    case Rights::everything:
        return Text("All, including ACLs and passwords");
    case Rights::iam_policies:
        return Text("As the IAM policies allow");
    case Rights::schemas:
        return Text("Read and change schemas");
    case Rights::metrics:
        return Text("Read metrics");
    case Rights::owner:
        return Text("All, including running code");
    case Rights::unknown:
        break;
    }
    return Text("Unknown");
}

Description access_warning_text(const AccessWarning& warning) {
    const Text subjects = Text::verbatim(subjects_text(warning));
    switch (warning.kind) {
    case AccessWarningKind::authentication_bypassed:
        return {Text("Authentication can be bypassed through %1", entry_point_label(warning.entry)),
                Text("Disable the listeners without authentication.")};
    case AccessWarningKind::unsigned_tokens:
        return {Text("OAUTHBEARER accepts unsigned tokens"),
                Text("Any client can log in as any user. Set sasl.oauthbearer.jwks.endpoint.url.")};
    case AccessWarningKind::advertised_elsewhere:
        return {Text("The brokers advertise addresses that are not their own"),
                Text("Clients send their records to %1, which may be another cluster. Check the advertised "
                     "listeners.",
                     subjects)};
    case AccessWarningKind::widened:
        return {Text("Access may be wider than in the previous run"),
                Text("Check these changed settings: %1.", subjects)};
    case AccessWarningKind::placeholder_groups:
        return {Text("The security groups block no client"),
                Text("These groups do not exist: %1. Use groups created in EC2.", subjects)};
    case AccessWarningKind::settings_lost:
        return {Text("The settings of the previous run are lost"),
                Text("Check the listeners, the network rules and the default of ACLs.")};
    }
    return {};
}

std::string entry_point_text(const EntryPoint& entry) {
    const std::string sources = entry_point_label(entry) + ": " + entry_sources_text(entry).english();
    if (entry.is_blocked()) return sources;
    return fmt::format("{}. Authentication: {}. Rights: {}", sources,
                       authentication_text(entry.authentication).english(),
                       rights_text(entry.rights).english());
}

} // namespace api
