#include "serde/record_draft.h"

#include "base/base64.h"
#include "serde/export_checksum.h"
#include "serde/json_tree.h"

#include <charconv>
#include <fmt/format.h>

namespace serde {
namespace {

Payload payload_of(std::string_view text) {
    const base::Bytes bytes = base::as_bytes(text);
    return std::vector<base::Byte>(bytes.begin(), bytes.end());
}

/// Reads the members of one record. `problem` is set if one is invalid.
class RecordReader {
public:
    explicit RecordReader(const JsonTree& json) : json_(json) {}

    Payload value(std::uint32_t node) {
        const JsonTree::Node& it = json_.node(node);
        if (it.kind == JsonKind::null) return {};
        if (it.kind == JsonKind::string) return payload_of(json_.value(node));
        const auto coded = it.child_count == 1 ? json_.member(node, "base64") : std::nullopt;
        return coded ? coded_value(*coded) : payload_of(json_.raw(node));
    }
    /// Reads "key" or "value" with its variants into the three members that RecordDraft has for it.
    void part(const std::string& name, Payload& payload, Payload& decoded,
              std::optional<ExportedOriginal>& original) {
        const auto text = json_.member(0, name), coded = json_.member(0, name + "Base64");
        const auto checksum_node = json_.member(0, name + "Checksum");
        if (coded && checksum_node && !text) {
            problem = fmt::format("{0} was removed, but {0}Base64 still has it. Remove that too, or remove "
                                  "{0}Checksum to write those bytes",
                                  name);
        }
        if (text || coded) payload = coded ? coded_value(*coded) : value(*text);
        if (!text || !coded || !payload) return;

        decoded = payload_of(json_.raw(*text));
        const std::string checksum = checksum_node ? json_.value(*checksum_node) : "";
        if (checksum == export_checksum(json_.raw(*text), *payload)) return;
        if (json_.node(*text).kind != JsonKind::null && json_.value(*text) == base::as_text(*payload)) return;

        const bool is_null = json_.node(*text).kind == JsonKind::null;
        const bool is_ambiguous =
            checksum.empty() ? is_null : !checksum.ends_with(checksum_of_bytes(*payload));
        if (is_ambiguous) {
            problem = fmt::format(
                "{0} and {0}Base64 disagree. Remove {0}Checksum and the one that must not be written", name);
        }

        if (is_null)
            decoded.reset();
        else
            original = {std::move(*payload), checksum.substr(0, checksum.find('-'))};
        payload = decoded;
    }
    template <class Number>
    void number(std::string_view name, std::optional<Number>& into) {
        const auto found = json_.member(0, name);
        if (!found || json_.node(*found).kind == JsonKind::null) return;
        const std::string_view digits = json_.raw(*found);
        Number value = 0;
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
        if (error != std::errc() || end != digits.data() + digits.size())
            problem = fmt::format("{} must be an integer within its range", name);
        into = value;
    }
    void headers(RecordDraft& record) {
        const auto all = json_.member(0, "headers");
        if (!all || json_.node(*all).kind == JsonKind::null) return;

        const bool object = json_.node(*all).kind == JsonKind::object;
        if (!object && json_.node(*all).kind != JsonKind::array) problem = invalid_headers;
        for (std::uint32_t row = 0; problem.empty() && row < json_.node(*all).child_count; ++row) {
            const std::uint32_t one = json_.child(*all, row);
            if (object)
                record.headers.emplace_back(json_.name(one), value(one));
            else
                header(one, record);
        }
    }

    std::string problem;

private:
    static constexpr const char* invalid_headers = R"(headers must be [["name", "value"], ...])";

    Payload coded_value(std::uint32_t node) {
        Payload bytes = base::from_base64(json_.value(node));
        if (json_.node(node).kind != JsonKind::string || !bytes)
            problem = fmt::format("{} is not valid Base64", json_.name(node));
        return bytes;
    }
    /// Reads a header in the form ["name", "value"] or {"key": "name", "value": "value"}.
    void header(std::uint32_t node, RecordDraft& record) {
        const bool pair = json_.node(node).kind == JsonKind::array && json_.node(node).child_count == 2;
        const auto name = pair ? json_.child(node, 0) : json_.member(node, "key");
        if (!name || json_.node(*name).kind != JsonKind::string) {
            problem = invalid_headers;
            return;
        }

        const auto text = pair ? json_.child(node, 1) : json_.member(node, "value");
        const auto coded = json_.member(node, "valueBase64");
        const Payload header_value = coded ? coded_value(*coded) : text ? value(*text) : std::nullopt;
        if (text && coded && value(*text) != header_value)
            problem = "value and valueBase64 of a header disagree. Remove the one that must not be written";
        record.headers.emplace_back(json_.value(*name), header_value);
    }

    const JsonTree& json_;
};

} // namespace

base::Result<RecordDraft> parse_json_record(std::string_view line) {
    using base::ErrorCategory;
    const auto parsed = JsonTree::parse(std::string(line));
    const auto* json = std::get_if<JsonTree>(&parsed);
    if (!json || json->node(0).kind != JsonKind::object ||
        !(json->member(0, "value") || json->member(0, "valueBase64"))) {
        return base::Error(ErrorCategory::invalid_argument,
                           "every line must be a JSON object such as {\"key\": \"k\", \"value\": \"text\"}");
    }

    RecordReader reader(*json);
    RecordDraft record;
    reader.part("key", record.key, record.key_json, record.key_original);
    reader.part("value", record.value, record.value_json, record.value_original);
    reader.headers(record);
    reader.number("timestamp", record.timestamp_ms);
    reader.number("partition", record.partition);

    // An export has -1 for a record without a timestamp.
    if (record.timestamp_ms == -1) record.timestamp_ms.reset();
    if (record.timestamp_ms.value_or(0) < 0)
        reader.problem = "timestamp must not be negative; give the milliseconds since 1970, or leave it out";

    if (const auto topic = json->member(0, "topic"); topic && json->node(*topic).kind == JsonKind::string)
        record.topic = json->value(*topic);

    if (!reader.problem.empty()) return base::Error(ErrorCategory::invalid_argument, reader.problem);
    return record;
}

} // namespace serde
