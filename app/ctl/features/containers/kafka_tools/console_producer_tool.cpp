// kafka-console-producer.

#include "app/ctl/features/containers/kafka_tools/tool_call.h"
#include "app/ctl/quantities.h"
#include "app/ctl/records/record_text.h"
#include "app/ctl/records/stdin_reader.h"
#include "base/rng.h"
#include "kafka/client/sequenced_produce.h"

#include <cstring>
#include <thread>

namespace ctl::kafka_tools {
namespace {

/// Removes the text up to and including `separator` from `rest`, and returns it without the separator.
std::optional<std::string_view> take_until(std::string_view& rest, std::string_view separator) {
    const std::size_t end = rest.find(separator);
    if (end == rest.npos) return std::nullopt;

    const std::string_view taken = rest.substr(0, end);
    rest.remove_prefix(end + separator.size());
    return taken;
}

/// Parses a line as headers, key and value, like Kafka's class of this name.
class LineMessageReader {
public:
    explicit LineMessageReader(const ToolCall& call)
        : properties_(
              call.known_properties("reader-property", "reader-config",
                                    {{"parse.key", "false"},
                                     {"key.separator", "\t"},
                                     {"parse.headers", "false"},
                                     {"headers.delimiter", "\t"},
                                     {"headers.separator", ","},
                                     {"headers.key.separator", ":"},
                                     {"ignore.error", "false"},
                                     {"null.marker", "\n"}, // No line contains this default.
                                     // Scripts often set these two, which have no effect in Kafka either.
                                     {"key.serializer", ""},
                                     {"value.serializer", ""}})) {
        const std::string& separator = properties_.at("headers.separator");
        if (separator.empty() || separator.find_first_of("\\[(*+?") != separator.npos)
            throw unsupported_in(call.tool(), "A regular expression in headers.separator");
    }

    client::ProducerRecord parse(std::string_view line, client::ProducerRecord record) {
        ++line_number_;
        if (line.ends_with('\r')) line.remove_suffix(1);

        if (is_enabled(properties_, "parse.headers")) {
            if (const auto headers = take(line, "headers.delimiter"); payload(headers))
                record.headers = parse_headers(*headers);
        }
        if (is_enabled(properties_, "parse.key")) record.key = payload(take(line, "key.separator"));
        record.value = payload(line);
        return record;
    }

private:
    std::optional<std::string_view> take(std::string_view& rest, std::string separator_key) const {
        const auto taken = take_until(rest, properties_.at(separator_key));
        if (taken || is_enabled(properties_, "ignore.error")) return taken;

        std::ranges::replace(separator_key, '.', ' ');
        throw ToolError(
            fmt::format("No {} found on line number {}: '{}'", separator_key, line_number_, rest));
    }

    std::optional<std::vector<base::Byte>> payload(std::optional<std::string_view> text) const {
        if (!text || *text == properties_.at("null.marker")) return std::nullopt;
        return to_byte_vector(*text);
    }

    std::vector<client::RecordHeader> parse_headers(std::string_view rest) const {
        std::vector<client::RecordHeader> headers;
        while (!rest.empty()) {
            const auto separated = take_until(rest, properties_.at("headers.separator"));
            std::string_view pair = separated ? *separated : std::exchange(rest, {});
            const auto key = take(pair, "headers.key.separator");

            headers.emplace_back().key = key.value_or(pair);
            if (key) headers.back().value = payload(pair);
        }
        return headers;
    }

    ToolProperties properties_;
    std::int64_t line_number_ = 0;
};

/// Collects records, and sends them together.
class ConsoleSender {
public:
    explicit ConsoleSender(ToolCall& call) : call_(call) {}

    void add(client::ProducerRecord record) { pending_.push_back(std::move(record)); }

