// Riparium's cost operations: a cluster's estimated cost on AWS from its stored metrics, and the rate table.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/iam/times.h"
#include "aws/msk/catalogue.h"
#include "aws/msk/cost.h"
#include "base/assert.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace gateway {
namespace {

msk::Rates rates_of(const Call& call) {
    msk::Rates rates = call.store().rates.prices;
    rates.merge(msk::default_rates());
    return rates;
}

Json amount(std::optional<double> number) {
    return number && std::isfinite(*number) ? Json(*number) : Json();
}

JsonObject get_rates(Call& call) {
    const msk::Rates rates = rates_of(call);
    JsonArray all;
    for (const msk::ListPrice& price : msk::list_prices()) {
        const double rate = rates.at(std::string(price.item));
        const bool is_edited = rate != price.rate;
        const std::string date = is_edited           ? call.store().rates.date
                                 : price.is_official ? msk::price_list_date
                                                     : msk::secondary_prices_date;
        all.push_back(JsonObject{{"item", price.item},
                                 {"rate", rate},
                                 {"date", date},
                                 {"source", is_edited           ? "EDITED"
                                            : price.is_official ? "PRICE_LIST"
                                                                : "SECONDARY"}});
    }
    return {{"date", msk::price_list_date}, {"region", msk::price_list_region}, {"rates", all}};
}

/// Omitting `rate` restores the list price.
JsonObject put_rate(Call& call) {
    const std::string item = call.text("item");
    const auto rate = base::real_at(call.in, "rate");
    if (!msk::default_rates().contains(item))
        throw_api_error("ValidationException", fmt::format("Unknown price item: {}.", item));
    if (rate && (*rate < 0 || *rate > 1e6))
        throw_api_error("ValidationException", "A rate must be between 0 and 1,000,000.");
    RateTable& table = call.store().rates;
    table.date = iam::iso_time(call.now).substr(0, 10);
    table.prices.erase(item);
    if (rate) table.prices[item] = *rate;
    return {};
}

JsonObject cost_estimate_json(const std::vector<msk::CostLine>& lines) {
    JsonArray all;
    for (const msk::CostLine& line : lines)
        all.push_back(
            JsonObject{{"item", line.item}, {"quantity", line.quantity}, {"rate", amount(line.rate)}});
    return {{"lines", all}, {"total", amount(msk::total_of(lines))}};
}

/// Has one member for each of msk::compare_monthly_costs().
JsonObject cost_comparison_json(const msk::Usage& usage, const msk::Rates& rates) {
    const msk::Usage standard = msk::on_standard_brokers(usage), express = msk::on_express_brokers(usage);
    JsonObject out{{"breakEvenBytesIn", amount(msk::break_even(standard, rates))},
                   {"bytesIn", usage.bytes_in},
                   {"bytesOut", usage.bytes_out}};
    for (const msk::CostOption& option : msk::compare_monthly_costs(usage, rates))
        out[option.name] = cost_estimate_json(option.lines);
    for (const auto& [name, its] : {std::pair("provisioned", &standard), {"express", &express}})
        base::merge(out[name].as_object(), {{"instanceType", its->instance_type},
                                            {"brokers", static_cast<std::int64_t>(its->brokers)}});
    return out;
}

/// Returns the usage without traffic, with the call's what-if overrides applied.
msk::Usage usage_of(const Call& call, const std::optional<msk::Provisioned>& provisioned,
                    const api::RowStore& rows) {
    msk::Usage usage{"kafka.m5.large", 3, 3, 1000}; // The baseline for a serverless cluster.
    if (provisioned) {
        usage = {provisioned->instance_type, double(provisioned->broker_count),
                 double(provisioned->subnets.size()), double(provisioned->volume_gib.value_or(1000))};
        if (const auto mib = provisioned->provisioned_mib()) usage.provisioned_mib = double(*mib);
    }
    call.read("instanceType", usage.instance_type);
    if (!msk::find_broker_type(usage.instance_type))
        throw_api_error("ValidationException",
                        fmt::format("Unknown instance type: {}.", usage.instance_type));
    // A lower replication factor needs proportionally less storage.
    if (call.in.contains("replicationFactor"))
        usage.volume_gib *=
            double(call.number("replicationFactor")) / std::max(1, rows.cluster.default_replication_factor);
    usage.follower_fetching = flag_at(call.in, "followerFetching");
    for (const auto& [key, topic] : rows.topics) {
        if (topic.internal) continue;
        ++usage.topics;
        usage.partitions += topic.partitions;
        usage.stored_bytes += double(topic.size) / std::max(1, topic.replication_factor);
    }
    return usage;
}

/// The average retention, weighted by topic size and capped at one month.
double average_retention_seconds(const api::RowStore& rows) {
    constexpr double month = msk::hours_per_month * 3600;
    double bytes = 0, byte_seconds = 0;
    for (const auto& [key, topic] : rows.topics) {
        if (topic.internal || topic.cleanup_policy == "compact") continue;
        bytes += double(topic.size);
        byte_seconds += double(topic.size) *
                        (topic.retention_ms < 0 ? month : std::min(month, double(topic.retention_ms) / 1000));
    }
    return bytes > 0 ? byte_seconds / bytes : 0;
}

/// The mean over the periods that have data. The last period has weight `passed` (0 to 1).
double mean_of(const std::vector<double>& values, double passed) {
    double sum = 0, count = 0;
    for (const double& value : values) {
        const double weight = &value == &values.back() ? passed : 1;
        if (!std::isnan(value)) sum += weight * value, count += weight;
    }
    return count > 0 ? sum / count : 0;
}

/// `responses` are the series of BytesInPerSec, BytesOutPerSec, ReplicationBytesInPerSec and MessagesInPerSec
/// until the second `until`.
JsonObject measured_cost_json(msk::Usage usage, const msk::Rates& rates,
                              const Call::ClusterResponses& responses, std::int64_t until) {
    std::array<std::vector<double>, 4> timeseries;
    for (std::size_t i = 0; i < timeseries.size(); ++i)
        if (const auto* response = responses[i].get_if<api::SeriesResponse>();
            response && !response->timeseries.empty())
            timeseries[i] = response->timeseries[0].values;
    const auto& [written, read, replicated, records] = timeseries;
    const auto* first = responses[0].get_if<api::SeriesResponse>();
    const double steps = first ? double(until + 1 - first->from_s) / first->step_s : 0,
                 passed = std::clamp(steps + 1 - double(written.size()), 0.001, 1.0);
    usage.bytes_in = mean_of(written, passed);
    usage.bytes_out = mean_of(read, passed);
    if (const double rate = mean_of(records, passed); rate > 0) usage.record_bytes = usage.bytes_in / rate;
    usage.stored_bytes = std::max(usage.stored_bytes, usage.bytes_in * usage.retention_s);
    JsonObject out = cost_comparison_json(usage, rates);
    for (std::size_t at = 0; at < std::min(written.size(), read.size()); ++at) {
        usage.bytes_in = written[at];
        usage.bytes_out = read[at];
        const bool ran = !std::isnan(usage.bytes_in + usage.bytes_out);
        for (const msk::CostOption& option : msk::compare_monthly_costs(usage, rates))
            make_array_at(out[option.name].as_object(), "curve")
                .push_back(ran ? amount(msk::total_of(option.lines)) : Json());
    }
    base::merge(out, {{"replicationBytes", mean_of(replicated, passed)},
                      {"instanceType", usage.instance_type},
                      {"from", first ? first->from_s : 0},
                      {"step", first ? first->step_s : 1}});
    return out;
}

JsonObject get_cost(Call& call) {
    const msk::ClusterInfo info = live_cluster_info(call.gateway, cluster_of(call));
    RIPARIUM_ASSERT(call.gateway.reconciler(info.arn), "every committed cluster has a reconciler");
    ClusterReconciler& reconciler = *call.gateway.reconciler(info.arn);
    const auto span = static_cast<std::int32_t>(call.number("seconds", 3600));
    const std::int64_t until = call.now / 1000 - 1;
    Call::ClusterRequests requests;
    for (const char* metric :
         {"BytesInPerSec", "BytesOutPerSec", "ReplicationBytesInPerSec", "MessagesInPerSec"})
        requests.emplace_back(
            &reconciler,
            api::ReadSeries{{metric, api::Dimension::none}, until, span, std::max(1, span / 120)});
    msk::Usage usage = usage_of(call, info.provisioned, reconciler.rows());
    usage.retention_s = average_retention_seconds(reconciler.rows());
    const char* const current = !info.provisioned                                         ? "serverless"
                                : info.provisioned->instance_type.starts_with("express.") ? "express"
                                                                                          : "provisioned";
    return call.send_command(
        std::move(requests), [usage, until, current](Call& again, const Call::ClusterResponses& responses) {
            JsonObject out = measured_cost_json(usage, rates_of(again), responses, until);
            out["current"] = current;
            return out;
        });
}

/// Estimates the idle cost of a cluster that does not exist yet.
JsonObject get_estimate(Call& call) {
    const msk::Usage usage{call.text("instanceType"), double(call.number("brokers")), 1,
                           double(call.number("volumeSize"))};
    const msk::Rates rates = rates_of(call);
    return {{"provisioned", cost_estimate_json(msk::provisioned_monthly_cost(usage, rates))},
            {"serverless", cost_estimate_json(msk::serverless_monthly_cost(usage, rates))}};
}

} // namespace

std::vector<Operation> cost_operations() {
    using enum Protocols;
    using enum Effect;
    return {{"GetRates", aws_json, reads, needs("riparium:GetRates", any_resource), get_rates},
            {"PutRate", aws_json, writes, needs("riparium:PutRate", any_resource), put_rate},
            {"GetCost", aws_json, reads, needs("riparium:GetCost", cluster_resource), get_cost},
            {"GetEstimate", aws_json, reads, needs("riparium:GetEstimate", any_resource), get_estimate}};
}

} // namespace gateway
