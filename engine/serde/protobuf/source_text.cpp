#include "serde/protobuf/source_text.h"

#include <fmt/format.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

namespace serde::protobuf {
namespace {

/// The parser recurses at each brace, and stores a path as long as the nesting for each token.
constexpr std::size_t max_brace_depth = 64, max_weighted_tokens = 8'000'000, token_weight = 12;

class Lowering {
public:
    explicit Lowering(std::string_view text) : text_(text) { out_.tokens = tokenize(text); }

    LoweredText run() {
        lower_header();

        bool statement_start = true;
        for (std::size_t i = 0, weight = 0; i < out_.tokens.size(); ++i) {
            if (statement_start && !scopes_.back().is_value) lower_statement(i);
            if (at(i) == "optional") check_unique_name(i);

            if (at(i) == "{") scopes_.push_back({.is_value = scopes_.back().is_value || at(i - 1) == "="});
            if (at(i) == "}" && scopes_.size() > 1) scopes_.pop_back();
            if (scopes_.size() > max_brace_depth) {
                fail(i,
                     fmt::format("the schema is nested too deeply: the limit is {} braces", max_brace_depth));
            }
            if ((weight += token_weight + scopes_.size()) > max_weighted_tokens)
                fail(i, "the schema is too large");

            if (at(i) == "extensions") drop_range_options(i);
            statement_start = at(i) == ";" || at(i) == "{" || at(i) == "}";
            out_.text.append(i == 0 ? "" : "\n").append(at(i));
        }
        return std::move(out_);
    }

private:
    struct Scope {
        bool is_value = false; ///< The braces enclose the value of an option.
        std::set<std::string> optional_fields;
    };

    Token& token(std::size_t i) { return out_.tokens[std::min(i, out_.tokens.size() - 1)]; }
    std::string& at(std::size_t i) { return token(i).text; }
    bool is_identifier(std::size_t i) { return token(i).type == pb::io::Tokenizer::TYPE_IDENTIFIER; }
    std::string string_at(std::size_t i) {
        std::string value;
        if (token(i).type == pb::io::Tokenizer::TYPE_STRING) pb::io::Tokenizer::ParseString(at(i), &value);
        return value;
    }
    [[noreturn]] void fail(std::size_t i, std::string message) {
        throw error_at_position(text_, token(i).line, token(i).column, std::move(message));
    }

    void lower_header() {
        if (at(0) == "edition") {
            const std::string year = string_at(2);
            if (year != "2023" && year != "2024")
                fail(2, "only the editions \"2023\" and \"2024\" are supported");

            out_.edition = year == "2023" ? Edition::edition_2023 : Edition::edition_2024;
            at(0) = "syntax";
            at(2) = "'proto3'";
        } else if (at(0) != "syntax") {
            out_.text = "syntax = 'proto2';"; // The parser would log a warning.
        }
    }

    void lower_statement(std::size_t i) {
        if (out_.edition < Edition::edition_2023) return;

        if ((at(i) == "optional" || at(i) == "required") && at(i + 1) != "=")
            fail(i, "editions have no label \"" + at(i) + "\"; use features.field_presence");
        if (at(i) == "reserved") {
            for (std::size_t name = i + 1; is_identifier(name); name += 2) {
                at(name) = '"' + at(name) + '"';
                if (at(name + 1) != ",") break;
            }
        }

        if (out_.edition < Edition::edition_2024) return;
        if (at(i) == "import" && at(i + 1) == "option") {
            out_.option_imports.insert(string_at(i + 2));
            at(i + 1).clear();
        }

        const bool declares_type = (at(i + 1) == "message" || at(i + 1) == "enum") && is_identifier(i + 2);
        if (declares_type && (at(i) == "export" || at(i) == "local")) {
            out_.visibility[static_cast<int>(i + 2)] =
                at(i) == "local" ? Visibility::local : Visibility::exported;
            at(i).clear();
        }
    }

    /// The parser takes cubic time to name the synthetic oneofs of optional fields with equal names.
    void check_unique_name(std::size_t label) {
        if (label < scanned_) return;
        for (scanned_ = label; is_identifier(scanned_) || at(scanned_) == ".";) ++scanned_;
        const std::size_t name = scanned_ - 1;
        if (name < label + 2 || at(scanned_) != "=") return;
        if (!scopes_.back().optional_fields.insert(at(name)).second)
            fail(name, '"' + at(name) + "\" is already defined");
    }

    /// The parser would copy these options to every range. protoc omits them from generated code anyway.
    void drop_range_options(std::size_t i) {
        const auto is_integer = [&] { return token(i).type == pb::io::Tokenizer::TYPE_INTEGER; };
        ++i;
        if (!is_integer()) return;
        while (is_integer() || at(i) == "," || at(i) == "to" || at(i) == "max") ++i;
        for (int depth = 0; (depth > 0 || at(i) == "[") && i < out_.tokens.size(); ++i) {
            depth += at(i) == "[" ? 1 : at(i) == "]" ? -1 : 0;
            at(i).clear();
        }
    }

    std::string_view text_;
    LoweredText out_;
    std::vector<Scope> scopes_ = std::vector<Scope>(1);
    std::size_t scanned_ = 0;
};

} // namespace

SchemaError error_at_position(std::string_view text, int line, int column, std::string message) {
    std::size_t offset = 0;
    for (; line > 0; --line) offset = text.find('\n', offset) + 1;
    for (int at = 0; at < column && offset < text.size(); ++offset)
        at += text[offset] == '\t' ? 8 - at % 8 : 1;
    if (message.ends_with('.')) message.pop_back();
    return error_at(text, offset, std::move(message));
}

std::vector<Token> tokenize(std::string_view text) {
    pb::io::ArrayInputStream stream(text.data(), static_cast<int>(text.size()));
    SyntaxErrors errors;
    errors.fail = [text](int line, int column, const std::string& message) {
        throw error_at_position(text, line, column, message);
    };
    pb::io::Tokenizer tokenizer(&stream, &errors);

    std::vector<Token> tokens;
    while (tokenizer.Next()) tokens.push_back(tokenizer.current());
    tokens.push_back(tokenizer.current());
    return tokens;
}

LoweredText lower(std::string_view text) {
    return Lowering(text).run();
}

} // namespace serde::protobuf
