// CloudWatch's alarms, dashboards and their tags. CloudWatchMonitor evaluates the alarms. Dashboards are only
// stored.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cloudwatch/cloudwatch_monitor.h"
#include "aws/gateway/cloudwatch/metric_source.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "base/enum_names.h"
#include "kafka/iam/cluster_access.h"
#include "metrics/catalogue.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr std::size_t max_alarms_or_dashboards = 5000;

MetricAlarm* find_alarm(const Call& call, const std::string& arn) {
    auto& alarms = call.store().cloudwatch.alarms;
    const auto found = alarms.find(arn);
    return found == alarms.end() ? nullptr : &found->second;
}

std::string alarm_arn(const Call& call, const std::string& name) {
    return call.arn("cloudwatch", "alarm:" + name);
}

void add_cloudwatch_tags(ResourceTags& tags, const std::vector<aws::monitoring::Tag>& added) {
    for (const auto& tag : added) tags[*tag.key] = *tag.value;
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
bool add_cluster_copy(const Call& call, const aws::monitoring::PutMetricAlarm& in, const AlarmRule& rule,
                      Call::ClusterRequests& requests) {
    const MetricQuery& query = rule.queries[0];
    const ClusterMetric source = find_cluster_metric(call.gateway, call.region, query.metric);
    const auto statistic = base::parse_enum<api::Statistic>(metrics::statistic_words, query.statistic);
    if (!in.metric_name.is_set() || !source.reconciler || source.partition >= 0 || !statistic ||
        rule.datapoints_to_alarm != rule.periods)
        return false;

    const bool sums = statistic == api::Statistic::sum;
    const api::Alarm copy{.name = in.alarm_name,
                          .what = source.what,
                          .statistic = sums ? api::Statistic::average : *statistic,
                          .comparison = rule.comparison,
                          .threshold = rule.threshold / (sums ? std::max(1, rule.period_s / 60) : 1),
                          .period_s = rule.period_s,
                          .periods = rule.periods,
                          .treat_missing_data = rule.missing_data};
    requests.emplace_back(source.reconciler, api::SetAlarm{copy, {}});
    return true;
}

JsonObject put_alarm(Call& call, const aws::monitoring::PutMetricAlarm& in) {
    MetricAlarm alarm;
    JsonObject definition = call.in;
    definition.erase("Tags");
    definition.emplace("ActionsEnabled", true);
    call.require_valid(base::read_json(definition, alarm, {}));

    alarm.arn = alarm_arn(call, alarm.name);
    alarm.other_members[alarm_updated_member] = call.now;
    for (const char* list : alarm_action_lists) {
        for (const std::string& action : texts_at(definition, list)) {
            if (const std::string problem = alarm_action_problem(alarm.arn, action); !problem.empty()) {
                throw_api_error("ValidationError",
                                fmt::format("{} cannot have {}. {}", list, action, problem));
            }
        }
    }

    Call::ClusterRequests requests;
    if (const MetricAlarm* before = find_alarm(call, alarm.arn)) {
        alarm.tags = before->tags; // As on AWS, an update ignores its Tags.
        remove_cluster_copy(call, *before, requests);
    } else if (call.store().cloudwatch.alarms.size() >= max_alarms_or_dashboards) {
        throw_api_error("LimitExceeded", "An account can have at most 5,000 alarms.");
    } else {
        add_cloudwatch_tags(alarm.tags, *in.tags);
    }

    std::vector<std::string> notes;
    alarm.has_no_copy = true;
    try {
        const AlarmRule rule = AlarmRule::parse(definition);
        for (const MetricQuery& query : rule.queries) {
            if (query.expression.empty())
                notes.push_back(find_cluster_metric(call.gateway, call.region, query.metric).problem);
        }
        alarm.has_no_copy = !add_cluster_copy(call, in, rule, requests);
    } catch (const MathError& error) {
        if (!error.is_unsupported) throw_api_error("ValidationError", error.message);
        notes.push_back(error.message);
    }

    return call.send_command(std::move(requests), [alarm, notes](Call& again,
                                                                 const Call::ClusterResponses& responses) {
        for (const std::string& note : notes) {
            if (!note.empty())
                again.add_note(fmt::format("The alarm {} is stored, but lacks data. {}", alarm.name, note));
        }

        auto& alarms = again.store().cloudwatch.alarms;
        MetricAlarm& stored = alarms[alarm.arn] = alarm;
        // The cluster may be starting, or have an alarm of its own with this name.
        stored.has_no_copy = alarm.has_no_copy || responses.back().is<api::Failed>();
        return JsonObject();
    });
}

bool has_action_with_prefix(const MetricAlarm& alarm, const std::string& prefix) {
    for (const char* list : alarm_action_lists) {
        for (const std::string& action : texts_at(alarm.other_members, list))
            if (action.starts_with(prefix)) return true;
    }
    return prefix.empty();
}

JsonObject describe_alarms(Call& call, const aws::monitoring::DescribeAlarms& in) {
    const auto allows = [](const std::vector<std::string>& list, const std::string& value) {
        return list.empty() || std::ranges::count(list, value) > 0;
    };

    std::map<std::string, JsonObject> by_arn;
    for (const auto& [key, alarm] : call.store().cloudwatch.alarms) {
        const CloudWatchMonitor::AlarmStatus status = call.gateway.cloudwatch().status(alarm.arn);
        const std::string state(base::name_of_enum(metrics::state_words, status.verdict.state));
        if (!(call.by_owner || iam::region_of(alarm.arn) == call.region) ||
            !alarm.name.starts_with(*in.alarm_name_prefix) || !allows(*in.alarm_names, alarm.name) ||
            !allows(*in.alarm_types, "MetricAlarm") || in.state_value.value_or(state) != state ||
            !has_action_with_prefix(alarm, *in.action_prefix))
            continue;

        JsonObject& shown = by_arn[alarm.arn] = to_json(alarm);
        shown.erase("riparium");
        if (shown.contains(alarm_updated_member))
            shown[alarm_updated_member] = call.time(number_at(shown, alarm_updated_member));
        shown["StateValue"] = state;
        shown["StateReason"] = status.verdict.reason;
        if (status.since > 0) shown["StateUpdatedTimestamp"] = call.time(status.since);
    }

    JsonArray all;
    for (auto& [arn, shown] : by_arn) all.push_back(std::move(shown));
    call.in["MaxResults"] = in.max_records.value_or(100);
    return call.page("MetricAlarms", all);
}

JsonObject delete_alarms(Call& call, const aws::monitoring::DeleteAlarms& in) {
    Call::ClusterRequests requests;
    for (const std::string& name : in.alarm_names) {
        if (const MetricAlarm* alarm = find_alarm(call, alarm_arn(call, name)))
            remove_cluster_copy(call, *alarm, requests);
    }

    return call.send_command(std::move(requests), [in](Call& again, const Call::ClusterResponses&) {
        for (const std::string& name : in.alarm_names) {
            const std::string arn = alarm_arn(again, name);
            std::erase_if(again.store().cloudwatch.alarms,
                          [&](const auto& entry) { return entry.second.arn == arn; });
            again.gateway.cloudwatch().forget(arn);
        }
        return JsonObject();
    });
}

void set_alarm_state(Call& call, const aws::monitoring::SetAlarmState& in) {
    const MetricAlarm* alarm = find_alarm(call, alarm_arn(call, in.alarm_name));
    if (!alarm)
        throw ApiError{404, "ResourceNotFound", fmt::format("There is no alarm {}.", in.alarm_name), {}};
    call.gateway.cloudwatch().set_state(
        *alarm,
        {base::parse_enum<api::AlarmState>(metrics::state_words, in.state_value).value(), in.state_reason});
}

template <class Request, bool enabled>
void set_actions_enabled(Call& call, const Request& in) {
    for (const std::string& name : in.alarm_names) {
        if (MetricAlarm* alarm = find_alarm(call, alarm_arn(call, name)))
            alarm->other_members["ActionsEnabled"] = enabled;
    }
}

// ---- dashboards

std::string dashboard_arn(std::string_view name) {
    return fmt::format("arn:aws:cloudwatch::{}:dashboard/{}", iam::account_id, name);
}

aws::monitoring::PutDashboard::Response put_dashboard(Call& call, const aws::monitoring::PutDashboard& in) {
    const auto body = base::parse_object(in.dashboard_body);
    if (!body || !body->contains("widgets") || !body->at("widgets").is_array()) {
        throw_api_error("InvalidParameterInput",
                        "DashboardBody must be a JSON object with the array \"widgets\".");
    }

    auto& all = call.store().cloudwatch.dashboards;
    const auto [entry, is_new] = all.try_emplace(in.dashboard_name);
    if (all.size() > max_alarms_or_dashboards)
        throw_api_error("LimitExceeded", "An account can have at most 5,000 dashboards.");

    if (is_new) add_cloudwatch_tags(entry->second.tags, *in.tags);
    entry->second.body = in.dashboard_body;
    entry->second.modified = call.now;
    return {std::vector<aws::monitoring::DashboardValidationMessage>()};
}

aws::monitoring::GetDashboard::Response get_dashboard(Call& call, const aws::monitoring::GetDashboard& in) {
    const std::string& name = in.dashboard_name;
    const CloudWatchDashboard* found = find_in(call.store().cloudwatch.dashboards, name);
    if (!found)
        throw ApiError{404, "ResourceNotFound", fmt::format("Dashboard {} does not exist.", name), {}};
    return {.dashboard_arn = dashboard_arn(name), .dashboard_body = found->body, .dashboard_name = name};
}

JsonObject list_dashboards(Call& call, const aws::monitoring::ListDashboards& in) {
    std::vector<aws::monitoring::DashboardEntry> all;
    for (const auto& [name, dashboard] : call.store().cloudwatch.dashboards) {
        if (name.starts_with(*in.dashboard_name_prefix)) {
            all.push_back({.dashboard_name = name,
                           .dashboard_arn = dashboard_arn(name),
                           .last_modified = dashboard.modified,
                           .size = std::ssize(dashboard.body)});
        }
    }
    return call.page(aws::monitoring::ListDashboards::Response{.dashboard_entries = all});
}

void delete_dashboards(Call& call, const aws::monitoring::DeleteDashboards& in) {
    for (const std::string& name : in.dashboard_names) call.store().cloudwatch.dashboards.erase(name);
}

// ---- tags

ResourceTags& cloudwatch_tags(const Call& call, const std::string& arn) {
    if (MetricAlarm* alarm = find_alarm(call, arn)) return alarm->tags;
    for (auto& [name, dashboard] : call.store().cloudwatch.dashboards)
        if (dashboard_arn(name) == arn) return dashboard.tags;
    throw ApiError{
        404, "ResourceNotFoundException", fmt::format("There is no alarm or dashboard {}.", arn), {}};
}

aws::monitoring::ListTagsForResource::Response
list_cloudwatch_tags(Call& call, const aws::monitoring::ListTagsForResource& in) {
    return {.tags = resource_tag_list<aws::monitoring::Tag>(cloudwatch_tags(call, in.resource_arn))};
}

void tag_cloudwatch_resource(Call& call, const aws::monitoring::TagResource& in) {
    add_cloudwatch_tags(cloudwatch_tags(call, in.resource_arn), in.tags);
}

void untag_cloudwatch_resource(Call& call, const aws::monitoring::UntagResource& in) {
    remove_resource_tags(cloudwatch_tags(call, in.resource_arn), in.tag_keys);
}

} // namespace

