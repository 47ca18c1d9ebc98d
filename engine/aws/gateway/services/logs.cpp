// CloudWatch Logs. A log group shows the events that were put into it, and the broker and authorizer logs
// of the clusters that deliver to it.
#include "aws/types/logs.h"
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
#include <fmt/ranges.h>

namespace gateway {
namespace {

constexpr base::TimestampMs log_day_ms = 86'400'000;
/// AWS's limit for a response. Each event counts as its message plus the overhead.
constexpr std::size_t max_log_batch_bytes = 1 << 20, log_event_overhead = 26;

/// `id` is a name or an ARN.
LogGroup& log_group_of(const Call& call, const std::string& id) {
    LogGroup* group = find_in(call.store().logs.groups, log_group_name(id));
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

std::map<std::string, LogStream> streams_of(const LogFiles& files) {
    auto streams = files.streams();
    if (!streams) require_log_files(streams.error());
    return std::move(*streams);
}

[[noreturn]] void throw_no_log_stream() {
    throw_api_error("ResourceNotFoundException", "The specified log stream does not exist.");
}

// ---- Groups

void set_log_group_key(const Call& call, LogGroup& group, const std::string& key) {
    if (!key.empty() && call.is_strict() && !call.store().kms.find(key))
        throw_api_error("InvalidParameterException", fmt::format("The key {} does not exist.", key));
    group.kms_key = key;
}

void create_log_group(Call& call, const aws::logs::CreateLogGroup& in) {
    if (call.store().logs.groups.contains(in.log_group_name))
        throw_api_error("ResourceAlreadyExistsException", "The specified log group already exists");
    LogGroup& group = call.store().logs.groups[in.log_group_name] = {in.log_group_name, call.now};
    if (in.log_group_class.is_set()) group.log_class = *in.log_group_class;
    group.deletion_protection = *in.deletion_protection_enabled;
    set_log_group_key(call, group, *in.kms_key_id);
    add_resource_tags(call, group.tags, *in.tags);
}

void delete_log_group(Call& call, const aws::logs::DeleteLogGroup& in) {
    const LogGroup group = log_group_of(call, in.log_group_name);
    if (group.deletion_protection)
        throw_api_error("ValidationException", "The log group has deletion protection. Disable it first.");
    require_log_files(log_files_of(call, group).remove_all());
    call.store().logs.groups.erase(group.name);
}

JsonObject describe_log_groups(Call& call, const aws::logs::DescribeLogGroups& in) {
    std::vector<std::string> wanted = *in.log_group_identifiers;
    for (std::string& id : wanted) id = log_group_name(id);

    JsonArray all;
    for (const auto& [name, group] : call.store().logs.groups) {
        if (!name.starts_with(*in.log_group_name_prefix) ||
            name.find(*in.log_group_name_pattern) == name.npos ||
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

void set_log_retention(Call& call, const aws::logs::PutRetentionPolicy& in) {
    constexpr std::int32_t allowed[] = {1,   3,   5,   7,   14,   30,   60,   90,   120,  150,  180,
                                        365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653};
    if (std::ranges::count(allowed, in.retention_in_days) == 0) {
        throw_api_error(
            "InvalidParameterException",
            fmt::format("Invalid retention value. Valid values are: [{}]", fmt::join(allowed, ", ")));
    }
    log_group_of(call, in.log_group_name).retention_days = static_cast<std::int32_t>(in.retention_in_days);
}

void delete_log_retention(Call& call, const aws::logs::DeleteRetentionPolicy& in) {
    log_group_of(call, in.log_group_name).retention_days.reset();
}

void associate_log_key(Call& call, const aws::logs::AssociateKmsKey& in) {
    set_log_group_key(call, log_group_of(call, in.log_group_name), in.kms_key_id);
}

void disassociate_log_key(Call& call, const aws::logs::DisassociateKmsKey& in) {
    log_group_of(call, in.log_group_name).kms_key.clear();
}

void protect_log_group(Call& call, const aws::logs::PutLogGroupDeletionProtection& in) {
    log_group_of(call, in.log_group_identifier).deletion_protection = in.deletion_protection_enabled;
}

/// Each operation on tags has two versions, whose requests identify the group by its name or by its ARN.
template <class Request>
void tag_log_group(Call& call, const Request& in) {
    const auto& [group_id, tags] = in;
    add_resource_tags(call, log_group_of(call, group_id).tags, tags);
}

template <class Request>
void untag_log_group(Call& call, const Request& in) {
    const auto& [group_id, keys] = in;
    remove_resource_tags(log_group_of(call, group_id).tags, keys);
}

template <class Request>
typename Request::Response list_log_group_tags(Call& call, const Request& in) {
    const auto& [group_id] = in;
    return {.tags = log_group_of(call, group_id).tags};
}

// ---- Writing events

void create_log_stream(Call& call, const aws::logs::CreateLogStream& in) {
    LogFiles files = log_files_of(call, log_group_of(call, in.log_group_name));
    if (streams_of(files).contains(in.log_stream_name))
        throw_api_error("ResourceAlreadyExistsException", "The specified log stream already exists");
    require_log_files(files.create_stream(in.log_stream_name, call.now));
}

void delete_log_stream(Call& call, const aws::logs::DeleteLogStream& in) {
    LogFiles files = log_files_of(call, log_group_of(call, in.log_group_name));
    if (!streams_of(files).contains(in.log_stream_name)) throw_no_log_stream();
    require_log_files(files.delete_stream(in.log_stream_name));
}

aws::logs::PutLogEvents::Response put_log_events(Call& call, const aws::logs::PutLogEvents& in) {
    const LogGroup& group = log_group_of(call, in.log_group_name);
    LogFiles files = log_files_of(call, group);
    if (!streams_of(files).contains(in.log_stream_name)) throw_no_log_stream();

    std::vector<LogEvent> accepted;
    aws::Member<aws::logs::RejectedLogEventsInfo> rejected;
    base::TimestampMs previous = 0;
    for (std::size_t i = 0; i < in.log_events.size(); ++i) {
        const base::TimestampMs time = *in.log_events[i].timestamp;
        if (time < std::exchange(previous, time)) {
            throw_api_error("InvalidParameterException",
                            "Log events in a single PutLogEvents request must be in chronological order.");
        }
        if (time < call.now - 14 * log_day_ms)
            rejected.edit().too_old_log_event_end_index = i + 1;
        else if (time < retention_start(call, group))
            rejected.edit().expired_log_event_end_index = i + 1;
        else if (time <= call.now + log_day_ms / 12)
            accepted.push_back({in.log_stream_name, time, call.now, *in.log_events[i].message});
        else if (!rejected->too_new_log_event_start_index.is_set())
            rejected.edit().too_new_log_event_start_index = i;
    }

    require_log_files(files.append(accepted));
    // AWS no longer checks sequence tokens.
    return {.next_sequence_token = std::to_string(call.now), .rejected_log_events_info = rejected};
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

void add_broker_events(const std::string& cluster, api::LogKind kind, const api::LogsResponse& response,
                       std::vector<LogEvent>& events) {
    constexpr std::string_view broker = "broker-";
    for (const auto& [id, line] : response.events) {
        if (!api::is_delivered_in(kind, line)) continue;
        events.push_back({fmt::format("{}-Broker-{}{}", cluster, line.node.substr(broker.size()),
                                      kind == api::LogKind::broker ? "" : "-Authorizer"),
                          line.time_ms, line.time_ms, broker_log_text(line), static_cast<std::int64_t>(id)});
    }
}

/// Text that sorts as the events do. It is their eventId and the basis of GetLogEvents' tokens.
std::string log_event_key(const LogEvent& event) {
    return fmt::format("{:013}{:019}", event.time, event.id);
}

/// Passes the group's stored events and broker logs to `then`, oldest first.
template <class Request>
JsonObject with_log_events(Call& call, const Request& in, base::TimestampMs since,
                           JsonObject (*then)(Call&, const Request&, const std::vector<LogEvent>&)) {
    const std::string group = log_group_of(call, in.log_group_name).name;

    Call::ClusterRequests requests;
    std::vector<std::pair<std::string, api::LogKind>> sources;
    for (const auto& [arn, cluster] : call.store().msk.clusters) {
        for (const api::LogKind kind : api::log_kinds) {
            const msk::BrokerLogs delivery = log_destinations(cluster.info, kind);
            if (delivery.to_cloudwatch != true || delivery.log_group != group ||
                !call.gateway.reconciler(arn))
                continue;

            requests.emplace_back(
                call.gateway.reconciler(arn),
                api::ReadLogs{.category = kind == api::LogKind::broker ? "" : api::authorizer_category,
                              .since_ms = since,
                              .limit = 10'000});
            std::ranges::replace(sources.emplace_back(arn.substr(arn.find('/') + 1), kind).first, '/', '-');
        }
    }

    return call.send_command(std::move(requests), [in, since, sources, then](
                                                      Call& again, const Call::ClusterResponses& responses) {
        const LogGroup& current = log_group_of(again, in.log_group_name);
        auto events = log_files_of(again, current).read();
        if (!events) require_log_files(events.error());

        for (std::size_t i = 0; i < responses.size(); ++i) {
            if (const auto* response = responses[i].get_if<api::LogsResponse>())
                add_broker_events(sources[i].first, sources[i].second, *response, *events);
        }

        const base::TimestampMs start = std::max(since, retention_start(again, current));
        std::erase_if(*events, [start](const LogEvent& event) { return event.time < start; });
        std::ranges::sort(*events, {}, [](const LogEvent& event) { return std::pair(event.time, event.id); });
        return then(again, in, *events);
    });
}

JsonObject filtered_log_events(Call& call, const aws::logs::FilterLogEvents& in,
                               const std::vector<LogEvent>& events) {
    const std::vector<std::string>& streams = *in.log_stream_names;
    std::vector<aws::logs::FilteredLogEvent> all;
    for (const LogEvent& event : events) {
        if (event.time <= in.end_time.value_or(event.time) &&
            event.stream.starts_with(*in.log_stream_name_prefix) &&
            (streams.empty() || std::ranges::count(streams, event.stream) > 0) &&
            matches_filter_pattern(*in.filter_pattern, event.message)) {
            all.push_back({.log_stream_name = event.stream,
                           .timestamp = event.time,
                           .message = event.message,
                           .ingestion_time = event.ingested,
                           .event_id = log_event_key(event)});
        }
    }

    call.in.emplace("limit", 10'000);
    return call.page(aws::logs::FilterLogEvents::Response{.events = std::move(all)});
}

JsonObject filter_events(Call& call, const aws::logs::FilterLogEvents& in) {
    if (in.filter_pattern->find_first_of("{[%") == 0) {
        throw_api_error("InvalidParameterException",
                        "Riparium supports only filter patterns that consist of plain terms.");
    }
    return with_log_events(call, in, *in.start_time, filtered_log_events);
}

/// The token "f/KEY" continues after an event and "b/KEY" before it. As on AWS, the end of the stream returns
/// the token that was sent.
JsonObject log_stream_page(Call& call, const aws::logs::GetLogEvents& in,
                           const std::vector<LogEvent>& events) {
    const std::string stream = in.log_stream_name, token = *in.next_token;
    if (!token.empty() && !token.starts_with("f/") && !token.starts_with("b/"))
        throw_api_error("InvalidParameterException", "The specified nextToken is invalid.");

    const bool forward = token.empty() ? *in.start_from_head : token[0] == 'f';
    const std::string mark = token.empty() ? "0" : token.substr(2);
    if (std::ranges::count(events, stream, &LogEvent::stream) == 0 &&
        !streams_of(log_files_of(call, log_group_of(call, in.log_group_name))).contains(stream))
        throw_no_log_stream();

    std::vector<const LogEvent*> page;
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < events.size() && std::ssize(page) < in.limit.value_or(10'000); ++i) {
        const LogEvent& event = events[forward ? i : events.size() - 1 - i];
        if (event.stream != stream || event.time >= in.end_time.value_or(event.time + 1)) continue;
        if (!token.empty() && (forward ? log_event_key(event) <= mark : log_event_key(event) >= mark))
            continue;
        if ((bytes += event.message.size() + log_event_overhead) > max_log_batch_bytes && !page.empty())
            break;
        page.push_back(&event);
    }
    if (!forward) std::ranges::reverse(page);

    std::vector<aws::logs::OutputLogEvent> all;
    for (const LogEvent* event : page) {
        all.push_back(
            {.timestamp = event->time, .message = event->message, .ingestion_time = event->ingested});
    }
    return call.encode(aws::logs::GetLogEvents::Response{
        .events = std::move(all),
        .next_forward_token = "f/" + (page.empty() ? mark : log_event_key(*page.back())),
        .next_backward_token = "b/" + (page.empty() ? mark : log_event_key(*page.front()))});
}

JsonObject get_log_events(Call& call, const aws::logs::GetLogEvents& in) {
    return with_log_events(call, in, *in.start_time, log_stream_page);
}

JsonObject log_stream_list(Call& call, const aws::logs::DescribeLogStreams& in,
                           const std::vector<LogEvent>& events) {
    const LogGroup& group = log_group_of(call, in.log_group_name);
    std::map<std::string, aws::logs::LogStream> streams;
    for (const auto& [name, stream] : streams_of(log_files_of(call, group)))
        streams[name].creation_time = stream.created;

    for (const LogEvent& event : events) {
        aws::logs::LogStream& stream = streams[event.stream];
        // A broker's stream exists only through its events.
        if (!stream.creation_time.is_set()) stream.creation_time = event.time;
        if (!stream.first_event_timestamp.is_set()) stream.first_event_timestamp = event.time;
        stream.last_event_timestamp = event.time;
        if (!stream.last_ingestion_time.is_set() || *stream.last_ingestion_time < event.ingested)
            stream.last_ingestion_time = event.ingested;
    }

    std::vector<aws::logs::LogStream> all;
    for (auto& [name, stream] : streams) {
        stream.log_stream_name = name;
        stream.arn = call.arn("logs", fmt::format("log-group:{}:log-stream:{}", group.name, name));
        if (name.starts_with(*in.log_stream_name_prefix)) all.push_back(std::move(stream));
    }

    if (*in.order_by == "LastEventTime")
        std::ranges::stable_sort(all, {}, [](const auto& it) { return *it.last_event_timestamp; });
    if (*in.descending) std::ranges::reverse(all);
    return call.page(aws::logs::DescribeLogStreams::Response{.log_streams = all});
}

JsonObject describe_log_streams(Call& call, const aws::logs::DescribeLogStreams& in) {
    return with_log_events(call, in, 0, log_stream_list);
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
    using enum Effect;
    constexpr Resource group{Resource::Type::log_group, "logGroupName"};
    constexpr Resource by_arn{Resource::Type::log_group, "resourceArn"};
    constexpr Resource by_identifier{Resource::Type::log_group, "logGroupIdentifier"};

    // Streams and events are not in the account store, so their operations do not write to it.
    return {"logs",
            "InvalidParameterException",
            {{writes, needs("logs:CreateLogGroup", group), create_log_group},
             {writes, needs("logs:DeleteLogGroup", group), delete_log_group},
             {reads, needs("logs:DescribeLogGroups", any_resource), describe_log_groups},
             {writes, needs("logs:PutRetentionPolicy", group), set_log_retention},
             {writes, needs("logs:DeleteRetentionPolicy", group), delete_log_retention},
             {writes, needs("logs:AssociateKmsKey", group), associate_log_key},
             {writes, needs("logs:DisassociateKmsKey", group), disassociate_log_key},
             {writes, needs("logs:PutLogGroupDeletionProtection", by_identifier), protect_log_group},
             {writes, needs("logs:TagResource", by_arn), tag_log_group<aws::logs::TagResource>},
             {writes, needs("logs:UntagResource", by_arn), untag_log_group<aws::logs::UntagResource>},
             {reads, needs("logs:ListTagsForResource", by_arn),
              list_log_group_tags<aws::logs::ListTagsForResource>},
             {writes, needs("logs:TagLogGroup", group), tag_log_group<aws::logs::TagLogGroup>},
             {writes, needs("logs:UntagLogGroup", group), untag_log_group<aws::logs::UntagLogGroup>},
             {reads, needs("logs:ListTagsLogGroup", group), list_log_group_tags<aws::logs::ListTagsLogGroup>},
             {reads, needs("logs:CreateLogStream", group), create_log_stream},
             {reads, needs("logs:DeleteLogStream", group), delete_log_stream},
             {reads, needs("logs:DescribeLogStreams", group), describe_log_streams},
             {reads, needs("logs:PutLogEvents", group), put_log_events},
             {reads, needs("logs:GetLogEvents", group), get_log_events},
             {reads, needs("logs:FilterLogEvents", group), filter_events}}};
}

} // namespace gateway
