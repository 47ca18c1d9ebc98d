#include "kafka/iam/policy_lint.h"

#include "base/text.h"
#include "kafka/iam/cluster_access.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace iam {
namespace {

constexpr std::string_view cluster_action_prefix = "kafka-cluster:";

/// Whether the pattern can match an ARN of this resource type, which follows the account ID.
bool can_match_resource_type(const std::string& pattern, std::string_view kind) {
    const std::vector<std::string> parts = base::split(pattern, ':');
    if (parts.size() < 6) return pattern.ends_with('*');
    return matches(parts[5].substr(0, parts[5].find('/')), kind);
}

void lint_resources(const Statement& statement, std::vector<std::string>& advice) {
    for (const std::string& resource : statement.resources) {
        const std::vector<std::string> parts = base::split(resource, ':');
        if (parts.size() < 6) continue;

        const auto slashes = std::ranges::count(parts[5], '/');
        if (parts[2] == "kafka-cluster") {
            advice.push_back(fmt::format(
                "{}: ARNs begin with arn:aws:kafka:, also for kafka-cluster: actions.", resource));
        } else if (parts[2] == "kafka" && !matches(parts[4], account_id)) {
            advice.push_back(
                fmt::format("{} belongs to another account. This account is {}.", resource, account_id));
        } else if (parts[2] == "kafka" && parts[5].find('*') == std::string::npos &&
                   slashes <
                       (parts[5].starts_with("cluster") || parts[5].starts_with("configuration") ? 2 : 3)) {
            advice.push_back(fmt::format(
                "{} is incomplete. The format is cluster/NAME/UUID or topic/NAME/UUID/TOPIC.", resource));
        }
    }
}

void lint_actions(const Statement& statement, std::vector<std::string>& advice) {
    for (const std::string& action : statement.actions) {
        if (statement.not_action || !base::lower_case(action).starts_with(cluster_action_prefix)) continue;

        std::vector<std::string_view> kinds;
        for (const ClusterAction& known : cluster_actions())
            if (matches(action, known.name, true)) kinds.push_back(arn_resource_type(known.resource));

        const auto is_named = [&](std::string_view kind) {
            return std::ranges::any_of(statement.resources,
                                       [&](const auto& it) { return can_match_resource_type(it, kind); });
        };
        if (kinds.empty()) {
            advice.push_back(fmt::format("{}: there is no action {}.", statement.name, action));
        } else if (!statement.not_resource && std::ranges::none_of(kinds, is_named)) {
            advice.push_back(
                fmt::format("{}: {} applies to a {}, but the statement has no resource of that type.",
                            statement.name, action, kinds.front()));
        }
    }
}

bool allows_writing_all_topics(const Statement& statement) {
    const auto all_topics = [](const std::string& arn) {
        return can_match_resource_type(arn, "topic") &&
               (arn == "*" || arn.ends_with("/*") || arn.ends_with(":*"));
    };
    return statement.allows && !statement.not_resource &&
           statement.covers_action("kafka-cluster:WriteData") &&
           std::ranges::any_of(statement.resources, all_topics);
}

std::string statement_text(const std::vector<std::string_view>& actions,
                           const std::vector<std::string>& resources) {
    return fmt::format("    {{\n      \"Effect\": \"Allow\",\n      \"Action\": [\"kafka-cluster:{}\"],\n"
                       "      \"Resource\": [\"{}\"]\n    }}",
                       fmt::join(actions, "\", \"kafka-cluster:"),
                       fmt::join(resources, "\",\n                   \""));
}

} // namespace

std::vector<std::string> lint_policy(const Policy& policy) {
    const auto allows = [&](std::string_view action) {
        return std::ranges::any_of(
            policy.statements, [&](const Statement& it) { return it.allows && it.covers_action(action); });
    };

    std::vector<std::string> advice;
    for (const Statement& statement : policy.statements) {
        lint_actions(statement, advice);
        lint_resources(statement, advice);
        for (const Condition& condition : statement.conditions) {
            if (!RequestContext::is_known_key(condition.key) && !statement.revokes_sessions()) {
                advice.push_back(fmt::format("{}: Riparium does not support the condition key {}.",
                                             statement.name, condition.key));
            }
        }
    }

    // Report missing actions last, because they often result from a misspelling.
    const bool for_clients = std::ranges::any_of(cluster_actions(), allows, &ClusterAction::name);
    if (!for_clients && allows("kafka:GetBootstrapBrokers"))
        advice.emplace_back("kafka:* is the control plane; clients need kafka-cluster:*.");
    if (for_clients && !allows("kafka-cluster:Connect"))
        advice.emplace_back("Without kafka-cluster:Connect on the cluster, no client can connect.");

    constexpr std::pair<std::string_view, std::string_view> needs[] = {
        {"WriteData", "DescribeTopic"},
        {"ReadData", "DescribeTopic"},
        {"ReadData", "AlterGroup"},
        {"AlterGroup", "DescribeGroup"},
        {"AlterTransactionalId", "DescribeTransactionalId"}};
    for (const auto& [has, lacks] : needs) {
        if (allows(fmt::format("{}{}", cluster_action_prefix, has)) &&
            !allows(fmt::format("{}{}", cluster_action_prefix, lacks))) {
            advice.push_back(fmt::format("{} does not imply {}{}, which most such clients need.", has,
                                         cluster_action_prefix, lacks));
        }
    }
    if (allows("kafka-cluster:WriteData") && !allows("kafka-cluster:WriteDataIdempotently") &&
        std::ranges::none_of(policy.statements, allows_writing_all_topics)) {
        advice.emplace_back(
            "Idempotent producers, which are Java's default, need kafka-cluster:WriteDataIdempotently "
            "on the cluster or WriteData on all topics.");
    }
    return advice;
}

std::string build_policy_template(PolicyTemplateKind use, std::string_view cluster_arn,
                                  std::string_view topics, std::string_view groups) {
    const std::string cluster(cluster_arn),
        topic = resource_arn(cluster_arn, wire::ResourceType::topic, topics),
        group = resource_arn(cluster_arn, wire::ResourceType::group, groups),
        transaction = resource_arn(cluster_arn, wire::ResourceType::transactional_id, "*");
    std::vector<std::string> statements;
    if (use == PolicyTemplateKind::producer) {
        statements = {statement_text({"Connect", "WriteDataIdempotently"}, {cluster}),
                      statement_text({"DescribeTopic", "WriteData"}, {topic})};
    } else if (use == PolicyTemplateKind::consumer) {
        statements = {statement_text({"Connect"}, {cluster}),
                      statement_text({"DescribeTopic", "ReadData"}, {topic}),
                      statement_text({"DescribeGroup", "AlterGroup"}, {group})};
    } else {
        statements = {statement_text({"*"}, {cluster, topic, group, transaction})};
    }

    return fmt::format("{{\n  \"Version\": \"2012-10-17\",\n  \"Statement\": [\n{}\n  ]\n}}\n",
                       fmt::join(statements, ",\n"));
}

} // namespace iam
