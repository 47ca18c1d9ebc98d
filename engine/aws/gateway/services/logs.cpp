// CloudWatch Logs. A log group shows the events that were put into it, and the broker logs of the clusters
// that deliver to it.
#include "aws/gateway/account_folder.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "aws/gateway/store/log_files.h"
#include "aws/gateway/upstream/broker_log_delivery.h"
#include "base/text.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr base::TimestampMs log_day_ms = 86'400'000;
/// AWS's limit for a response. Each event counts as its message plus the overhead.
constexpr std::size_t max_log_batch_bytes = 1 << 20, log_event_overhead = 26;

LogGroup& log_group_of(const Call& call) {
    LogGroup* group = find_in(
        call.store().logs.groups,
        log_group_name(call.text("logGroupName", call.text("logGroupIdentifier", call.text("resourceArn")))));
    if (!group) throw_api_error("ResourceNotFoundException", "The specified log group does not exist.");
    return *group;
}

/// Events before this time are past the group's retention.
base::TimestampMs retention_start(const Call& call, const LogGroup& group) {
    return group.retention_days ? call.now - *group.retention_days * log_day_ms : 0;
}

/// Also deletes the expired segments.
LogFiles log_files_of(const Call& call, const LogGroup& group) {
    LogFiles files(call.gateway.disk(), log_group_folder(call.gateway.options().folder, group));
    if (group.retention_days) files.expire(retention_start(call, group));
    return files;
}

void require_log_files(const base::Result<>& result) {
    if (!result) throw ApiError{503, "ServiceUnavailableException", result.error().detail, {}};
}

[[noreturn]] void throw_no_log_stream() {
    throw_api_error("ResourceNotFoundException", "The specified log stream does not exist.");
}

// ---- Groups

void set_log_group_key(const Call& call, LogGroup& group) {
    group.kms_key = call.text("kmsKeyId");
    if (!group.kms_key.empty() && call.is_strict() && !call.store().kms.find(group.kms_key))
        throw_api_error("InvalidParameterException",
                        fmt::format("The key {} does not exist.", group.kms_key));
}

JsonObject create_log_group(Call& call) {
    const std::string name = call.text("logGroupName");
    if (call.store().logs.groups.contains(name))
        throw_api_error("ResourceAlreadyExistsException", "The specified log group already exists");
    LogGroup& group = call.store().logs.groups[name] = {name, call.now};
    call.read("logGroupClass", group.log_class);
    call.read("deletionProtectionEnabled", group.deletion_protection);
    set_log_group_key(call, group);
    add_resource_tags(call, group.tags, "tags");
    return {};
}

JsonObject delete_log_group(Call& call) {
    const LogGroup group = log_group_of(call);
    if (group.deletion_protection)
        throw_api_error("ValidationException", "The log group has deletion protection. Disable it first.");
    require_log_files(log_files_of(call, group).remove_all());
    call.store().logs.groups.erase(group.name);
    return {};
}

JsonObject describe_log_groups(Call& call) {
    std::vector<std::string> wanted = texts_at(call.in, "logGroupIdentifiers");
    for (std::string& id : wanted) id = log_group_name(id);
    JsonArray all;
    for (const auto& [name, group] : call.store().logs.groups) {
        if (!name.starts_with(call.text("logGroupNamePrefix")) ||
            name.find(call.text("logGroupNamePattern")) == name.npos ||
            (!wanted.empty() && std::ranges::count(wanted, name) == 0))
            continue;
        JsonObject out = to_json(group);
        out.erase("tags");
        const std::string arn = call.arn("logs", "log-group:" + name);
        base::merge(out, {{"arn", arn + ":*"},
                          {"logGroupArn", arn},
                          {"metricFilterCount", 0},
                          {"storedBytes", log_files_of(call, group).stored_bytes()}});
        all.push_back(std::move(out));
    }
    return call.page("logGroups", all);
}

/// Without retentionInDays in the input, it removes the retention policy.
JsonObject set_log_retention(Call& call) {
    constexpr std::int32_t allowed[] = {1,   3,   5,   7,   14,   30,   60,   90,   120,  150,  180,
                                        365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653};
    std::optional<std::int32_t> days;
    call.read("retentionInDays", days);
    if (days && std::ranges::count(allowed, *days) == 0)
        throw_api_error(
            "InvalidParameterException",
            fmt::format("Invalid retention value. Valid values are: [{}]", fmt::join(allowed, ", ")));
    log_group_of(call).retention_days = days;
    return {};
}

JsonObject change_log_group_key(Call& call) {
    set_log_group_key(call, log_group_of(call));
    return {};
}

