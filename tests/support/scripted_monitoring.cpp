// ScriptedSession's responses about metrics, alarms, logs, clients, request capture and log segments.
#include "api/commands/progress_commands.h"
#include "kafka/capture/frames.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/produce.h"
#include "metrics/alarms.h"
#include "metrics/catalogue.h"
#include "support/scripted_session.h"

#include <cmath>

namespace support {

namespace {

api::SeriesResponse sine_wave_series(const api::ReadSeries& query, std::int64_t now_s) {
    constexpr double heights[] = {12, 1200, 4e8, 1.4e7, 30, 0.7, 1.3, 8}; // Indexed by metrics::Unit.
    const metrics::Metric& metric = *metrics::find_metric(query.what.metric);

    api::SeriesResponse result{(query.until_s > 0 ? query.until_s : now_s) - query.span_s, query.step_s};
    const char* const topics[] = {"audit", "clicks", "orders"};
    for (int n = 0; n < (query.what.by == api::Dimension::none ? 1 : 3); ++n) {
        api::TimeSeries& line = result.timeseries.emplace_back(api::TimeSeries{{query.what.metric}});
        if (query.what.by == api::Dimension::broker) line.series.broker = n + 1;
        if (!query.az_of_broker.empty()) line.az = std::string(1, static_cast<char>('a' + n));
        if (query.what.by > api::Dimension::broker) line.series.topic = topics[n];

        for (int i = 0; i <= query.span_s / query.step_s; ++i) {
            const double value = heights[static_cast<int>(metric.unit)] *
                                 (0.6 + n * 0.2 + 0.1 * std::sin(i / 19.0 + n) + 0.03 * std::sin(i / 1.7));
            line.values.push_back(n == 1 && i * query.step_s / 20 == 9  ? std::nan("")
                                  : metric.unit == metrics::Unit::count ? std::round(value)
                                                                        : value);
        }
    }

    return result;
}

api::Exchange sample_produce_exchange(std::uint64_t number, std::int64_t now_ms) {
    api::Exchange it{number,
                     (now_ms + 37 * static_cast<std::int64_t>(number)) * 1000,
                     static_cast<std::int32_t>(1 + number % 3),
                     {"orders-producer", "librdkafka", "2.0.2", "PLAINTEXT", "User:ANONYMOUS"},
                     false,
                     "127.0.0.1:50712",
                     "127.10.1.1:9092",
                     0,
                     7,
                     {9'000, 31'000, 212'000, 0, 44'000}};

    wire::ProduceRequest request;
    request.acks = -1;
    request.topic_data.emplace_back().name = "orders";
    request.topic_data[0].partition_data.emplace_back().records =
        wire::Records::of(base::Buffer::copy_of(base::as_bytes(R"({"order":"A-90412","total":18.73})")));

    wire::ProduceResponse response;
    response.responses.emplace_back().name = "orders";
    response.responses[0].partition_responses.emplace_back().error_code = number % 5 == 0 ? 19 : 0;

    it.request = capture::capture_response_frame(
        it, wire::encode_request(41, it.client.id, request, it.version), nullptr);
    it.response =
        capture::capture_response_frame(it, wire::encode_response(41, response, it.version), nullptr);
    capture::fill_summary(it, {});
    return it;
}

api::LogFilesResponse compacted_files(std::int64_t now_ms) {
    api::LogFilesResponse result{
        "/tmp/riparium/data/broker-1/orders-0", {{0, 48'200, now_ms}, {1400, 912'000, now_ms}}, 0};
    for (int n = 0; n < 14; ++n) {
        result.batches.push_back({n * 3400, 3400, n * 100, n * 100 + 99, n < 4 ? 12 : 100, now_ms, 2, 1000,
                                  n * 100, "lz4", n == 8 ? "COMMIT" : "", n > 5 && n < 9});
    }
    result.offset_index = {{299, 6800}};
    result.compacted = api::Compacted{now_ms, 1400, 1048, 71'000, 48'200};
    return result;
}

api::LogFilesResponse tiered_files(std::int64_t now_ms) {
    api::LogFilesResponse result = compacted_files(now_ms);
    result.compacted.reset();
    for (api::StoredBatch& batch : result.batches) batch.records = 100;
    for (api::SegmentFile& segment : result.segments)
        segment.remote_location = fmt::format("s3://archive/clicks-0/{:020}.log", segment.base_offset);
    result.segments.front().local = false;
    result.segments.push_back({28'000, 310'000, now_ms});
    return result;
}

/// They exist while the cluster has the topic "restricted".
std::vector<api::Client> unhealthy_clients(std::int64_t now_ms) {
    const api::AccessRefused denial{.cause = api::RefusalCause::acl_missing,
                                    .principal = "User:shop",
                                    .api = "Produce",
                                    .operation = api::Operation::write,
                                    .resource = api::ResourcePattern{api::ResourceKind::topic, "restricted"}};
    api::Client shop{{"shop", "librdkafka", "2.6.0", "SASL_SSL", "User:shop"}, {}, {1}, 1, now_ms, 20};
    api::Client reports = shop, workers = shop;

    shop.health = {.state = api::ClientState::failing,
                   .cause = api::ClientCause::denied,
                   .denial = denial,
                   .since_ms = now_ms};
    reports.name.id = "reports";
    reports.health = {api::ClientState::degraded, api::ClientCause::lag_growing, 48'200, {}, "billing"};
    reports.health.since_ms = now_ms;

    workers.name.id = "__riparium_connect";
    return {reports, shop, workers};
}

api::ClientsResponse usual_clients(std::int64_t now_ms) {
    using enum api::ClientFinding::Kind;
    api::ClientsResponse result{{{{"billing", "apache-kafka-java", "3.9.0", "SASL_SSL", "User:billing"},
                                  "b",
                                  {1, 2, 3},
                                  6,
                                  now_ms,
                                  48,
                                  0,
                                  2.7e7},
                                 {sample_produce_exchange(1, 0).client,
                                  {},
                                  {1, 2, 3},
                                  3,
                                  now_ms,
                                  1204,
                                  4e5,
                                  0,
                                  390,
                                  {{no_acks_all, {}, 1}, {tiny_batches, {}, 332}}}}};
    result.clients[1].producer = {.records = 9960,
                                  .batches = 9960,
                                  .bytes = 4'103'520,
                                  .record_rate = 332,
                                  .compression = {api::Compression::none},
                                  .acks = 1,
                                  .retries = 0,
                                  .latency_p50_us = 290,
                                  .latency_p99_us = 1400,
                                  .partition_records = {{"orders", {5100, 990, 1010, 920, 980, 960}}}};
    return result;
}

} // namespace

api::ResponseBody ScriptedSession::watch(const api::Command& command) {
    watched.push_back(command);
    if (command.is<api::DescribeTraffic>()) return api::TrafficResponse{traffic};
    if (command.is<api::DescribeGroupProgress>()) {
        return api::GroupProgressResponse{
            {{"billing", api::GroupState::current, 105, false, 655, 655, 0},
             {.id = "nightly-report", .state = api::GroupState::stopped, .never_catches_up = true}}};
    }
    if (const auto* timeseries = command.get_if<api::ReadSeries>())
        return topics_.empty() ? api::SeriesResponse() : sine_wave_series(*timeseries, now_ms() / 1000);

    if (const auto* set = command.get_if<api::SetAlarm>()) {
        if (const std::string problem = metrics::problem_of(set->alarm); !problem.empty())
            return api::Failed{kafka::ErrorCode::invalid_request, problem};
        std::erase_if(alarms_, [&](const api::Alarm& it) {
            return it.name == set->replaces || it.name == set->alarm.name;
        });
        alarms_.push_back(set->alarm);
    }
    if (const auto* gone = command.get_if<api::RemoveAlarm>())
        std::erase_if(alarms_, [&](const api::Alarm& it) { return it.name == gone->name; });

    if (command.is<api::DescribeMonitoring>()) {
        api::MonitoringResponse result{{.alarms = alarms_}};
        for (const api::Alarm& it : alarms_) {
            result.alarms.push_back(
                {it.name == "under-min-isr" ? api::AlarmState::alarm : api::AlarmState::ok,
                 now_ms(),
                 {it.what.metric, 2},
                 it.threshold,
                 {},
                 api::Point{{it.what.metric, 3}, it.threshold * 2}});
        }
        return result;
    }

    if (const auto* logs = command.get_if<api::ReadLogs>()) {
        api::LogsResponse result{{}, 12};
        for (int n = 1; n <= 12 && logs->after < 0; ++n) {
            result.events.push_back(
                {n,
                 {now_ms() + n, n % 4 == 0 ? base::log::Level::warn : base::log::Level::info, "state-change",
                  "broker-1", fmt::format("isr changed: topic=orders partition={}", n)}});
        }
        return result;
    }

    if (const auto* open = command.get_if<api::StartCapture>())
        capture_started_ = capture_started_ || open->for_ms > 0;
    if (const auto* wire = command.get_if<api::ReadWire>()) {
        api::WireResponse result{{}, capture_started_ ? 12U : 0U};
        for (std::uint64_t n = wire->after + 1; n <= result.last; ++n)
            result.exchanges.push_back(sample_produce_exchange(n, now_ms()));
        return result;
    }
    if (const auto* follow = command.get_if<api::FollowExchange>())
        return api::WireResponse{{sample_produce_exchange(follow->number, now_ms())}};

    if (topics_.empty()) return api::Done{};
    if (const auto* read = command.get_if<api::ReadLogFiles>()) {
        return topics_.contains(read->topic) && topics_.at(read->topic).remote_storage
                   ? tiered_files(now_ms())
                   : compacted_files(now_ms());
    }
    if (!command.is<api::DescribeClients>()) return api::Done{};

    api::ClientsResponse result = usual_clients(now_ms());
    if (topics_.contains("restricted"))
        std::ranges::copy(unhealthy_clients(now_ms()), std::back_inserter(result.clients));
    return result;
}

} // namespace support
