#include "app/ctl/features/containers/kafka_tools/message_formatter.h"

#include <bit>
#include <charconv>
#include <cmath>
#include <fmt/ranges.h>

namespace ctl::kafka_tools {

MessageFormatter::MessageFormatter(const ToolOptions& options)
    : properties_(
          options.known_properties("formatter-property", "formatter-config",
                                   {{"print.timestamp", "false"},
                                    {"print.partition", "false"},
                                    {"print.offset", "false"},
                                    {"print.epoch", "false"},
                                    {"print.headers", "false"},
                                    {"print.key", "false"},
                                    {"print.value", "true"},
                                    {"key.separator", "\t"},
                                    {"line.separator", "\n"},
                                    {"headers.separator", ","},
                                    {"null.literal", "null"},
                                    {"key.deserializer", ""},
                                    {"value.deserializer", ""},
                                    // Scripts often set these two, which have no effect in Kafka either.
                                    {"parse.key", ""},
                                    {"print.topic", ""}})),
      key_type_(deserializer_for(options, "key")), value_type_(deserializer_for(options, "value")) {
    if (const auto name = options.value("formatter"); name && !name->ends_with(".DefaultMessageFormatter"))
        throw unsupported_in(options.tool(), "--formatter " + *name);
}

MessageFormatter::Deserializer MessageFormatter::deserializer_for(const ToolOptions& options,
                                                                  const std::string& part) const {
    const std::string name =
        options.value(part + "-deserializer").value_or(properties_.at(part + ".deserializer"));
    if (name.empty()) return Deserializer::text;

    constexpr std::pair<std::string_view, Deserializer> classes[] = {{"String", Deserializer::text},
                                                                     {"Short", Deserializer::int16},
                                                                     {"Integer", Deserializer::int32},
                                                                     {"Long", Deserializer::int64},
                                                                     {"Double", Deserializer::float64}};
    for (const auto& [prefix, type] : classes)
        if (name == fmt::format("org.apache.kafka.common.serialization.{}Deserializer", prefix)) return type;
    throw unsupported_in(options.tool(), name);
}

base::Result<std::string> MessageFormatter::deserialize(const std::optional<base::Buffer>& payload,
                                                        Deserializer type) const {
    if (!payload) return properties_.at("null.literal");
    const auto content = payload->bytes();
    if (type == Deserializer::text) return std::string(base::as_text(content));

    const std::size_t size = content.size();
    if (type == Deserializer::int16 && size == 2)
        return std::to_string(base::load_be<std::int16_t>(content.data()));
    if (type == Deserializer::int32 && size == 4)
        return std::to_string(base::load_be<std::int32_t>(content.data()));
    if (type == Deserializer::int64 && size == 8)
        return std::to_string(base::load_be<std::int64_t>(content.data()));
    if (type == Deserializer::float64 && size == 8)
        return java_double_text(std::bit_cast<double>(base::load_be<std::uint64_t>(content.data())));

    return base::Error(base::ErrorCategory::corruption,
                       fmt::format("The deserializer cannot read a number of {} bytes.", size));
}

std::string MessageFormatter::format_headers(const client::ScanRecord& record) const {
    if (record.headers.empty()) return "NO_HEADERS";

    std::vector<std::string> pairs;
    for (const client::RecordHeader& header : record.headers) {
        pairs.push_back(
            fmt::format("{}:{}", header.key,
                        header.value ? base::as_text(*header.value) : properties_.at("null.literal")));
    }
    return fmt::to_string(fmt::join(pairs, properties_.at("headers.separator")));
}

base::Result<std::string> MessageFormatter::format(const client::ScanRecord& record) const {
    std::vector<std::string> fields;
    if (is_enabled(properties_, "print.timestamp")) {
        fields.push_back(fmt::format("{}:{}", record.log_append_time ? "LogAppendTime" : "CreateTime",
                                     record.timestamp_ms));
    }
    if (is_enabled(properties_, "print.partition"))
        fields.push_back(fmt::format("Partition:{}", record.partition));
    if (is_enabled(properties_, "print.offset")) fields.push_back(fmt::format("Offset:{}", record.offset));
    if (is_enabled(properties_, "print.epoch"))
        fields.push_back(fmt::format("Epoch:{}", record.leader_epoch));
    if (is_enabled(properties_, "print.headers")) fields.push_back(format_headers(record));

    for (const bool is_key : {true, false}) {
        if (!is_enabled(properties_, is_key ? "print.key" : "print.value")) continue;
        auto text = is_key ? deserialize(record.key, key_type_) : deserialize(record.value, value_type_);
        if (!text) return text;
        fields.push_back(std::move(*text));
    }

    if (fields.empty()) return std::string();
    return fmt::format("{}{}", fmt::join(fields, properties_.at("key.separator")),
                       properties_.at("line.separator"));
}

std::string java_double_text(double value) {
    if (std::isnan(value)) return "NaN";
    if (std::isinf(value)) return value < 0 ? "-Infinity" : "Infinity";

    const bool is_plain = value == 0 || (std::abs(value) >= 1e-3 && std::abs(value) < 1e7);
    const auto notation = is_plain ? std::chars_format::fixed : std::chars_format::scientific;
    char buffer[32];
    const std::string text(buffer, std::to_chars(buffer, std::end(buffer), value, notation).ptr);

    const std::size_t exponent = text.find('e');
    std::string digits = text.substr(0, exponent);
    if (digits.find('.') == digits.npos) digits += ".0";
    return is_plain ? digits : fmt::format("{}E{}", digits, std::stoi(text.substr(exponent + 1)));
}

} // namespace ctl::kafka_tools
