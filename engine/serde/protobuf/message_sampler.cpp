#include "base/base64.h"
#include "serde/json_writer.h"
#include "serde/protobuf/json_mapping.h"
#include "serde/protobuf/wire_format.h"
#include "serde/schema/sample_values.h"

namespace serde::protobuf {
namespace {

class MessageSampler {
public:
    explicit MessageSampler(base::Rng& rng) : rng_(rng) {}

    SchemaResult<std::string> sample(const MessageType& type) {
        write_message(type, type.local_name, 0);
        if (failed_ || out_.full()) {
            return SchemaError{"the required fields of " + type.name +
                               " are recursive or too many for a sample"};
        }
        return out_.take();
    }

private:
    /// Beyond these limits, a sample gets only required fields.
    static constexpr int full_depth = 4;
    static constexpr std::size_t full_values = 500;
    static constexpr std::size_t max_visited_fields = 1'000'000;

    void write_message(const MessageType& type, std::string_view name, int depth) {
        visited_ += type.fields.size();
        failed_ = failed_ || depth > max_message_depth || visited_ > max_visited_fields || out_.full();
        if (failed_) return;

        switch (type.well_known) {
        case WellKnown::timestamp:
            return out_.time(sample_timestamp_ms(rng_, name) / 1000, 0);
        case WellKnown::duration:
            return out_.text(std::to_string(1 + rng_.below(3600)) + 's');
        case WellKnown::field_mask:
            return out_.text("name");
        case WellKnown::value:
            return out_.text(sample_string(rng_, name));
        case WellKnown::any:
            return out_.raw("{}");
        case WellKnown::wrapper:
            return write_field(type.fields[0], name, depth);
        case WellKnown::none:
            return write_object(type, depth);
        }
    }

    void write_object(const MessageType& type, int depth) {
        std::map<std::int32_t, std::vector<const Field*>> oneofs;
        for (const Field& field : type.fields)
            if (field.oneof >= 0) oneofs[field.oneof].push_back(&field);
        for (auto& [index, members] : oneofs) members[0] = members[rng_.below(members.size())];

        out_.open('{');
        for (const Field& field : type.fields) {
            if (field.oneof >= 0 && oneofs[field.oneof][0] != &field) continue;
            const bool enough = values_ > full_values || (field.message && depth >= full_depth);
            if (enough && field.label != Label::required) continue;

            out_.name(field.name);
            write_field(field, field.name, depth);
        }
        out_.close('}');
    }

    void write_field(const Field& field, std::string_view name, int depth) {
        if (field.is_map()) {
            const FieldType key = field.message->fields[0].type;
            out_.open('{');
            out_.name(key == FieldType::string ? sample_string(rng_, name)
                                               : format_number(key, rng_.below(100)));
            write_value(field.message->fields[1], name, depth);
            return out_.close('}');
        }

        if (!field.repeated()) return write_value(field, name, depth);
        out_.open('[');
        for (std::uint64_t left = 1 + rng_.below(3); left > 0; --left) write_value(field, name, depth);
        out_.close(']');
    }

    void write_value(const Field& field, std::string_view name, int depth) {
        using enum FieldType;
        ++values_;

        switch (field.type) {
        case message:
        case group:
            return write_message(*field.message, name, depth + 1);
        case enumeration:
            return write_symbol(*field.enumeration);
        case string:
            return out_.text(sample_string(rng_, name));
        case bytes:
            return out_.text(base::to_base64(base::as_bytes(sample_string(rng_, name))));
        case boolean:
            return out_.raw(rng_.chance(1, 2) ? "true" : "false");
        case float32:
        case float64:
            return out_.number(sample_double(rng_, name));
        case int64:
        case sint64:
        case sfixed64:
            return out_.integer(sample_int64(rng_, name));
        case uint64:
        case fixed64:
            return out_.integer(std::abs(sample_int64(rng_, name)));
        default:
            return out_.integer(sample_int32(rng_, name));
        }
    }

    void write_symbol(const EnumType& type) {
        auto symbol = type.names.begin();
        std::size_t count = std::min<std::size_t>(type.names.size(), 100);
        if (count > 1 && symbol->second.ends_with("UNSPECIFIED")) {
            ++symbol;
            --count;
        }
        out_.text(std::next(symbol, static_cast<std::ptrdiff_t>(rng_.below(count)))->second);
    }

    base::Rng& rng_;
    JsonWriter out_{1 << 20};
    std::size_t values_ = 0, visited_ = 0;
    bool failed_ = false;
};

} // namespace

SchemaResult<std::string> sample_message(const MessageType& type, base::Rng& rng) {
    return MessageSampler(rng).sample(type);
}

} // namespace serde::protobuf
