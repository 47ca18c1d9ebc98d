// ripariumctl fault bad-record ...

#include "api/bad_record.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/commands/schemas_topic_guard.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"

#include <boost/json.hpp>
#include <fmt/format.h>

namespace ctl {

namespace {

template <api::BadRecordKind Kind>
int write_bad_record(const Invocation& call) {
    api::BadRecord bad{Kind, call.arguments[0]};
    if (const auto text = call.value("--partition")) {
        const std::int64_t partition = integer(*text).value_or(-1);
        if (partition < 0 || partition > INT32_MAX)
            return usage_error("--partition must be a partition number.");
        bad.partition = static_cast<std::int32_t>(partition);
    }

    if (bad.topic == api::schemas_topic)
        return report_failure("A bad record in this topic would damage the schema registry. Choose another.");

    const std::string subject = "topic " + bad.topic;
    BlockingSession cluster(call);
    const auto scanned = cluster.send_request<api::RecordsResponse>(api::newest_record_scan(bad), subject);
    if (!scanned) return cluster.exit_code();
    if (scanned->failure) return report_error(*scanned->failure, subject);

    const auto record = api::make_bad_record(bad, scanned->records);
    if (!record) return report_failure("There is no committed record to duplicate. Produce one first.");

    const auto written = cluster.send_request<api::ProduceResponse>(api::ProduceRecords{{*record}}, subject);
    if (!written) return cluster.exit_code();
    if (written->failure) return report_error(*written->failure, subject);

    if (call.wants_json()) {
        return print_json(boost::json::object{
            {"topic", bad.topic}, {"partition", written->partition}, {"offset", written->offset}});
    }
    return report_done(fmt::format("Wrote the record to {}-{} at offset {}.", bad.topic, written->partition,
                                   written->offset));
}

} // namespace

Commands bad_record_commands() {
    using enum api::BadRecordKind;
    const std::vector<Option> options{
        {"--partition", "N", "The partition (default: that of the newest record)"}, output_option};

    return {
        {"fault bad-record duplicate", "TOPIC", "Write a topic's newest record again", Target::local_cluster,
         write_bad_record<duplicate>, options,
         "The copy has the same partition, key, value and headers.\n"
         "  ripariumctl fault bad-record duplicate orders"},

        {"fault bad-record corrupt", "TOPIC", "Write a value that is not JSON, Avro or Protobuf",
         Target::local_cluster, write_bad_record<corrupt>, options,
         "The record has the key of the newest record.\n"
         "  ripariumctl fault bad-record corrupt orders -p 0"},

        {"fault bad-record unknown-schema", "TOPIC", "Write a value with an unknown schema ID",
         Target::local_cluster, write_bad_record<unknown_schema>, options,
         "The record has the key of the newest record, "
         "and schema ID 2147483647 in Confluent's wire format.\n"
         "  ripariumctl fault bad-record unknown-schema orders"},
    };
}

} // namespace ctl