JsonObject protect_log_group(Call& call) {
    call.read("deletionProtectionEnabled", log_group_of(call).deletion_protection);
    return {};
}

JsonObject tag_log_group(Call& call) {
    add_resource_tags(call, log_group_of(call).tags, "tags");
    return {};
}

JsonObject untag_log_group(Call& call) {
    remove_resource_tags(call, log_group_of(call).tags, call.in.contains("tagKeys") ? "tagKeys" : "tags");
    return {};
}

JsonObject list_log_group_tags(Call& call) {
    return {{"tags", to_json(log_group_of(call).tags)}};
}

// ---- Writing events

JsonObject create_log_stream(Call& call) {
    LogFiles files = log_files_of(call, log_group_of(call));
    if (files.streams().contains(call.text("logStreamName")))
        throw_api_error("ResourceAlreadyExistsException", "The specified log stream already exists");
    require_log_files(files.create_stream(call.text("logStreamName"), call.now));
    return {};
}

JsonObject delete_log_stream(Call& call) {
    LogFiles files = log_files_of(call, log_group_of(call));
    if (!files.streams().contains(call.text("logStreamName"))) throw_no_log_stream();
    require_log_files(files.delete_stream(call.text("logStreamName")));
    return {};
}

JsonObject put_log_events(Call& call) {
    const LogGroup& group = log_group_of(call);
    LogFiles files = log_files_of(call, group);
    const std::string stream = call.text("logStreamName");
    if (!files.streams().contains(stream)) throw_no_log_stream();
    std::vector<LogEvent> accepted;
    JsonObject rejected;
    base::TimestampMs previous = 0;
    const JsonArray& given = array_at(call.in, "logEvents");
    for (std::size_t i = 0; i < given.size(); ++i) {
        const base::TimestampMs time = number_at(given[i].as_object(), "timestamp");
        if (time < std::exchange(previous, time))
            throw_api_error("InvalidParameterException",
                            "Log events in a single PutLogEvents request must be in chronological order.");
        if (time < call.now - 14 * log_day_ms)
            rejected["tooOldLogEventEndIndex"] = i + 1;
        else if (time < retention_start(call, group))
            rejected["expiredLogEventEndIndex"] = i + 1;
        else if (time > call.now + log_day_ms / 12)
            rejected.emplace("tooNewLogEventStartIndex", i);
        else
            accepted.push_back({stream, time, call.now, text_at(given[i].as_object(), "message")});
    }
    require_log_files(files.append(accepted));
    JsonObject out{{"nextSequenceToken", std::to_string(call.now)}}; // AWS no longer checks these tokens.
    if (!rejected.empty()) out["rejectedLogEventsInfo"] = std::move(rejected);
    return out;
}

// ---- Reading events

/// Matches a CloudWatch filter pattern: every plain term, no "-" term and at least one "?" term. Quotes group
/// words into one term.
bool matches_filter_pattern(std::string_view pattern, std::string_view message) {
    std::optional<bool> any;
    while (!(pattern = base::trimmed(pattern)).empty()) {
        const char sign = pattern[0] == '-' || pattern[0] == '?' ? pattern[0] : ' ';
        if (sign != ' ') pattern.remove_prefix(1);
        const bool quoted = pattern.starts_with('"');
        if (quoted) pattern.remove_prefix(1);
        const std::string_view term = pattern.substr(0, pattern.find(quoted ? '"' : ' '));
        pattern.remove_prefix(std::min(term.size() + 1, pattern.size()));
        const bool there = message.find(term) != message.npos;
        if (sign == '?')
            any = any.value_or(false) || there;
        else if (there == (sign == '-'))
            return false;
    }
    return any.value_or(true);
}

void add_broker_events(const std::string& cluster, const api::LogsResponse& response,
                       std::vector<LogEvent>& events) {
    constexpr std::string_view broker = "broker-";
    for (const auto& [id, line] : response.events) {
        if (!line.node.starts_with(broker)) continue;
        events.push_back({fmt::format("{}-Broker-{}", cluster, line.node.substr(broker.size())), line.time_ms,
                          line.time_ms, broker_log_text(line), static_cast<std::int64_t>(id)});
    }
}

/// Text that sorts as the events do. It is their eventId and the basis of GetLogEvents' tokens.
std::string log_event_key(const LogEvent& event) {
    return fmt::format("{:013}{:019}", event.time, event.id);
}

