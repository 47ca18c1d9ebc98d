#include "app/ctl/records/topic_profile.h"

#include "app/ctl/kafka_client.h"
#include "app/ctl/quantities.h"
#include "app/ctl/records/record_schemas.h"
#include "app/ctl/records/scan_reporter.h"
#include "app/ctl/records/selection_options.h"
#include "kafka/client/scan/scan_profile.h"
#include "platform/resources.h"

#include <fmt/format.h>

namespace ctl {

std::string TopicProfile::size_text() const {
    return fmt::format("about {} ({})", pluralize(total, "record"),
                       base::size_text(static_cast<double>(total_bytes)));
}

boost::json::value TopicProfile::time_json(std::int64_t ms) const {
    return ms < 0 ? boost::json::value() : boost::json::value(zone.text(ms));
}

boost::json::object TopicProfile::coverage_json() const {
    return {{"topic", topic},
            {"records", result->records},
            {"matches", result->matches},
            {"undecodable", result->undecodable},
            {"from", time_json(result->first_ms)},
            {"until", time_json(result->last_ms)},
            {"sample", unread > 0},
            {"unread", unread + blocked}};
}

void TopicProfile::report_coverage() const {
    std::string text = fmt::format("{}: {}", topic, pluralize(result->records, "record"));
    if (result->first_ms >= 0)
        text += fmt::format(" from {} to {}", zone.text(result->first_ms), zone.text(result->last_ms));
    if (result->matches < result->records) text += fmt::format(", of which {} match", result->matches);
    report_done(text + '.');

    if (unread > 0)
        report_done(fmt::format("That is only a sample, from {}. To read them all, add --all.", size_text()));
    if (blocked > 0) {
        report_done(fmt::format("A transaction is open, so up to {} from its start on are not counted.",
                                pluralize(blocked, "record")));
    }
    if (result->undecodable > 0) {
        report_done(fmt::format("{} could not be decoded. The first: {}",
                                pluralize(result->undecodable, "record"), result->undecodable_reason));
    }
}

TopicProfile read_topic_profile(const Invocation& call, const ClusterSelection& cluster,
                                const std::string& topic, profile::Query query) {
    if (!call.has("--utc")) query.zone = profile::TimeZone::local();
    TopicProfile read{topic, query.zone};

    client::ScanQuery scan;
    scan.topic = topic;
    scan.start = client::ScanQuery::Start::oldest;
    scan.schemas = make_schema_resolver(cluster, topic);
    if (cluster.context && !call.has("--all")) scan.sample_records = profile::sample_records;

    const RecordFormats formats = read_formats(call);
    read_selection(call, formats, scan);
    scan.profile = unwrap<UsageError>(client::ScanProfile::create(std::move(query), scan,
                                                                  formats.key.value_or(serde::Decoder()),
                                                                  formats.value.value_or(serde::Decoder())));

    // Otherwise the memory of each response goes back to the system, and the next one faults it in again.
    constexpr int mmap_threshold = 8 << 20, trim_threshold = 16 << 20;
    platform::set_allocator_thresholds(mmap_threshold, trim_threshold);

    ScanReporter reporter("consume --read-uncommitted");
    client::ScanPage last;
    connect_reader(call, cluster)->scan(scan, [&](client::ScanPage page) {
        reporter.report(page);
        last = std::move(page);
        return true;
    });
    if (last.failure) throw kafka_failure(*last.failure, "topic " + topic);

    read.result = scan.profile->take_result();
    read.total = last.total + last.offsets_unsampled;
    read.total_bytes = read.total * last.bytes_per_offset;
    read.unread = last.offsets_left + last.offsets_unsampled;
    read.blocked = last.blocked_offsets;

    const auto& mismatch = read.result->mismatch;
    if (mismatch && mismatch->found != serde::ValueKind::missing)
        throw Failure("--where: " + phrase(*mismatch));
    if (mismatch) print_error("--where: " + phrase(*mismatch));
    return read;
}

} // namespace ctl