std::vector<Operation> cloudwatch_alarm_operations() {
    using enum Effect;
    constexpr Resource alarm{Resource::Type::alarm, "AlarmName"},
        each_alarm{Resource::Type::alarm, "AlarmNames"},
        dashboard{Resource::Type::dashboard, "DashboardName"},
        each_dashboard{Resource::Type::dashboard, "DashboardNames"},
        tagged{Resource::Type::arn, "ResourceARN"};

    return {{writes, needs("cloudwatch:PutMetricAlarm", alarm), put_alarm},
            {reads, needs("cloudwatch:DescribeAlarms", any_resource), describe_alarms},
            {writes, needs("cloudwatch:DeleteAlarms", each_alarm), delete_alarms},
            {writes, needs("cloudwatch:SetAlarmState", alarm), set_alarm_state},
            {writes, needs("cloudwatch:EnableAlarmActions", each_alarm),
             set_actions_enabled<aws::monitoring::EnableAlarmActions, true>},
            {writes, needs("cloudwatch:DisableAlarmActions", each_alarm),
             set_actions_enabled<aws::monitoring::DisableAlarmActions, false>},
            {writes, needs("cloudwatch:PutDashboard", dashboard), put_dashboard},
            {reads, needs("cloudwatch:GetDashboard", dashboard), get_dashboard},
            {reads, needs("cloudwatch:ListDashboards", any_resource), list_dashboards},
            {writes, needs("cloudwatch:DeleteDashboards", each_dashboard), delete_dashboards},
            {reads, needs("cloudwatch:ListTagsForResource", tagged), list_cloudwatch_tags},
            {writes, needs("cloudwatch:TagResource", tagged), tag_cloudwatch_resource},
            {writes, needs("cloudwatch:UntagResource", tagged), untag_cloudwatch_resource}};
}

} // namespace gateway
