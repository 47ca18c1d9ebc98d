// Riparium's cost operations: a cluster's estimated cost on AWS from its stored metrics, and the rate table.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/msk/cost_report.h"
#include "aws/types/riparium.h"
#include "base/assert.h"
#include "base/times.h"

#include <fmt/format.h>

namespace gateway {
namespace {

msk::Rates rates_of(const Call& call) {
    return msk::rates_with(call.store().rates.prices);
}

aws::riparium::GetRates::Response get_rates(Call& call, const aws::riparium::GetRates&) {
    const msk::Rates rates = rates_of(call);
    std::vector<aws::riparium::Rate> all;
    for (const msk::ListPrice& price : msk::list_prices()) {
        const double rate = rates.at(std::string(price.item));
        const bool is_edited = rate != price.rate;
        const std::string date = is_edited           ? call.store().rates.date
                                 : price.is_official ? msk::price_list_date
                                                     : msk::secondary_prices_date;
        const char* const source = is_edited ? "EDITED" : price.is_official ? "PRICE_LIST" : "SECONDARY";
        all.push_back({.item = price.item, .rate = rate, .date = date, .source = source});
    }

    const msk::Rates listed = msk::default_rates();
    for (const msk::BrokerType& type : msk::broker_types()) {
        const std::string item(type.name);
        if (listed.contains(item)) continue;
        all.push_back({.item = item}); // The rate is unknown until the user sets it.
        if (const auto edited = rates.find(item); edited != rates.end()) {
            all.back() = {
                .item = item, .rate = edited->second, .date = call.store().rates.date, .source = "EDITED"};
        }
    }

    return {.date = msk::price_list_date, .region = msk::price_list_region, .rates = all};
}

/// Omitting `rate` restores the list price.
void put_rate(Call& call, const aws::riparium::PutRate& in) {
    const auto& [item, rate] = in;
    if (!msk::default_rates().contains(item) && !msk::find_broker_type(item))
        throw_api_error("ValidationException", fmt::format("Unknown price item: {}.", item));
    if (*rate < 0 || *rate > 1e6)
        throw_api_error("ValidationException", "A rate must be between 0 and 1,000,000.");

    RateTable& table = call.store().rates;
    table.date = base::iso_time(call.now).substr(0, 10);
    table.prices.erase(item);
    if (rate.is_set()) table.prices[item] = *rate;
}

JsonObject get_cost(Call& call, const aws::riparium::GetCost& in) {
    const msk::ClusterInfo info = live_cluster_info(call.gateway, cluster_of(call, in.cluster_arn));
    RIPARIUM_ASSERT(call.gateway.reconciler(info.arn), "every committed cluster has a reconciler");
    ClusterReconciler& reconciler = *call.gateway.reconciler(info.arn);

    const auto usage = msk::usage_of(info.provisioned, reconciler.rows(),
                                     {*in.instance_type, *in.replication_factor, *in.follower_fetching});
    if (!usage) throw_api_error("ValidationException", usage.error().detail);

    const std::int64_t until = call.now / 1000 - 1;
    Call::ClusterRequests requests;
    for (const api::ReadSeries& query :
         msk::traffic_queries(until, static_cast<std::int32_t>(in.seconds.value_or(3600))))
        requests.emplace_back(&reconciler, query);

    const char* const current = !info.provisioned                                         ? "serverless"
                                : info.provisioned->instance_type.starts_with("express.") ? "express"
                                                                                          : "provisioned";
    return call.send_command(std::move(requests), [usage = *usage, until, current](
                                                      Call& again, const Call::ClusterResponses& responses) {
        std::vector<api::SeriesResponse> series;
        for (const api::ResponseBody& body : responses) {
            series.push_back(body.is<api::SeriesResponse>() ? *body.get_if<api::SeriesResponse>()
                                                            : api::SeriesResponse());
        }

        JsonObject out = msk::cost_report(usage, rates_of(again), series, until);
        out["current"] = current;
        return out;
    });
}

/// Estimates the idle cost of a cluster that does not exist yet.
JsonObject get_estimate(Call& call, const aws::riparium::GetEstimate& in) {
    const msk::Usage usage{in.instance_type, double(in.brokers), 1, double(in.volume_size)};
    const msk::Rates rates = rates_of(call);
    return {{"provisioned", msk::estimate_json(msk::provisioned_monthly_cost(usage, rates))},
            {"serverless", msk::estimate_json(msk::serverless_monthly_cost(usage, rates))}};
}

} // namespace

std::vector<Operation> cost_operations() {
    using enum Effect;
    return {{reads, needs("riparium:GetRates", any_resource), get_rates},
            {writes, needs("riparium:PutRate", any_resource), put_rate},
            {reads, needs("riparium:GetCost", cluster_resource), get_cost},
            {reads, needs("riparium:GetEstimate", any_resource), get_estimate}};
}

} // namespace gateway
