// CloudWatch's alarms, dashboards and their tags. CloudWatchMonitor evaluates the alarms. Dashboards are only
// stored.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cloudwatch/cloudwatch_monitor.h"
#include "aws/gateway/cloudwatch/metric_source.h"
#include "aws/gateway/service.h"
#include "base/enum_names.h"
#include "kafka/iam/cluster_access.h"
#include "metrics/catalogue.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr std::size_t max_alarms_or_dashboards = 5000;

MetricAlarm* find_alarm(const Call& call, const std::string& arn) {
    for (auto& [key, alarm] : call.store().cloudwatch.alarms)
        if (alarm.arn == arn) return &alarm;
    return nullptr;
}

std::string alarm_arn(const Call& call, const std::string& name) {
    return call.arn("cloudwatch", "alarm:" + name);
}

void add_cloudwatch_tags(const Call& call, std::map<std::string, std::string>& tags) {
    for (const Json& tag : array_at(call.in, "Tags"))
        tags[text_at(tag.as_object(), "Key")] = text_at(tag.as_object(), "Value");
    if (tags.size() > 50) throw_api_error("InvalidParameterValue", "A resource can have at most 50 tags.");
}

/// Adds the request that removes the alarm's copy from its cluster.
void remove_cluster_copy(const Call& call, const MetricAlarm& alarm, Call::ClusterRequests& requests) {
    if (alarm.has_no_copy) return;
    if (ClusterReconciler* its = find_cluster_metric(call.gateway, call.region, alarm.metric).reconciler)
        requests.emplace_back(its, api::RemoveAlarm{alarm.name});
}

/// A cluster's own alarms appear in the window and notify the user. Adds the request for such a copy, if the
/// cluster can evaluate the rule. Returns whether it can.
bool add_cluster_copy(const Call& call, const AlarmRule& rule, Call::ClusterRequests& requests) {
    const MetricQuery& query = rule.queries[0];
    const ClusterMetric source = find_cluster_metric(call.gateway, call.region, query.metric);
    const auto statistic = base::parse_enum<api::Statistic>(metrics::statistic_words, query.statistic);
    if (!call.in.contains("MetricName") || !source.reconciler || source.partition >= 0 || !statistic ||
        rule.datapoints_to_alarm != rule.periods || rule.missing_data == AlarmRule::MissingData::breaching)
        return false;
    const bool sums = statistic == api::Statistic::sum;
    requests.emplace_back(
        source.reconciler,
        api::SetAlarm{{call.text("AlarmName"), source.what, sums ? api::Statistic::average : *statistic,
                       rule.comparison, rule.threshold / (sums ? std::max(1, rule.period_s / 60) : 1),
                       rule.period_s, rule.periods},
                      {}});
    return true;
}

JsonObject put_alarm(Call& call) {
    MetricAlarm alarm;
    JsonObject definition = call.in;
    definition.erase("Tags");
    definition.emplace("ActionsEnabled", true);
    call.require_valid(base::read_json(definition, alarm, {}));
    alarm.arn = alarm_arn(call, alarm.name);
    Call::ClusterRequests requests;
    if (const MetricAlarm* before = find_alarm(call, alarm.arn)) {
        alarm.tags = before->tags; // As on AWS, an update ignores its Tags.
        remove_cluster_copy(call, *before, requests);
    } else if (call.store().cloudwatch.alarms.size() >= max_alarms_or_dashboards) {
        throw_api_error("LimitExceeded", "An account can have at most 5,000 alarms.");
    } else {
        add_cloudwatch_tags(call, alarm.tags);
    }
    std::vector<std::string> notes;
    alarm.has_no_copy = true;
    try {
        const AlarmRule rule = AlarmRule::parse(definition);
        for (const MetricQuery& query : rule.queries)
            if (query.expression.empty())
                notes.push_back(find_cluster_metric(call.gateway, call.region, query.metric).problem);
        alarm.has_no_copy = !add_cluster_copy(call, rule, requests);
    } catch (const MathError& error) {
        if (!error.is_unsupported) throw_api_error("ValidationError", error.message);
        notes.push_back(error.message);
    }
    return call.send_command(std::move(requests), [alarm, notes](Call& again,
                                                                 const Call::ClusterResponses& responses) {
        for (const std::string& note : notes)
            if (!note.empty())
                again.add_note(fmt::format("The alarm {} is stored, but lacks data. {}", alarm.name, note));
        auto& alarms = again.store().cloudwatch.alarms;
        std::erase_if(alarms, [&](const auto& entry) { return entry.second.arn == alarm.arn; });
        MetricAlarm& stored = alarms[alarm.arn] = alarm;
        // The cluster may be starting, or have an alarm of its own with this name.
        stored.has_no_copy = alarm.has_no_copy || responses.back().is<api::Failed>();
        return JsonObject();
    });
}

