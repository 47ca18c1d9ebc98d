// ripariumctl cost: compares what the cluster's traffic would cost on AWS.
#include "app/ctl/blocking_session.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/table.h"
#include "aws/gateway/account_folder.h"
#include "aws/msk/cost_report.h"
#include "aws/msk/description.h"
#include "base/clock.h"
#include "session/local/security/account_file.h"

#include <cmath>
#include <fmt/format.h>

namespace ctl {
namespace {

struct CostBasis {
    std::optional<msk::Provisioned> provisioned;
    msk::Rates edited_rates;
};

/// A cluster in an account has its broker type and the account's rates. Any other counts as kafka.m5.large.
base::Result<CostBasis> read_cost_basis(const api::ClusterRow& cluster) {
    const auto membership = local::read_account_file(cluster.data_dir);
    if (!membership) return membership.error();
    CostBasis basis;
    if (const std::string folder = base::text_at(*membership, "account"); !folder.empty()) {
        const auto store = gateway::load_account_store(folder);
        if (!store) return store.error();
        basis.edited_rates = store->rates.prices;
        if (const auto entry = store->msk.clusters.find(base::text_at(*membership, "arn"));
            entry != store->msk.clusters.end()) {
            basis.provisioned = entry->second.info.provisioned;
            if (!basis.provisioned) return basis;
        }
    }
    if (!basis.provisioned) {
        basis.provisioned.emplace().instance_type = "kafka.m5.large";
        basis.provisioned->subnets.resize(cluster.layout.azs.size());
    }
    msk::update_from_layout(*basis.provisioned, cluster.layout);
    return basis;
}

std::string cost_number(const base::JsonObject& object, std::string_view name) {
    const auto number = base::real_at(object, name);
    return number ? fmt::format("{:.2f}", *number) : "rate not set";
}

std::string tiered_saving_text(const base::JsonObject& tiered) {
    const auto saving = base::real_at(tiered, "saving");
    if (!saving) return {};
    return fmt::format("\nTiered storage {} {:.2f} USD/month on Provisioned.\n"
                       "{} GB in the low-cost tier cost {} with retrieval, and replace {} GiB of broker "
                       "volumes that cost {}.\n",
                       *saving < 0 ? "adds" : "saves", std::fabs(*saving), cost_number(tiered, "remoteGb"),
                       cost_number(tiered, "remoteCost"), cost_number(tiered, "volumeGib"),
                       cost_number(tiered, "volumeCost"));
}

std::string cost_text(const base::JsonObject& report, bool has_details) {
    constexpr std::pair<const char*, const char*> options[] = {{"provisioned", "Provisioned"},
                                                               {"express", "Express"},
                                                               {"serverless", "Serverless"},
                                                               {"kinesis", "Kinesis on-demand"},
                                                               {"kinesisProvisioned", "Kinesis provisioned"}};
    Table totals{"OPTION", "BROKERS", "USD/MONTH"}, bill{"OPTION", "ITEM", "QUANTITY", "RATE", "USD/MONTH"};
    for (const auto& [key, title] : options) {
        const base::JsonObject& option = base::object_at(report, key);
        const std::string type = base::text_at(option, "instanceType");
        totals.row({title,
                    type.empty() ? "-" : fmt::format("{} x {}", base::number_at(option, "brokers"), type),
                    cost_number(option, "total")});
        for (const base::Json& item : base::array_at(option, "lines")) {
            const base::JsonObject& line = item.as_object();
            const double rate = base::real_at(line, "rate").value_or(0);
            bill.row({title, base::text_at(line, "item"), cost_number(line, "quantity"), fmt::to_string(rate),
                      fmt::format("{:.2f}", rate * base::real_at(line, "quantity").value_or(0))});
        }
    }
    return fmt::format("{}{}{}\nMean traffic: {:.0f} bytes/s written, {:.0f} bytes/s read.\n"
                       "Unless you have edited them, rates are list prices for {} as of {}.\n"
                       "Those of Serverless, MSK Connect, Kinesis, tiered retrieval and kafka.t3.small are "
                       "from secondary sources, read {}.\n",
                       totals.text(), has_details ? '\n' + bill.text() : "",
                       tiered_saving_text(base::object_at(report, "tieredStorage")),
                       base::real_at(report, "bytesIn").value_or(0),
                       base::real_at(report, "bytesOut").value_or(0), msk::price_list_region,
                       msk::price_list_date, msk::secondary_prices_date);
}

int show_cost(const Invocation& call) {
    ValueReader values(call);
    const std::int32_t span_s = values.duration_ms("--last", 10'000, 24 * 86'400'000, 3'600'000) / 1000;
    if (!values.ok()) return exit_usage;
    BlockingSession cluster(call, BlockingSession::Rows::with);
    if (!cluster) return cluster.exit_code();
    auto basis = read_cost_basis(cluster.rows().cluster);
    if (!basis) return report_failure(basis.error().detail);
    const auto usage =
        msk::usage_of(basis->provisioned, cluster.rows(),
                      {call.value("--broker-type").value_or(""), 0, call.has("--follower-fetching")});
    if (!usage) return usage_error(usage.error().detail);
    const std::int64_t until_s = base::SystemClock().wall_ms() / 1000 - 1;
    std::vector<api::SeriesResponse> responses;
    for (const api::ReadSeries& query : msk::traffic_queries(until_s, span_s)) {
        auto response = cluster.send_request<api::SeriesResponse>(query);
        if (!response) return cluster.exit_code();
        responses.push_back(std::move(*response));
    }
    const base::JsonObject report =
        msk::cost_report(*usage, msk::rates_with(basis->edited_rates), responses, until_s);
    return call.wants_json() ? print_json(report) : print(cost_text(report, call.has("--details")));
}

} // namespace

// clang-format off
Commands cost_commands() {
    return {
        {section::monitoring, "cost", "", "Compare the monthly cost of the measured traffic on MSK and Kinesis", Target::local_cluster, show_cost,
         {{"--last", "TIME", "Average the traffic over this time, from 10s to 24d (default: 1h)"},
          {"--broker-type", "TYPE", "Assume this instance type (default: the cluster's type in its AWS account, or kafka.m5.large)"},
          {"--follower-fetching", "", "Assume that consumers read in their own AZ"},
          {"--details", "", "List the items of each total"}, output_option},
         "Shows provisioned, Express and Serverless clusters and Kinesis Data Streams side by side, in US dollars, and the saving of tiered topics. Rates that you edit on the window's Cost page apply here too.\n  ripariumctl cost\n  ripariumctl cost --broker-type kafka.m7g.xlarge --details"},
    };
}
// clang-format on

} // namespace ctl