/// Passes the group's stored events and broker logs to `then`, oldest first.
JsonObject with_log_events(Call& call, JsonObject (*then)(Call&, const std::vector<LogEvent>&)) {
    const std::string group = log_group_of(call).name;
    Call::ClusterRequests requests;
    std::vector<std::string> names;
    for (const auto& [arn, cluster] : call.store().msk.clusters) {
        if (!cluster.info.provisioned) continue;
        const msk::BrokerLogs delivery = cluster.info.provisioned->broker_logs();
        if (delivery.to_cloudwatch != true || delivery.log_group != group || !call.gateway.reconciler(arn))
            continue;
        requests.emplace_back(call.gateway.reconciler(arn),
                              api::ReadLogs{.since_ms = call.number("startTime"), .limit = 10'000});
        std::ranges::replace(names.emplace_back(arn.substr(arn.find('/') + 1)), '/', '-');
    }
    return call.send_command(std::move(requests), [names, then](Call& again,
                                                                const Call::ClusterResponses& responses) {
        const LogGroup& current = log_group_of(again);
        auto events = log_files_of(again, current).read();
        if (!events) require_log_files(events.error());
        for (std::size_t i = 0; i < responses.size(); ++i)
            if (const auto* response = responses[i].get_if<api::LogsResponse>())
                add_broker_events(names[i], *response, *events);
        const base::TimestampMs start = std::max(again.number("startTime"), retention_start(again, current));
        std::erase_if(*events, [start](const LogEvent& event) { return event.time < start; });
        std::ranges::sort(*events, {}, [](const LogEvent& event) { return std::pair(event.time, event.id); });
        return then(again, *events);
    });
}

JsonObject log_event_json(const LogEvent& event) {
    return {{"timestamp", event.time}, {"ingestionTime", event.ingested}, {"message", event.message}};
}

JsonObject filtered_log_events(Call& call, const std::vector<LogEvent>& events) {
    const std::string prefix = call.text("logStreamNamePrefix"), pattern = call.text("filterPattern");
    const std::vector<std::string> streams = texts_at(call.in, "logStreamNames");
    JsonArray all;
    for (const LogEvent& event : events)
        if (event.time <= call.number("endTime", event.time) && event.stream.starts_with(prefix) &&
            (streams.empty() || std::ranges::count(streams, event.stream) > 0) &&
            matches_filter_pattern(pattern, event.message))
            base::merge(all.emplace_back(log_event_json(event)).get_object(),
                        {{"logStreamName", event.stream}, {"eventId", log_event_key(event)}});
    call.in.emplace("limit", 10'000);
    return call.page("events", all);
}

JsonObject filter_events(Call& call) {
    if (call.text("filterPattern").find_first_of("{[%") == 0)
        throw_api_error("InvalidParameterException",
                        "Riparium supports only filter patterns that consist of plain terms.");
    return with_log_events(call, filtered_log_events);
}

/// The token "f/KEY" continues after an event and "b/KEY" before it. As on AWS, the end of the stream returns
/// the token that was sent.
JsonObject log_stream_page(Call& call, const std::vector<LogEvent>& events) {
    const std::string stream = call.text("logStreamName"), token = call.text("nextToken");
    if (!token.empty() && !token.starts_with("f/") && !token.starts_with("b/"))
        throw_api_error("InvalidParameterException", "The specified nextToken is invalid.");
    const bool forward = token.empty() ? flag_at(call.in, "startFromHead") : token[0] == 'f';
    const std::string mark = token.empty() ? "0" : token.substr(2);
    if (std::ranges::count(events, stream, &LogEvent::stream) == 0 &&
        !log_files_of(call, log_group_of(call)).streams().contains(stream))
        throw_no_log_stream();
    std::vector<const LogEvent*> page;
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < events.size() && std::ssize(page) < call.number("limit", 10'000); ++i) {
        const LogEvent& event = events[forward ? i : events.size() - 1 - i];
        if (event.stream != stream || event.time >= call.number("endTime", event.time + 1)) continue;
        if (!token.empty() && (forward ? log_event_key(event) <= mark : log_event_key(event) >= mark))
            continue;
        if ((bytes += event.message.size() + log_event_overhead) > max_log_batch_bytes && !page.empty())
            break;
        page.push_back(&event);
    }
    if (!forward) std::ranges::reverse(page);
    JsonArray all;
    for (const LogEvent* event : page) all.push_back(log_event_json(*event));
    return {{"events", all},
            {"nextForwardToken", "f/" + (page.empty() ? mark : log_event_key(*page.back()))},
            {"nextBackwardToken", "b/" + (page.empty() ? mark : log_event_key(*page.front()))}};
}

JsonObject log_stream_list(Call& call, const std::vector<LogEvent>& events) {
    const LogGroup& group = log_group_of(call);
    std::map<std::string, JsonObject> streams;
    for (const auto& [name, stream] : log_files_of(call, group).streams())
        streams[name]["creationTime"] = stream.created;
    for (const LogEvent& event : events) {
        JsonObject& stream = streams[event.stream];
        stream.emplace("creationTime", event.time); // A broker's stream exists only through its events.
        stream.emplace("firstEventTimestamp", event.time);
        stream["lastEventTimestamp"] = event.time;
        stream["lastIngestionTime"] = event.ingested;
    }
    std::vector<JsonObject> all;
    for (auto& [name, stream] : streams) {
        stream["logStreamName"] = name;
        stream["arn"] = call.arn("logs", fmt::format("log-group:{}:log-stream:{}", group.name, name));
        if (name.starts_with(call.text("logStreamNamePrefix"))) all.push_back(std::move(stream));
    }
    if (call.text("orderBy") == "LastEventTime")
        std::ranges::stable_sort(all, {},
                                 [](const JsonObject& it) { return number_at(it, "lastEventTimestamp"); });
    if (flag_at(call.in, "descending")) std::ranges::reverse(all);
    return call.page("logStreams", JsonArray(all.begin(), all.end()));
}

} // namespace

std::string log_group_name(const std::string& id) {
    constexpr std::string_view type = ":log-group:";
    const std::size_t at = id.find(type);
    if (at == id.npos) return id;
    const std::string rest = id.substr(at + type.size());
    return rest.substr(0, rest.find(':'));
}

Service logs_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource group{Resource::Type::log_group, "logGroupName"};
    constexpr Resource by_arn{Resource::Type::log_group, "resourceArn"};
    constexpr Resource by_identifier{Resource::Type::log_group, "logGroupIdentifier"};
    const auto get_events = [](Call& call) { return with_log_events(call, log_stream_page); };
    const auto list_streams = [](Call& call) { return with_log_events(call, log_stream_list); };
    // Streams and events are not in the account store, so their operations do not write to it.
    return {
        "logs",
        "InvalidParameterException",
        {{"CreateLogGroup", aws_json, writes, needs("logs:CreateLogGroup", group), create_log_group},
         {"DeleteLogGroup", aws_json, writes, needs("logs:DeleteLogGroup", group), delete_log_group},
         {"DescribeLogGroups", aws_json, reads, needs("logs:DescribeLogGroups", any_resource),
          describe_log_groups},
         {"PutRetentionPolicy", aws_json, writes, needs("logs:PutRetentionPolicy", group), set_log_retention},
         {"DeleteRetentionPolicy", aws_json, writes, needs("logs:DeleteRetentionPolicy", group),
          set_log_retention},
         {"AssociateKmsKey", aws_json, writes, needs("logs:AssociateKmsKey", group), change_log_group_key},
         {"DisassociateKmsKey", aws_json, writes, needs("logs:DisassociateKmsKey", group),
          change_log_group_key},
         {"PutLogGroupDeletionProtection", aws_json, writes,
          needs("logs:PutLogGroupDeletionProtection", by_identifier), protect_log_group},
         {"TagResource", aws_json, writes, needs("logs:TagResource", by_arn), tag_log_group},
         {"UntagResource", aws_json, writes, needs("logs:UntagResource", by_arn), untag_log_group},
         {"ListTagsForResource", aws_json, reads, needs("logs:ListTagsForResource", by_arn),
          list_log_group_tags},
         {"TagLogGroup", aws_json, writes, needs("logs:TagLogGroup", group), tag_log_group},
         {"UntagLogGroup", aws_json, writes, needs("logs:UntagLogGroup", group), untag_log_group},
         {"ListTagsLogGroup", aws_json, reads, needs("logs:ListTagsLogGroup", group), list_log_group_tags},
         {"CreateLogStream", aws_json, reads, needs("logs:CreateLogStream", group), create_log_stream},
         {"DeleteLogStream", aws_json, reads, needs("logs:DeleteLogStream", group), delete_log_stream},
         {"DescribeLogStreams", aws_json, reads, needs("logs:DescribeLogStreams", group), list_streams},
         {"PutLogEvents", aws_json, reads, needs("logs:PutLogEvents", group), put_log_events},
         {"GetLogEvents", aws_json, reads, needs("logs:GetLogEvents", group), get_events},
         {"FilterLogEvents", aws_json, reads, needs("logs:FilterLogEvents", group), filter_events}}};
}

} // namespace gateway