bool has_action_with_prefix(const MetricAlarm& alarm, const std::string& prefix) {
    for (const char* list : {"OKActions", "AlarmActions", "InsufficientDataActions"})
        for (const std::string& action : texts_at(alarm.other_members, list))
            if (action.starts_with(prefix)) return true;
    return prefix.empty();
}

JsonObject describe_alarms(Call& call) {
    const auto allows = [&](const char* list, const std::string& value) {
        return array_at(call.in, list).empty() || std::ranges::count(texts_at(call.in, list), value) > 0;
    };
    std::map<std::string, JsonObject> by_arn;
    for (const auto& [key, alarm] : call.store().cloudwatch.alarms) {
        const CloudWatchMonitor::AlarmStatus status = call.gateway.cloudwatch().status(alarm.arn);
        const std::string_view state = base::name_of_enum(metrics::state_words, status.verdict.state);
        if (!(call.by_owner || iam::region_of(alarm.arn) == call.region) ||
            !alarm.name.starts_with(call.text("AlarmNamePrefix")) || !allows("AlarmNames", alarm.name) ||
            !allows("AlarmTypes", "MetricAlarm") || call.text("StateValue", state) != state ||
            !has_action_with_prefix(alarm, call.text("ActionPrefix")))
            continue;
        JsonObject& shown = by_arn[alarm.arn] = to_json(alarm);
        shown.erase("riparium");
        shown["StateValue"] = state;
        shown["StateReason"] = status.verdict.reason;
        if (status.since > 0) shown["StateUpdatedTimestamp"] = call.time(status.since);
    }
    JsonArray all;
    for (auto& [arn, shown] : by_arn) all.push_back(std::move(shown));
    call.in["MaxResults"] = call.number("MaxRecords", 100);
    return call.page("MetricAlarms", all);
}

JsonObject delete_alarms(Call& call) {
    Call::ClusterRequests requests;
    for (const std::string& name : texts_at(call.in, "AlarmNames"))
        if (const MetricAlarm* alarm = find_alarm(call, alarm_arn(call, name)))
            remove_cluster_copy(call, *alarm, requests);
    return call.send_command(std::move(requests), [](Call& again, const Call::ClusterResponses&) {
        for (const std::string& name : texts_at(again.in, "AlarmNames")) {
            const std::string arn = alarm_arn(again, name);
            std::erase_if(again.store().cloudwatch.alarms,
                          [&](const auto& entry) { return entry.second.arn == arn; });
            again.gateway.cloudwatch().forget(arn);
        }
        return JsonObject();
    });
}

JsonObject set_alarm_state(Call& call) {
    const MetricAlarm* alarm = find_alarm(call, alarm_arn(call, call.text("AlarmName")));
    if (!alarm)
        throw ApiError{
            404, "ResourceNotFound", fmt::format("There is no alarm {}.", call.text("AlarmName")), {}};
    call.gateway.cloudwatch().set_state(
        *alarm, {base::parse_enum<api::AlarmState>(metrics::state_words, call.text("StateValue")).value(),
                 call.text("StateReason")});
    return {};
}

// ---- dashboards

std::string dashboard_arn(std::string_view name) {
    return fmt::format("arn:aws:cloudwatch::{}:dashboard/{}", iam::account_id, name);
}

JsonObject put_dashboard(Call& call) {
    const auto body = base::parse_object(call.text("DashboardBody"));
    if (!body || !body->contains("widgets") || !body->at("widgets").is_array())
        throw_api_error("InvalidParameterInput",
                        "DashboardBody must be a JSON object with the array \"widgets\".");
    auto& all = call.store().cloudwatch.dashboards;
    const auto [entry, is_new] = all.try_emplace(call.text("DashboardName"));
    if (all.size() > max_alarms_or_dashboards)
        throw_api_error("LimitExceeded", "An account can have at most 5,000 dashboards.");
    if (is_new) add_cloudwatch_tags(call, entry->second.tags);
    entry->second.body = call.text("DashboardBody");
    entry->second.modified = call.now;
    return {{"DashboardValidationMessages", JsonArray()}};
}

