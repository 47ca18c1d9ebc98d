#include "aws/gateway/msk_connect/worker_log_delivery.h"

#include "aws/gateway/account_folder.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/msk_connect/worker_settings.h"
#include "aws/gateway/pipelines/firehose_reconciler.h"
#include "aws/gateway/store/log_files.h"
#include "aws/gateway/upstream/broker_log_delivery.h"
#include "base/times.h"
#include "base/utf8.h"
#include "kafka/iam/sigv4.h"
#include "kafka/records/codec.h"

#include <fmt/format.h>

namespace gateway::msk_connect {
namespace {

using WorkerEvents = std::span<const api::WorkerLogEvent>;

std::string worker_log_text(const api::WorkerLogEvent& event) {
    return base::as_utf8(fmt::format("[Worker-{}] [{}] {} {}", iam::sha256_hex(event.worker).substr(0, 17),
                                     log4j_time(event.time_ms), event.level, event.message));
}

base::Result<> deliver_to_log_group(AwsGateway& gateway, const Connector& connector, WorkerEvents events) {
    const std::string name = connector.logs.log_group.value_or(""),
                      stream = connector.name + '-' + connector.id();
    const LogGroup* group = find_in(gateway.store().logs.groups, name);
    if (!group) {
        return base::Error(base::ErrorCategory::not_found,
                           fmt::format("The log group {} does not exist. Create it.", name));
    }

    LogFiles files(gateway.disk(), log_group_folder(gateway.options().folder, *group));
    if (const auto created = files.create_stream(stream, gateway.now()); !created) return created;

    std::vector<LogEvent> batch;
    for (const api::WorkerLogEvent& event : events)
        batch.push_back({stream, event.time_ms, gateway.now(), worker_log_text(event)});
    return files.append(batch);
}

base::Result<> deliver_to_bucket(AwsGateway& gateway, const Connector& connector, WorkerEvents events) {
    const std::string root = log_delivery_folder(gateway.options().folder, connector.logs),
                      time = base::amz_time(events[0].time_ms);
    if (root.empty())
        return base::Error(base::ErrorCategory::invalid_argument, "The bucket or the prefix is invalid.");

    // The name comes from the first event, so that a delivery after a crash overwrites the same object.
    const std::filesystem::path file =
        fmt::format("{}/AWSLogs/{}/KafkaConnectLogs/{}/{}/{}/{}/{}/{}Z_{:016x}.log.gz", root, iam::account_id,
                    iam::region_of(connector.arn), connector.id(), time.substr(0, 4), time.substr(4, 2),
                    time.substr(6, 2), time.substr(0, 13), events[0].sequence);

    std::string text;
    for (const api::WorkerLogEvent& event : events) text += worker_log_text(event) + '\n';
    std::vector<base::Byte> packed;
    records::compress(records::Codec::gzip, records::default_level(records::Codec::gzip),
                      base::as_bytes(text), packed);

    if (const auto made = gateway.disk().make_folder(file.parent_path()); !made) return made;
    return platform::replace_file(gateway.disk(), file, packed, true);
}

base::Result<> deliver_to_stream(AwsGateway& gateway, const Connector& connector, WorkerEvents events) {
    std::vector<std::string> lines;
    for (const api::WorkerLogEvent& event : events) lines.push_back(worker_log_text(event) + '\n');
    return gateway.firehose().put_records(log_stream_arn(connector.logs, connector.arn), lines);
}

/// Returns the first events, up to about a megabyte.
WorkerEvents first_batch(WorkerEvents events) {
    std::size_t count = 0;
    for (std::size_t bytes = 0; count < events.size() && bytes < LogFiles::segment_bytes; ++count)
        bytes += events[count].message.size();
    return events.first(count);
}

} // namespace

std::map<WorkerLogDelivery::Destination, api::ReadWorkerLog>
WorkerLogDelivery::begin_reads(const Connector& connector) {
    std::map<Destination, api::ReadWorkerLog> reads;
    const auto add = [&](Destination destination) {
        if (std::exchange(states_[destination].is_reading, true)) return;
        const std::int64_t* delivered =
            find_in(connector.delivered_logs, std::string(base::enum_name(destination)));
        reads[destination] = {
            .group = worker_group_name(connector), .after = delivered ? *delivered : 0, .max_events = 2000};
    };

    if (connector.logs.to_cloudwatch == true) add(Destination::cloudwatch);
    if (connector.logs.to_s3 == true) add(Destination::s3);
    if (!log_stream_arn(connector.logs, connector.arn).empty()) add(Destination::firehose);
    return reads;
}

void WorkerLogDelivery::on_read(AwsGateway& gateway, Connector& connector, Destination destination,
                                const api::ResponseBody& response) {
    constexpr std::array deliveries{deliver_to_log_group, deliver_to_bucket, deliver_to_stream};
    State& state = states_[destination];
    state.is_reading = false;

    const auto* log = response.get_if<api::WorkerLogResponse>();
    if (!log || log->events.empty()) return;

    const WorkerEvents batch = first_batch(log->events);
    const auto delivered = deliveries[static_cast<std::size_t>(destination)](gateway, connector, batch);
    const std::string name(base::enum_name(destination)), problem = delivered ? "" : delivered.error().detail;
    if (std::exchange(state.problem, problem) != problem && !delivered) {
        gateway.add_note("WorkerLogs", fmt::format("The logs of the connector {} are not delivered to {}: {}",
                                                   connector.name, name, problem));
    }

    if (!delivered) return;
    connector.delivered_logs[name] = batch.back().sequence;
    gateway.save_progress();
}

} // namespace gateway::msk_connect
