#include "planner/plan_file.h"

#include "base/json/members.h"
#include "planner/plan_check.h"

#include <algorithm>
#include <boost/json/parser.hpp>
#include <fmt/ranges.h>
#include <limits>
#include <set>

namespace api {
namespace {

constexpr std::size_t max_planned_topic_length = 249;
constexpr std::size_t max_drained_brokers = 500;
/// Enough for 250,000 partitions. A value of two bytes can take 50 bytes of memory.
constexpr std::ptrdiff_t max_plan_values = 4'000'000;

base::Error malformed_plan(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

std::string plan_string(const std::string& text) {
    return base::json_text(base::Json(text));
}

std::string plan_entry_text(const PartitionMove& move) {
    const std::vector<std::string_view> log_dirs(move.to.size(), R"("any")");
    std::string text = fmt::format(R"({{"topic":{},"partition":{},"replicas":[{}],"log_dirs":[{}])",
                                   plan_string(move.key.topic), move.key.partition, fmt::join(move.to, ","),
                                   fmt::join(log_dirs, ","));

    if (!move.from.empty()) text += fmt::format(R"(,"current_replicas":[{}])", fmt::join(move.from, ","));
    if (!move.topic_id.is_zero()) text += fmt::format(R"(,"topic_id":"{}")", move.topic_id.text());
    return text + '}';
}

base::Result<base::Json> parse_plan_json(std::string_view text) {
    const auto starts_value = [](char c) { return c == ',' || c == '[' || c == '{'; };
    if (text.size() > max_plan_file_mib << 20 ||
        std::ranges::count_if(text, starts_value) > max_plan_values) {
        return malformed_plan(
            fmt::format("The plan is too large: the limits are {} MiB and {} values. Split it by topic.",
                        max_plan_file_mib, max_plan_values));
    }
    if (text.starts_with("Current partition replica assignment"))
        return malformed_plan("This is the whole output of Kafka's tool. Keep only the line of JSON to run.");

    boost::json::parser parser;
    boost::system::error_code error;
    const std::size_t read = parser.write(text, error);
    if (!error) return parser.release();

    const auto line = 1 + std::ranges::count(text.substr(0, read), '\n');
    return malformed_plan(fmt::format("The plan is not valid JSON: {} in line {}.", error.message(), line));
}

/// Reads a broker ID or a partition number. `value` is null if the key is missing.
std::optional<std::int32_t> parse_plan_id(const base::Json* value) {
    if (!value || !value->is_int64()) return std::nullopt;

    const std::int64_t id = value->get_int64();
    if (id < 0 || id > std::numeric_limits<std::int32_t>::max()) return std::nullopt;
    return static_cast<std::int32_t>(id);
}

/// A missing key is an empty list.
std::optional<std::vector<std::int32_t>> parse_plan_ids(const base::JsonObject& object,
                                                        std::string_view key) {
    if (object.contains(key) && !object.at(key).is_array()) return std::nullopt;

    std::vector<std::int32_t> ids;
    for (const base::Json& entry : base::array_at(object, key)) {
        const auto id = parse_plan_id(&entry);
        if (!id) return std::nullopt;
        ids.push_back(*id);
    }
    return ids;
}

base::Result<PartitionKey> parse_plan_key(const base::Json& value, std::string_view list,
                                          std::size_t position) {
    static const base::JsonObject no_members;
    const base::JsonObject& entry = value.is_object() ? value.get_object() : no_members;

    const std::string topic = base::text_at(entry, "topic");
    const auto partition = parse_plan_id(entry.if_contains("partition"));
    if (topic.empty() || topic.size() > max_planned_topic_length || !partition) {
        return malformed_plan(fmt::format(
            R"(Entry {} of "{}" needs a "topic" name and a "partition" number.)", position, list));
    }

    return PartitionKey{topic, *partition};
}

base::Result<PartitionMove> parse_plan_entry(const base::Json& value, std::size_t position) {
    const auto key = parse_plan_key(value, "partitions", position);
    if (!key) return key.error();
    const base::JsonObject& entry = value.get_object();

    const auto refuse = [&](std::string_view reason) {
        return malformed_plan(fmt::format("{}-{}: {}", key->topic, key->partition, reason));
    };

    const auto to = parse_plan_ids(entry, "replicas");
    const auto from = parse_plan_ids(entry, "current_replicas");
    if (!to) return refuse(R"("replicas" must be a list of broker IDs.)");
    if (!from) return refuse(R"("current_replicas" must be a list of broker IDs.)");

    PartitionMove move{*key, {}, *from, *to, {}};
    if (const auto refusal = check_replica_list(move.key, move.to))
        return malformed_plan(refusal_text(*refusal).english());

    if (entry.contains("topic_id")) {
        const auto id = base::Uuid::parse(base::text_at(entry, "topic_id"));
        if (!id) return refuse(R"("topic_id" is not a topic ID.)");
        move.topic_id = *id;
    }

    if (entry.contains("log_dirs")) {
        const base::JsonArray& log_dirs = base::array_at(entry, "log_dirs");
        if (log_dirs.size() != move.to.size())
            return refuse(R"("log_dirs" must have one entry for each replica.)");
        if (!std::ranges::all_of(log_dirs, [](const base::Json& directory) { return directory == "any"; })) {
            return refuse(
                R"(a plan cannot choose log directories. Remove "log_dirs", or set each to "any".)");
        }
    }
    return move;
}

base::Result<> parse_plan_brokers(const base::JsonObject& root, ClusterPlan& plan) {
    const auto removed = parse_plan_ids(root, "remove_brokers");
    if (!removed) return malformed_plan(R"("remove_brokers" must be a list of broker IDs.)");
    plan.removed_brokers = *removed;

    const auto drained = parse_plan_ids(root, "drain_brokers");
    if (!drained || drained->size() > max_drained_brokers)
        return malformed_plan(R"("drain_brokers" must be a list of broker IDs.)");
    plan.drained_brokers = *drained;
    plan.drains_some_topics = root.contains("some_topics") && root.at("some_topics") == true;

    const base::Error error =
        malformed_plan(R"("add_brokers" must be a list of objects with "id" and "az".)");
    if (root.contains("add_brokers") && !root.at("add_brokers").is_array()) return error;

    for (const base::Json& entry : base::array_at(root, "add_brokers")) {
        if (!entry.is_object()) return error;

        const auto id = parse_plan_id(entry.get_object().if_contains("id"));
        const std::string az = base::text_at(entry.get_object(), "az");
        if (!id || az.empty()) return error;
        plan.added_brokers.push_back({*id, az});
    }
    return {};
}

} // namespace

std::string plan_file_text(const ClusterPlan& plan) {
    std::vector<std::string> added;
    for (const NewBroker& broker : plan.added_brokers)
        added.push_back(fmt::format(R"({{"id":{},"az":{}}})", broker.id, plan_string(broker.az)));

    std::string text = R"({"version":1,)";
    if (!added.empty()) text += fmt::format(R"("add_brokers":[{}],)", fmt::join(added, ","));
    if (!plan.removed_brokers.empty())
        text += fmt::format(R"("remove_brokers":[{}],)", fmt::join(plan.removed_brokers, ","));

    if (!plan.drained_brokers.empty())
        text += fmt::format(R"("drain_brokers":[{}],)", fmt::join(plan.drained_brokers, ","));
    if (plan.drains_some_topics) text += R"("some_topics":true,)";

    std::vector<std::string> left_out;
    for (const PartitionKey& key : plan.left_out) {
        left_out.push_back(
            fmt::format(R"({{"topic":{},"partition":{}}})", plan_string(key.topic), key.partition));
    }
    if (!left_out.empty()) text += fmt::format(R"("left_out":[{}],)", fmt::join(left_out, ","));

    std::vector<std::string> entries;
    for (const PartitionMove& move : plan.moves) entries.push_back("\n  " + plan_entry_text(move));
    return text + fmt::format("\"partitions\":[{}]}}\n", fmt::join(entries, ","));
}

base::Result<ClusterPlan> parse_plan_file(std::string_view text) {
    const auto document = parse_plan_json(text);
    if (!document) return document.error();

    const base::JsonObject* root = document->if_object();
    if (!root || !root->contains("partitions") || !root->at("partitions").is_array())
        return malformed_plan(R"(A plan must be a JSON object with a list "partitions".)");
    if (root->contains("version") && root->at("version") != 1)
        return malformed_plan(R"(The plan's "version" must be 1.)");

    ClusterPlan plan;
    if (const auto parsed = parse_plan_brokers(*root, plan); !parsed) return parsed.error();

    for (const base::Json& entry : base::array_at(*root, "left_out")) {
        const auto key = parse_plan_key(entry, "left_out", plan.left_out.size() + 1);
        if (!key) return key.error();
        plan.left_out.push_back(*key);
    }

    std::set<PartitionKey> seen;
    for (const base::Json& entry : base::array_at(*root, "partitions")) {
        auto move = parse_plan_entry(entry, plan.moves.size() + 1);
        if (!move) return move.error();

        if (!seen.insert(move->key).second) {
            return malformed_plan(
                refusal_text({PlanRefusal::Reason::duplicate_partition, move->key}).english());
        }
        plan.moves.push_back(std::move(*move));
    }
    return plan;
}

} // namespace api
