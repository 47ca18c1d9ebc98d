#include "aws/msk/cost.h"

#include "aws/msk/catalogue.h"

#include <algorithm>
#include <cmath>

namespace msk {
namespace {

constexpr double gb = 1 << 30; // AWS bills a GB as 2^30 bytes.

double gb_per_month(double bytes_a_second) {
    return bytes_a_second * 3600 * hours_per_month / gb;
}

std::vector<CostLine> apply_rates(std::vector<CostLine> lines, const Rates& rates) {
    for (CostLine& line : lines)
        if (const auto rate = rates.find(line.item); rate != rates.end()) line.rate = rate->second;
    return lines;
}

std::vector<CostLine> with_connectors(std::vector<CostLine> lines, const Usage& usage) {
    if (usage.connect_mcus > 0) lines.push_back({"connect-mcu-hour", usage.connect_mcus * hours_per_month});
    return lines;
}

std::vector<CostLine> kinesis_monthly_cost(const Usage& usage, const Rates& rates, bool on_demand) {
    constexpr double day = 86'400, kb = 1024, mb = kb * kb;
    const double streams = std::max(1.0, usage.topics),
                 records = usage.record_bytes > 0 ? usage.bytes_in / usage.record_bytes : usage.bytes_in / kb,
                 record_bytes = usage.record_bytes > 0 ? usage.record_bytes : kb;
    // The first day of retention is included. Extended retention lasts until the seventh.
    const double extended_s = std::clamp(usage.retention_s - day, 0.0, 6 * day);

    std::vector<CostLine> lines;
    if (on_demand) {
        lines = {{"kinesis-stream-hour", streams * hours_per_month},
                 {"kinesis-in-gb", gb_per_month(records * std::ceil(record_bytes / kb) * kb)},
                 {"kinesis-out-gb", gb_per_month(usage.bytes_out)}};
        if (extended_s > 0) lines.push_back({"kinesis-extended-gb-month", usage.bytes_in * extended_s / gb});
    } else {
        // A shard takes 1 MB or 1,000 records a second, and serves 2 MB.
        const double shards =
            std::ceil(std::max({streams, usage.bytes_in / mb, records / 1000, usage.bytes_out / (2 * mb)}));
        lines = {{"kinesis-shard-hour", shards * hours_per_month},
                 {"kinesis-million-put-units",
                  records * std::ceil(record_bytes / (25 * kb)) * 3600 * hours_per_month / 1e6}};
        if (extended_s > 0) lines.push_back({"kinesis-extended-shard-hour", shards * hours_per_month});
    }

    if (usage.retention_s > 7 * day)
        lines.push_back({"kinesis-long-term-gb-month", usage.bytes_in * (usage.retention_s - 7 * day) / gb});
    return apply_rates(std::move(lines), rates);
}

} // namespace

std::span<const ListPrice> list_prices() {
    static constexpr ListPrice all[] = {
        {"kafka.t3.small", 0.0456, false},
        {"kafka.m5.large", 0.21, true},
        {"kafka.m5.xlarge", 0.42, true},
        {"kafka.m5.2xlarge", 0.84, true},
        {"kafka.m5.4xlarge", 1.68, true},
        {"kafka.m5.8xlarge", 3.36, true},
        {"kafka.m5.12xlarge", 5.04, true},
        {"kafka.m5.16xlarge", 6.73, true},
        {"kafka.m5.24xlarge", 10.08, true},
        {"kafka.m7g.large", 0.204, true},
        {"kafka.m7g.xlarge", 0.408, true},
        {"kafka.m7g.2xlarge", 0.816, true},
        {"kafka.m7g.4xlarge", 1.632, true},
        {"kafka.m7g.8xlarge", 3.264, true},
        {"kafka.m7g.12xlarge", 4.896, true},
        {"kafka.m7g.16xlarge", 6.528, true},
        {"express.m7g.large", 0.408, true},
        {"express.m7g.xlarge", 0.816, true},
        {"express.m7g.2xlarge", 1.632, true},
        {"express.m7g.4xlarge", 3.264, true},
        {"express.m7g.8xlarge", 6.528, true},
        {"express.m7g.12xlarge", 9.792, true},
        {"express.m7g.16xlarge", 13.056, true},
        // 15% less than M7g at each size, and 24xlarge in proportion. No source has the price of kafka.m8g.
        {"express.m8g.large", 0.3468, false},
        {"express.m8g.xlarge", 0.6936, false},
        {"express.m8g.2xlarge", 1.3872, false},
        {"express.m8g.4xlarge", 2.7744, false},
        {"express.m8g.8xlarge", 5.5488, false},
        {"express.m8g.12xlarge", 8.3232, false},
        {"express.m8g.16xlarge", 11.0976, false},
        {"express.m8g.24xlarge", 16.6464, false},
        {"ebs-gib-month", 0.10, true},
        {"throughput-mib-month", 0.08, true},
        {"tiered-storage-gb-month", 0.06, true},
        {"tiered-retrieval-gb", 0.0015, false},
        {"express-storage-gb-month", 0.10, true},
        {"express-in-gb", 0.01, true},
        {"cross-az-gb", 0.02, true},
        {"serverless-cluster-hour", 0.75, false},
        {"serverless-partition-hour", 0.0015, false},
        {"serverless-storage-gb-month", 0.10, false},
        {"serverless-in-gb", 0.10, false},
        {"serverless-out-gb", 0.05, false},
        {"connect-mcu-hour", 0.11, false},
        {"kinesis-stream-hour", 0.04, false},
        {"kinesis-in-gb", 0.08, false},
        {"kinesis-out-gb", 0.04, false},
        {"kinesis-extended-gb-month", 0.10, false},
        {"kinesis-shard-hour", 0.015, false},
        {"kinesis-million-put-units", 0.014, false},
        {"kinesis-extended-shard-hour", 0.02, false},
        {"kinesis-long-term-gb-month", 0.023, false},
    };
    return all;
}

Rates default_rates() {
    Rates rates;
    for (const ListPrice& price : list_prices()) rates.emplace(price.item, price.rate);
    return rates;
}

Rates rates_with(Rates edited) {
    edited.merge(default_rates());
    return edited;
}

Usage on_standard_brokers(Usage usage) {
    if (!usage.instance_type.starts_with("express.")) return usage;
    // Standard M8g has no list price here, and only M5 has a 24xlarge besides it.
    const std::string size = usage.instance_type.substr(usage.instance_type.rfind('.'));
    usage.instance_type = (size == ".24xlarge" ? "kafka.m5" : "kafka.m7g") + size;
    return usage;
}

Usage on_express_brokers(Usage usage) {
    const BrokerType* current = find_broker_type(usage.instance_type);
    const char* const family =
        usage.instance_type.find(".m8g.") == std::string::npos ? "express.m7g." : "express.m8g.";

    // The smallest type with as many vCPUs, or else the largest.
    for (const BrokerType& type : broker_types()) {
        if (!type.name.starts_with(family)) continue;
        usage.instance_type = type.name;
        if (!current || type.vcpus >= current->vcpus) break;
    }

    usage.azs = 3;
    usage.brokers = 3 * std::ceil(usage.brokers / 3);
    return usage;
}

std::vector<CostOption> compare_monthly_costs(const Usage& usage, const Rates& rates) {
    return {{"provisioned", provisioned_monthly_cost(on_standard_brokers(usage), rates)},
            {"express", provisioned_monthly_cost(on_express_brokers(usage), rates)},
            {"serverless", serverless_monthly_cost(usage, rates)},
            {"kinesis", kinesis_monthly_cost(usage, rates, true)},
            {"kinesisProvisioned", kinesis_monthly_cost(usage, rates, false)}};
}

std::vector<CostLine> provisioned_monthly_cost(const Usage& usage, const Rates& rates) {
    constexpr double included_mib = 250;
    std::vector<CostLine> lines{{usage.instance_type, usage.brokers * hours_per_month}};

    if (usage.instance_type.starts_with("express.")) {
        lines.push_back({"express-storage-gb-month", usage.stored_bytes / gb});
        lines.push_back({"express-in-gb", gb_per_month(usage.bytes_in)});
    } else {
        lines.push_back({"ebs-gib-month", usage.brokers * usage.volume_gib});
        if (usage.provisioned_mib > included_mib)
            lines.push_back({"throughput-mib-month", usage.brokers * (usage.provisioned_mib - included_mib)});
        for (const CostLine& line : remote_tier_monthly_cost(usage, rates)) lines.push_back(line);
    }

    // The rate is for both ends of a transfer. AWS does not charge the end of an Express M8g broker.
    const double charged = usage.instance_type.starts_with("express.m8g.") ? 0.5 : 1,
                 crossing = charged * (usage.bytes_in + (usage.follower_fetching ? 0 : usage.bytes_out));
    lines.push_back({"cross-az-gb", gb_per_month(crossing) * (1 - 1 / std::max(1.0, usage.azs))});
    return apply_rates(with_connectors(std::move(lines), usage), rates);
}

std::vector<CostLine> serverless_monthly_cost(const Usage& usage, const Rates& rates) {
    std::vector<CostLine> lines{{"serverless-cluster-hour", hours_per_month},
                                {"serverless-partition-hour", usage.partitions * hours_per_month},
                                {"serverless-storage-gb-month", usage.stored_bytes / gb},
                                {"serverless-in-gb", gb_per_month(usage.bytes_in)},
                                {"serverless-out-gb", gb_per_month(usage.bytes_out)}};
    return apply_rates(with_connectors(std::move(lines), usage), rates);
}

std::vector<CostLine> remote_tier_monthly_cost(const Usage& usage, const Rates& rates) {
    if (usage.tiered_topics.empty()) return {};
    double bytes = 0;
    for (const TieredTopic& topic : usage.tiered_topics) bytes += topic.remote_bytes;
    return apply_rates({{"tiered-storage-gb-month", bytes / gb},
                        {"tiered-retrieval-gb", gb_per_month(usage.remote_bytes_out)}},
                       rates);
}

std::vector<CostLine> avoided_volume_monthly_cost(const Usage& usage, const Rates& rates) {
    double bytes = 0;
    for (const TieredTopic& topic : usage.tiered_topics)
        bytes += topic.remote_only_bytes * topic.replication_factor;
    return apply_rates({{"ebs-gib-month", bytes / gb}}, rates);
}

std::optional<double> total_of(const std::vector<CostLine>& lines) {
    double total = 0;
    for (const CostLine& line : lines) {
        if (line.quantity > 0 && !line.rate) return std::nullopt;
        total += line.quantity * line.rate.value_or(0);
    }
    return total;
}

std::optional<double> break_even(Usage usage, const Rates& rates) {
    const double reads = usage.bytes_in > 0 ? usage.bytes_out / usage.bytes_in : 1;

    const auto saving = [&](double bytes_in) -> std::optional<double> {
        usage.bytes_in = bytes_in;
        usage.bytes_out = bytes_in * reads;
        const auto provisioned = total_of(provisioned_monthly_cost(usage, rates)),
                   serverless = total_of(serverless_monthly_cost(usage, rates));
        return provisioned && serverless ? std::optional(*serverless - *provisioned) : std::nullopt;
    };

    // Both costs are linear in the traffic.
    const auto idle = saving(0), busy = saving(gb);
    if (!idle || !busy || *busy <= *idle) return std::nullopt;
    return std::max(0.0, -*idle / (*busy - *idle) * gb);
}

} // namespace msk
