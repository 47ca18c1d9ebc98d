#pragma once
// Formats records like Kafka's DefaultMessageFormatter. Thread: main.

#include "app/ctl/features/containers/kafka_tools/tool_options.h"
#include "kafka/client/scan/scan.h"

namespace ctl::kafka_tools {

class MessageFormatter {
public:
    /// Throws a ToolError for another formatter, or for an unknown property or deserializer.
    explicit MessageFormatter(const ToolOptions& options);
    /// Fails if a number has the wrong size for its deserializer.
    base::Result<std::string> format(const client::ScanRecord& record) const;

private:
    enum class Deserializer { text, int16, int32, int64, float64 };

    Deserializer deserializer_for(const ToolOptions& options, const std::string& part) const;
    base::Result<std::string> deserialize(const std::optional<base::Buffer>& payload,
                                          Deserializer type) const;
    std::string format_headers(const client::ScanRecord& record) const;

    ToolProperties properties_;
    Deserializer key_type_, value_type_;
};

/// Formats a number like Java's Double.toString(): "1024.0" or "2.0E7".
std::string java_double_text(double value);

} // namespace ctl::kafka_tools
