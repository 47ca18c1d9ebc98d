#include "analysis/dead_letter.h"

#include "analysis/excerpt.h"
#include "analysis/stack_trace.h"
#include "base/text.h"

#include <algorithm>
#include <charconv>
#include <map>

namespace api {
namespace {

enum class DeadLetterField {
    topic,
    partition,
    offset,
    exception,
    message,
    stack_trace,
    group,
    connector,
    stage
};
using DeadLetterFields = std::map<DeadLetterField, std::vector<std::string_view>>;

struct DeadLetterDialect {
    std::string_view library;
    std::vector<std::string_view> prefixes; ///< The first one that matches applies.
    std::map<std::string_view, DeadLetterField> names;

    std::optional<DeadLetterField> field_of(std::string_view header) const {
        for (const std::string_view prefix : prefixes) {
            if (!header.starts_with(prefix)) continue;
            const auto found = names.find(header.substr(prefix.size()));
            return found == names.end() ? std::nullopt : std::optional(found->second);
        }
        return {};
    }
};

/// A record can carry the headers of several libraries. Each appends its own, so the last header decides.
const DeadLetterDialect* find_dead_letter_dialect(const std::vector<Header>& headers) {
    using Field = DeadLetterField;
    static const DeadLetterDialect dialects[] = {
        // Retry topics omit "dlt-". The failure to deserialize a key adds "key-".
        {"Spring Kafka",
         {"kafka_dlt-key-", "kafka_dlt-", "kafka_key-", "kafka_"},
         {{"original-topic", Field::topic},
          {"original-partition", Field::partition},
          {"original-offset", Field::offset},
          {"original-consumer-group", Field::group},
          {"exception-fqcn", Field::exception},
          {"exception-cause-fqcn", Field::exception},
          {"exception-message", Field::message},
          {"exception-stacktrace", Field::stack_trace}}},
        {"Kafka Connect",
         {"__connect.errors."},
         {{"topic", Field::topic},
          {"partition", Field::partition},
          {"offset", Field::offset},
          {"connector.name", Field::connector},
          {"stage", Field::stage},
          {"exception.class.name", Field::exception},
          {"exception.message", Field::message},
          {"exception.stacktrace", Field::stack_trace}}},
        {"Kafka Streams",
         {"__streams.errors."},
         {{"topic", Field::topic},
          {"partition", Field::partition},
          {"offset", Field::offset},
          {"exception", Field::exception},
          {"message", Field::message},
          {"stacktrace", Field::stack_trace}}},
    };

    for (auto header = headers.rbegin(); header != headers.rend(); ++header) {
        for (const DeadLetterDialect& dialect : dialects)
            if (dialect.field_of(header->key)) return &dialect;
    }
    return nullptr;
}

/// Spring Kafka writes big-endian integers, and the others decimal text. No real partition or offset is large
/// enough for the first byte of the former not to be zero.
template <class Number>
std::optional<Number> parse_position_header(std::string_view text) {
    if (text.size() == sizeof(Number) && text[0] == '\0')
        return base::load_be<Number>(base::as_bytes(text).data());

    Number number = -1;
    const char* end = text.data() + text.size();
    if (std::from_chars(text.data(), end, number).ptr != end || number < 0) return {};
    return number;
}

std::vector<DeadLetterOrigin> read_failed_positions(DeadLetterFields& fields) {
    const auto& topics = fields[DeadLetterField::topic];
    const auto& partitions = fields[DeadLetterField::partition];
    const auto& offsets = fields[DeadLetterField::offset];

    // If the counts differ, it is unknown which numbers belong to which topic.
    std::vector<DeadLetterOrigin> positions(topics.size());
    for (std::size_t i = 0; i < topics.size(); ++i) {
        positions[i].topic = excerpt(topics[i]);
        if (partitions.size() == topics.size())
            positions[i].partition = parse_position_header<std::int32_t>(partitions[i]);
        if (offsets.size() == topics.size())
            positions[i].offset = parse_position_header<std::int64_t>(offsets[i]);
    }
    return positions;
}

/// Whether `topic` is named like a retry or dead-letter topic of `origin`, such as orders-retry-0.
bool is_retry_topic_of(std::string_view topic, std::string_view origin) {
    if (!topic.starts_with(origin)) return false;

    const std::string suffix = base::lower_case(topic.substr(origin.size()));
    if (suffix.find_first_of("-._") != 0) return false;
    return suffix.find("retry") != suffix.npos || suffix.ends_with("dlt") || suffix.ends_with("dlq");
}

} // namespace

std::string DeadLetterOrigin::text() const {
    if (topic.empty() || !partition) return topic;
    return topic + '-' + std::to_string(*partition) + (offset ? " @ " + std::to_string(*offset) : "");
}

std::optional<DeadLetter> parse_dead_letter(const std::vector<Header>& headers) {
    const DeadLetterDialect* dialect = find_dead_letter_dialect(headers);
    if (!dialect) return {};

    DeadLetterFields fields;
    for (const Header& header : headers) {
        if (const auto field = dialect->field_of(header.key))
            fields[*field].push_back(header.value ? base::as_text(*header.value) : "");
    }
    const auto latest = [&](DeadLetterField field) {
        return fields[field].empty() ? "" : fields[field].back();
    };

    DeadLetter letter{dialect->library};
    letter.stack_trace = latest(DeadLetterField::stack_trace);
    letter.group = excerpt(latest(DeadLetterField::group));
    letter.connector = excerpt(latest(DeadLetterField::connector));
    letter.stage = excerpt(latest(DeadLetterField::stage));

    // Applications copy headers to their output, so an earlier position may be that of another record.
    letter.failures = read_failed_positions(fields);
    for (const DeadLetterOrigin& position : letter.failures) {
        if (letter.origin.topic.empty() || !is_retry_topic_of(position.topic, letter.origin.topic)) {
            letter.origin = position;
        }
    }

    // These two headers describe a wrapper, such as "Listener failed". A Java trace has the root cause.
    std::string_view exception = latest(DeadLetterField::exception),
                     message = latest(DeadLetterField::message);
    if (letter.stack_trace.find("\n\tat ") != std::string::npos) {
        const std::string_view root = root_exception(letter.stack_trace);
        exception = root.substr(0, root.find(':'));
        message = root.substr(std::min(exception.size() + 1, root.size()));
    }

    message = base::trimmed(message);
    letter.exception = excerpt(exception);
    letter.error =
        message.empty() ? letter.exception : excerpt(message.substr(0, message.find_first_of("\r\n")));
    return letter;
}

bool is_dead_letter_header(std::string_view name) {
    constexpr std::string_view prefixes[] = {"kafka_dlt-",
                                             "kafka_original-",
                                             "kafka_exception-",
                                             "kafka_key-exception-",
                                             "kafka_deliveryAttempt",
                                             "retry_topic-",
                                             "springDeserializerException",
                                             "__connect.errors.",
                                             "__streams.errors."};
    return std::ranges::any_of(prefixes,
                               [name](std::string_view prefix) { return name.starts_with(prefix); });
}

void remove_dead_letter_headers(std::vector<Header>& headers) {
    std::erase_if(headers, [](const Header& header) { return is_dead_letter_header(header.key); });
}

} // namespace api
