#include "serde/record_draft.h"

#include "base/base64.h"
#include "serde/json_tree.h"

#include <charconv>

namespace serde {
namespace {

Payload payload_of(std::string_view text) {
    const base::Bytes bytes = base::as_bytes(text);
    return std::vector<base::Byte>(bytes.begin(), bytes.end());
}

/// Reads the members of one record. `good` becomes false if one is invalid.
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
    /// Reads a member such as "key" or its variant "keyBase64". Returns nullopt if both are missing.
    std::optional<Payload> member(std::uint32_t object, const std::string& name) {
        if (const auto found = json_.member(object, name + "Base64")) return coded_value(*found);
        if (const auto found = json_.member(object, name)) return value(*found);
        return {};
    }
    Payload decoded_form(const std::string& name) const {
        const auto found = json_.member(0, name);
        return found && json_.member(0, name + "Base64") ? payload_of(json_.raw(*found)) : std::nullopt;
    }
    template <class Number>
    void number(std::string_view name, std::optional<Number>& into) {
        const auto found = json_.member(0, name);
        if (!found || json_.node(*found).kind == JsonKind::null) return;
        const std::string_view digits = json_.raw(*found);
        Number value = 0;
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
        good = good && error == std::errc() && end == digits.data() + digits.size();
        into = value;
    }
    void headers(RecordDraft& record) {
        const auto all = json_.member(0, "headers");
        if (!all || json_.node(*all).kind == JsonKind::null) return;
        const bool object = json_.node(*all).kind == JsonKind::object;
        good = good && (object || json_.node(*all).kind == JsonKind::array);
        for (std::uint32_t row = 0; good && row < json_.node(*all).child_count; ++row) {
            const std::uint32_t one = json_.child(*all, row);
            if (object)
                record.headers.emplace_back(json_.name(one), value(one));
            else
                header(one, record);
        }
    }

    bool good = true;

private:
    Payload coded_value(std::uint32_t node) {
        Payload bytes = base::from_base64(json_.value(node));
        good = good && json_.node(node).kind == JsonKind::string && bytes;
        return bytes;
    }
    /// Reads a header in the form ["name", "value"] or {"key": "name", "value": "value"}.
    void header(std::uint32_t node, RecordDraft& record) {
        const bool pair = json_.node(node).kind == JsonKind::array && json_.node(node).child_count == 2;
        const auto name = pair ? json_.child(node, 0) : json_.member(node, "key");
        good = good && name && json_.node(*name).kind == JsonKind::string;
        if (!good) return;
        const auto header_value =
            pair ? value(json_.child(node, 1)) : member(node, "value").value_or(std::nullopt);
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
        !(json->member(0, "value") || json->member(0, "valueBase64")))
        return base::Error(ErrorCategory::invalid_argument,
                           "every line must be a JSON object such as {\"key\": \"k\", \"value\": \"text\"}");
    RecordReader reader(*json);
    RecordDraft record;
    record.key = reader.member(0, "key").value_or(std::nullopt);
    record.value = reader.member(0, "value").value_or(std::nullopt);
    record.key_json = reader.decoded_form("key");
    record.value_json = reader.decoded_form("value");
    reader.headers(record);
    reader.number("timestamp", record.timestamp_ms);
    reader.number("partition", record.partition);
    if (reader.good) return record;
    return base::Error(
        ErrorCategory::invalid_argument,
        "expected headers as [[\"name\", \"value\"], ...], a numeric timestamp and valid Base64");
}

} // namespace serde