    void flush() {
        std::vector<client::ProducerRecord> records = std::exchange(pending_, {});
        if (records.empty()) return;

        // Records without a key stay on one partition for a batch (KIP-794), so a short input keeps its
        // order.
        constexpr std::uint64_t batch_size = 16'384;
        const std::vector<client::Partition> partitions = await_partitions(records[0].topic);
        for (client::ProducerRecord& record : records) {
            if (record.key) continue;
            record.partition =
                partitions[(first_partition_ + unkeyed_bytes_ / batch_size) % partitions.size()].index;
            if (record.value) unkeyed_bytes_ += record.value->size();
        }

        const auto done = call_.connection().wait(
            client::produce_idempotent(call_.cluster(), std::move(records), sequences_));
        written_ += done.written;
        if (!done.failure) return;

        print_notice("Acknowledged: {}.", pluralize(written_, "record"));
        throw ToolError(*done.failure);
    }

private:
    /// Returns the partitions that have a leader.
    std::vector<client::Partition> await_partitions(const std::string& name) {
        const base::Instant deadline = std::chrono::steady_clock::now() + call_.timeout;
        do {
            auto partitions = call_.try_topic(name, true).value_or(client::Topic()).partitions;
            std::erase_if(partitions,
                          [](const client::Partition& partition) { return partition.leader < 0; });
            if (!partitions.empty()) return partitions;
            std::this_thread::sleep_for(ToolCall::poll_interval);
        } while (std::chrono::steady_clock::now() < deadline);

        throw ToolError(base::Error(
            kafka::ErrorCode::request_timed_out,
            fmt::format("Topic {} is missing or offline after {} ms.", name, call_.timeout.count())));
    }

    ToolCall& call_;
    std::vector<client::ProducerRecord> pending_;
    client::ProducerSequences sequences_;
    std::uint64_t first_partition_ = base::Rng::from_system().next(), unkeyed_bytes_ = 0;
    std::int64_t written_ = 0;
};

client::ProducerRecord console_record_prototype(const ToolCall& call) {
    client::ProducerRecord record;
    record.topic = call.required("topic");

    const std::string acks =
        call.value("request-required-acks").value_or(call.client_property("acks", "all"));
    const std::int64_t count = acks == "all" ? -1 : integer(acks).value_or(INT64_MAX);
    if (count < -1 || count > 1) throw ToolError("acks must be all, -1, 0 or 1.");
    record.acks = static_cast<std::int16_t>(count);

    const std::string name =
        call.value("compression-codec").value_or(call.client_property("compression.type", "none"));
    const auto codec = records::codec_named(name.empty() ? "gzip" : name);
    if (!codec) throw ToolError("The compression codec must be none, gzip, snappy, lz4 or zstd.");
    record.codec = *codec;
    return record;
}

void run_console_producer(ToolCall& call) {
    call.client_id = "console-producer";
    call.refuse_client_properties(
        "partitioner.class partitioner.ignore.keys transactional.id interceptor.classes");
    if (const auto limit = integer(call.value("max-block-ms").value_or(call.client_property("max.block.ms"))))
        call.timeout = std::chrono::milliseconds(std::clamp<std::int64_t>(*limit, 0, INT32_MAX));

    const client::ProducerRecord prototype = console_record_prototype(call);
    LineMessageReader reader(call);
    ConsoleSender sender(call);
    StdinReader input;
    std::string text;
    for (bool more = true; more;) {
        if (is_interactive()) write_stdout(">");
        more = input.read(text);
        if (input.read_error() != 0) {
            throw ToolError(
                fmt::format("Standard input cannot be read: {}.", std::strerror(input.read_error())));
        }
        if (!more && !text.empty() && !text.ends_with('\n')) text += '\n';

        std::string_view rest = text;
        try {
            while (const auto line = take_until(rest, "\n")) sender.add(reader.parse(*line, prototype));
        } catch (const ToolError&) {
            sender.flush(); // Kafka sends the lines before an invalid one.
            throw;
        }
        sender.flush();
        text.erase(0, text.size() - rest.size());
    }
}

} // namespace

Tool console_producer_tool() {
    return {"kafka-console-producer",
            "produce",
            {{"", run_console_producer,
              "topic= reader-property|property= reader-config= command-property|producer-property= "
              "command-config|producer.config= compression-codec? request-required-acks= max-block-ms= "
              // These only tune Java's client.
              "sync batch-size= timeout= request-timeout-ms= message-send-max-retries= retry-backoff-ms="}},
            "ConsoleProducer"};
}

} // namespace ctl::kafka_tools
