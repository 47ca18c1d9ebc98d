#include "aws/gateway/upstream/broker_log_delivery.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/pipelines/firehose_reconciler.h"
#include "aws/gateway/upstream/upstream.h"
#include "base/enum_names.h"
#include "base/text.h"
#include "base/times.h"
#include "base/utf8.h"
#include "kafka/iam/sigv4.h"

#include <fmt/format.h>

namespace gateway {
namespace {

/// Returns the regular files that clusters have written for a bucket. Symbolic links are not followed.
std::vector<std::filesystem::path> spooled_log_objects(const std::filesystem::path& bucket) {
    std::vector<std::filesystem::path> files;
    std::error_code error;
    if (is_symlink(bucket, error)) return files;
    for (std::filesystem::recursive_directory_iterator it(bucket, error), end; !error && it != end;
         it.increment(error)) {
        if (it->path().native().ends_with(".log.gz") && is_regular_file(it->symlink_status(error)))
            files.push_back(it->path());
    }
    return files;
}

/// Moves a folder's objects into the bucket of its name. Returns the first problem, or an empty string.
std::string move_log_objects(const pipelines::AwsClient& aws, const std::filesystem::path& folder,
                             const std::stop_token& stop) {
    const std::string bucket = folder.filename();
    platform::PosixDisk disk;

    for (const std::filesystem::path& file : spooled_log_objects(folder)) {
        const auto bytes = platform::read_file(disk, file);
        if (!bytes) return bytes.error().detail;

        const auto stored =
            aws.put_object(bucket, file.lexically_relative(folder), std::string(base::as_text(*bytes)), stop);
        if (!stored) return stored.error().message;

        if (std::error_code error; !remove(file, error) && error)
            return fmt::format("{} cannot be removed: {}.", file.string(), error.message());
    }
    return {};
}

/// Returns the ARN of the Firehose stream that the cluster delivers to, or an empty string.
std::string cluster_log_stream(const Cluster& cluster, api::LogKind kind) {
    return log_stream_arn(log_destinations(cluster.info, kind), cluster.info.arn);
}

std::int64_t& delivered_log_id(Cluster& cluster, api::LogKind kind) {
    return kind == api::LogKind::broker ? cluster.delivered_log_id : cluster.delivered_authorizer_log_id;
}

} // namespace

msk::BrokerLogs log_destinations(const msk::ClusterInfo& cluster, api::LogKind kind) {
    if (!cluster.provisioned) return {};
    return kind == api::LogKind::broker ? cluster.provisioned->broker_logs()
                                        : cluster.provisioned->authorizer_logs();
}

std::string log_stream_arn(const msk::BrokerLogs& logs, const std::string& source_arn) {
    if (!flag_at(logs.other_members, "firehose.enabled")) return {};
    return fmt::format("arn:aws:firehose:{}:{}:deliverystream/{}", iam::region_of(source_arn),
                       iam::account_id, text_at(logs.other_members, "firehose.deliveryStream"));
}

void BrokerLogDelivery::on_tick() {
    // Each delivery to a stream saves the account store.
    if (ticks_++ % 3 != 0) return;
    upload_objects();

    for (auto& [arn, cluster] : gateway_.store().msk.clusters) {
        ClusterReconciler* reconciler = gateway_.reconciler(arn);
        if (!reconciler || !reconciler->is_running()) continue;
        for (const api::LogKind kind : api::log_kinds) {
            if (cluster_log_stream(cluster, kind).empty() || !reading_.emplace(arn, kind).second) continue;
            reconciler->send_command(api::ReadLogs{.level = base::log::Level::info,
                                                   .after = delivered_log_id(cluster, kind),
                                                   .limit = 10'000},
                                     [this, cluster_arn = arn, kind](const api::ResponseBody& response) {
                                         reading_.erase({cluster_arn, kind});
                                         if (const auto* logs = response.get_if<api::LogsResponse>())
                                             put_records(cluster_arn, kind, *logs);
                                     });
        }
    }
}

void BrokerLogDelivery::upload_objects() {
    Upstream& upstream = gateway_.upstream();
    const std::filesystem::path spool = gateway_.options().folder / "buckets";
    if (std::error_code error;
        is_uploading_ || !is_directory(symlink_status(spool, error)) || !upstream.is_available())
        return;

    is_uploading_ = true;
    upstream.run_in_background([this, spool, aws = upstream.client("us-east-1")](
                                   const std::stop_token& stop) -> Upstream::Continuation {
        std::map<std::string, std::string> problems;
        std::error_code error;
        for (std::filesystem::directory_iterator it(spool, error), end; !error && it != end;
             it.increment(error)) {
            problems["s3://" + it->path().filename().string()] = move_log_objects(aws, it->path(), stop);
        }

        return [this, problems] {
            is_uploading_ = false;
            for (const auto& [destination, problem] : problems) report(destination, problem);
        };
    });
}

void BrokerLogDelivery::put_records(const std::string& cluster_arn, api::LogKind kind,
                                    const api::LogsResponse& logs) {
    const auto found = gateway_.store().msk.clusters.find(cluster_arn);
    const std::string stream =
        found == gateway_.store().msk.clusters.end() ? "" : cluster_log_stream(found->second, kind);
    if (stream.empty()) return;

    std::int64_t& delivered = delivered_log_id(found->second, kind);
    // The IDs start again if the cluster's log database was replaced.
    if (logs.last < delivered) return void(delivered = 0);

    std::vector<std::string> records;
    for (const api::LogEvent& event : logs.events)
        if (api::is_delivered_in(kind, event.line)) records.push_back(broker_log_text(event.line) + '\n');
    if (!records.empty()) {
        const auto put = gateway_.firehose().put_records(stream, records);
        report(stream, put ? "" : put.error().detail);
        if (!put) return;
    }

    delivered = logs.last;
    if (!records.empty()) gateway_.save_progress();
}

void BrokerLogDelivery::report(const std::string& destination, const std::string& problem) {
    if (std::exchange(problems_[destination], problem) != problem && !problem.empty()) {
        gateway_.add_note("BrokerLogs", fmt::format("Broker logs are not delivered to {}: {}",
                                                    base::as_utf8(destination), problem));
    }
}

std::string log4j_time(base::TimestampMs time_ms) {
    const std::string time = base::iso_time(time_ms);
    return fmt::format("{} {},{}", time.substr(0, 10), time.substr(11, 8), time.substr(20, 3));
}

std::string broker_log_text(const base::log::Line& line) {
    constexpr std::string_view levels[] = {"TRACE", "DEBUG", "INFO", "WARN", "ERROR"};
    return fmt::format("[{}] {} {} ({})", log4j_time(line.time_ms), base::name_of_enum(levels, line.level),
                       line.text, line.category);
}

} // namespace gateway
