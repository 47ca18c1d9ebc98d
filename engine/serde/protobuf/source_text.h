#pragma once
// Prepares .proto text for libprotobuf's parser, which has no limits and in 3.21 no editions.
// Private to engine/serde. Errors are thrown as SchemaError, and compile() catches them.

#include "serde/schema/schema.h"

#include <functional>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/stubs/common.h>
#include <set>

namespace serde::protobuf {

namespace pb = google::protobuf;

/// Numbered like the enums Edition and SymbolVisibility in descriptor.proto.
enum class Edition { proto2 = 998, proto3, edition_2023, edition_2024 };
enum class Visibility { unset, local, exported };

/// Ends the tokenizer or the parser at the first error, because the limits do not cover their error recovery.
struct SyntaxErrors : pb::io::ErrorCollector {
    /// Gets the zero-based position, and must throw.
    std::function<void(int line, int column, const std::string& message)> fail;
#if GOOGLE_PROTOBUF_VERSION < 4022000
    void AddError(int line, int column, const std::string& message) override { fail(line, column, message); }
#else
    void RecordError(int line, int column, absl::string_view message) override {
        fail(line, column, std::string(message));
    }
#endif
};

using Token = pb::io::Tokenizer::Token;
/// The last token is an empty one at the end of the text.
std::vector<Token> tokenize(std::string_view text);

/// The text in proto2 or proto3 syntax, with what that syntax cannot express.
struct LoweredText {
    /// Has one token on each line, so the parser's line numbers are indexes into `tokens`.
    std::string text;
    std::vector<Token> tokens;
    Edition edition = Edition::proto2;
    std::map<int, Visibility> visibility; ///< By the token of the type's name.
    std::set<std::string> option_imports;
};
LoweredText lower(std::string_view text);

/// Converts the tokenizer's position, in which a tab is up to eight columns.
SchemaError error_at_position(std::string_view text, int line, int column, std::string message);

} // namespace serde::protobuf