JsonObject get_dashboard(Call& call) {
    const std::string name = call.text("DashboardName");
    const CloudWatchDashboard* found = find_in(call.store().cloudwatch.dashboards, name);
    if (!found)
        throw ApiError{404, "ResourceNotFound", fmt::format("Dashboard {} does not exist.", name), {}};
    return {{"DashboardName", name}, {"DashboardArn", dashboard_arn(name)}, {"DashboardBody", found->body}};
}

JsonObject list_dashboards(Call& call) {
    JsonArray all;
    for (const auto& [name, dashboard] : call.store().cloudwatch.dashboards)
        if (name.starts_with(call.text("DashboardNamePrefix")))
            all.push_back(JsonObject{{"DashboardName", name},
                                     {"DashboardArn", dashboard_arn(name)},
                                     {"LastModified", call.time(dashboard.modified)},
                                     {"Size", dashboard.body.size()}});
    return call.page("DashboardEntries", all);
}

JsonObject delete_dashboards(Call& call) {
    for (const std::string& name : texts_at(call.in, "DashboardNames"))
        call.store().cloudwatch.dashboards.erase(name);
    return {};
}

// ---- tags

std::map<std::string, std::string>& cloudwatch_tags(const Call& call) {
    const std::string arn = call.text("ResourceARN");
    if (MetricAlarm* alarm = find_alarm(call, arn)) return alarm->tags;
    for (auto& [name, dashboard] : call.store().cloudwatch.dashboards)
        if (dashboard_arn(name) == arn) return dashboard.tags;
    throw ApiError{
        404, "ResourceNotFoundException", fmt::format("There is no alarm or dashboard {}.", arn), {}};
}

JsonObject list_cloudwatch_tags(Call& call) {
    JsonArray all;
    for (const auto& [key, value] : cloudwatch_tags(call))
        all.push_back(JsonObject{{"Key", key}, {"Value", value}});
    return {{"Tags", all}};
}

JsonObject tag_cloudwatch_resource(Call& call) {
    add_cloudwatch_tags(call, cloudwatch_tags(call));
    return {};
}

JsonObject untag_cloudwatch_resource(Call& call) {
    auto& tags = cloudwatch_tags(call);
    for (const std::string& key : texts_at(call.in, "TagKeys")) tags.erase(key);
    return {};
}

} // namespace

std::vector<Operation> cloudwatch_alarm_operations() {
    using enum Effect;
    constexpr Protocols both = Protocols::aws_json | Protocols::aws_query;
    constexpr Resource alarm{Resource::Type::alarm, "AlarmName"},
        each_alarm{Resource::Type::alarm, "AlarmNames"},
        dashboard{Resource::Type::dashboard, "DashboardName"},
        each_dashboard{Resource::Type::dashboard, "DashboardNames"},
        tagged{Resource::Type::arn, "ResourceARN"};
    return {
        {"PutMetricAlarm", both, writes, needs("cloudwatch:PutMetricAlarm", alarm), put_alarm},
        {"DescribeAlarms", both, reads, needs("cloudwatch:DescribeAlarms", any_resource), describe_alarms},
        {"DeleteAlarms", both, writes, needs("cloudwatch:DeleteAlarms", each_alarm), delete_alarms},
        {"SetAlarmState", both, writes, needs("cloudwatch:SetAlarmState", alarm), set_alarm_state},
        {"PutDashboard", both, writes, needs("cloudwatch:PutDashboard", dashboard), put_dashboard},
        {"GetDashboard", both, reads, needs("cloudwatch:GetDashboard", dashboard), get_dashboard},
        {"ListDashboards", both, reads, needs("cloudwatch:ListDashboards", any_resource), list_dashboards},
        {"DeleteDashboards", both, writes, needs("cloudwatch:DeleteDashboards", each_dashboard),
         delete_dashboards},
        {"ListTagsForResource", both, reads, needs("cloudwatch:ListTagsForResource", tagged),
         list_cloudwatch_tags},
        {"TagResource", both, writes, needs("cloudwatch:TagResource", tagged), tag_cloudwatch_resource},
        {"UntagResource", both, writes, needs("cloudwatch:UntagResource", tagged),
         untag_cloudwatch_resource}};
}

} // namespace gateway
