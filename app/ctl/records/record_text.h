#pragma once
// Converts records to and from the text that `consume` prints and `produce` reads. Pure functions.

#include "kafka/client/scan/scan.h"
#include "serde/decoder.h"

namespace ctl {

/// The decoded key and value. nullopt means that no format was given and the raw bytes are printed.
struct DecodedKeyValue {
    std::optional<serde::Decoded> key, value;
};

/// An output format with kcat's specifiers: %s value, %S value size, %k key, %K key size, %h headers, %t
/// topic, %p partition, %o offset and %T timestamp in ms. %D adds a readable time. Backslash escapes are
/// supported.
class RecordFormat {
public:
    /// Fails on an unknown specifier or escape.
    static base::Result<RecordFormat> parse(std::string_view text);
    void append(std::string& out, std::string_view topic, const client::ScanRecord& record,
                const DecodedKeyValue& read) const;

private:
    struct Part {
        std::string text; ///< Literal text.
        char letter = 0;  ///< The specifier after the text, or 0.
    };
    std::vector<Part> parts_;
};

/// Appends one JSON object and a newline. Decoded JSON is embedded as JSON. Bytes that are not UTF-8 are
/// written as {"base64": "..."}, and a decoded payload also as "keyBase64" or "valueBase64" with a checksum,
/// so nothing is lost.
void append_json(std::string& out, std::string_view topic, const client::ScanRecord& record,
                 const DecodedKeyValue& read);

std::vector<base::Byte> to_byte_vector(std::string_view text);

} // namespace ctl
