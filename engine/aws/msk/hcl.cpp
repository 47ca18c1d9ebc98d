#include "aws/msk/hcl.h"

#include "aws/msk/name_mapping.h"
#include "aws/msk/yaml.h"
#include "base/text.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <fmt/ranges.h>

namespace msk {
namespace {

using base::Json;

class HclReader {
public:
    explicit HclReader(std::string_view text) : source_text_(text), remaining_(text) {}

    base::Result<base::JsonObject> document(SourceLines& lines) {
        base::JsonObject all = body(0, lines);
        if (!failed_ && remaining_.empty()) return all;
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("Line {} is not valid Terraform (HCL).", line_));
    }

private:
    static constexpr int max_nesting = 32;

    void skip(std::size_t count) {
        line_ += static_cast<int>(std::ranges::count(remaining_.substr(0, count), '\n'));
        remaining_.remove_prefix(std::min(count, remaining_.size()));
    }
    void skip_blanks() {
        for (;;) {
            skip(remaining_.find_first_not_of(" \t\r\n"));
            if (remaining_.starts_with('#') || remaining_.starts_with("//"))
                skip(remaining_.find('\n'));
            else if (remaining_.starts_with("/*"))
                skip(std::min(remaining_.find("*/"), remaining_.size()) + 2);
            else
                return;
        }
    }
    bool take(char c) {
        skip_blanks();
        const bool there = remaining_.starts_with(c);
        if (there) skip(1);
        return there;
    }
    /// Returns the end of the string that starts at `at`, skipping quotes inside "${ }".
    std::size_t end_of_text(std::size_t at) const {
        int within = 0;
        for (++at; at < remaining_.size() && (remaining_[at] != '"' || within > 0); ++at) {
            if (remaining_[at] == '\\')
                ++at;
            else if (remaining_[at] == '{' && (within > 0 || remaining_[at - 1] == '$'))
                ++within;
            else if (remaining_[at] == '}' && within > 0)
                --within;
        }

        return std::min(at + 1, remaining_.size());
    }
    std::string name() {
        skip_blanks();
        const bool quoted = remaining_.starts_with('"');
        const auto is_letter = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; };
        const std::size_t end =
            quoted ? end_of_text(0)
                   : std::size_t(std::ranges::find_if_not(remaining_, is_letter) - remaining_.begin());
        failed_ = failed_ || end < (quoted ? 2U : 1U) || end > max_template_key;

        std::string word(quoted && !failed_ ? remaining_.substr(1, end - 2) : remaining_.substr(0, end));
        skip(end);
        return word;
    }

    /// Reads a name, and moves `lines` to its member of that name.
    std::string key(SourceLines*& lines) {
        std::string word = name();
        lines = &lines->members[word];
        lines->line = line_;
        return word;
    }

    /// Parses the body of a block or map, up to its closing brace.
    base::JsonObject body(int depth, SourceLines& lines) {
        base::JsonObject members;
        failed_ = failed_ || depth > max_nesting;
        while (skip_blanks(), !failed_ && !remaining_.empty() && !remaining_.starts_with('}')) {
            SourceLines* within = &lines;
            Json* place = &members[key(within)];

            if (take('=') || take(':')) {
                *place = value(depth, *within);
                take(',');
                continue;
            }

            for (int labels = 0; !failed_ && !take('{'); failed_ = failed_ || ++labels > 2)
                place = &(place->is_object() ? place->get_object() : place->emplace_object())[key(within)];
            *place = body(depth + 1, *within);
            failed_ = failed_ || !take('}');
        }

        return members;
    }

    Json here_document() {
        const std::size_t first = std::min(remaining_.find('\n'), remaining_.size());
        const std::string_view mark =
            base::trimmed(remaining_.substr(0, first).substr(remaining_.starts_with("<<-") ? 3 : 2));
        skip(first + 1);

        std::string text;
        while (!remaining_.empty()) {
            const std::string_view line = base::trimmed(remaining_.substr(0, remaining_.find('\n')));
            skip(std::min(remaining_.find('\n'), remaining_.size()) + 1);
            if (line == mark) return Json(text);
            text += fmt::format("{}\n", line);
        }

        failed_ = true;
        return {};
    }

    /// Returns the length of the expression that starts here.
    std::size_t expression_length() const {
        std::size_t at = 0;
        for (int open = 0; at < remaining_.size();) {
            const char c = remaining_[at];
            if (open == 0 && (std::string_view("\n,]})#").find(c) != std::string_view::npos ||
                              remaining_.substr(at, 2) == "//"))
                break;

            open += (c == '(' || c == '[' || c == '{') - (c == ')' || c == ']' || c == '}');
            at = c == '"' ? end_of_text(at) : at + 1;
        }
        return at;
    }

    Json value(int depth, SourceLines& lines) {
        skip_blanks();
        if (remaining_.starts_with("<<")) return here_document();

        const std::size_t length = expression_length();
        const std::string_view code = base::trimmed(remaining_.substr(0, length));

        // Valid text is scanned once per nesting level. Input such as "a={}b={}..." would be rescanned for
        // each member, so the total is limited to prevent quadratic time.
        scanned_bytes_ += length;
        failed_ = failed_ || code.empty() || depth > max_nesting ||
                  scanned_bytes_ > (max_nesting + 2) * source_text_.size();
        if (failed_) return {};

        const bool computed = base::trimmed(code.substr(1)).starts_with("for ");
        if (code.starts_with('{') && code.ends_with('}') && !computed) {
            skip(1);
            base::JsonObject map = body(depth + 1, lines);
            failed_ = failed_ || !take('}');
            return map;
        }

        if (code.starts_with('[') && code.ends_with(']') && !computed) {
            base::JsonArray list;
            for (skip(1); !failed_ && !take(']'); take(',')) list.push_back(value(depth + 1, lines));
            return list;
        }

        skip(code.size());
        boost::system::error_code error;
        Json literal = boost::json::parse(code, error);
        return error ? Json(fmt::format("${{{}}}", code)) : literal;
    }

    std::string_view source_text_, remaining_;
    std::size_t scanned_bytes_ = 0; ///< The total number of bytes scanned by expression_length().
    int line_ = 1;                  ///< Where `remaining_` begins.
    bool failed_ = false;
};

} // namespace

std::string hcl_value(const Json& value) {
    if (const auto code = expression_code(value)) return *code;

    std::vector<std::string> parts;
    if (value.is_array()) {
        for (const Json& one : value.get_array()) parts.push_back(hcl_value(one));
        return fmt::format("[{}]", fmt::join(parts, ", "));
    }
    if (value.is_object()) {
        for (const auto& one : value.get_object())
            parts.push_back(fmt::format("{} = {}", hcl_value(Json(one.key())), hcl_value(one.value())));
        return fmt::format("{{ {} }}", fmt::join(parts, ", "));
    }

    std::string text = base::json_text(value);
    for (std::size_t at = 1; (at = text.find('{', at)) != text.npos; ++at)
        if (text[at - 1] == '$' || text[at - 1] == '%') text.insert(at, 1, text[at - 1]), ++at;
    return text;
}

namespace {

std::string hcl_body(const base::JsonObject& body, std::size_t indent) {
    const auto is_block = [](const auto& it) {
        return it.value().is_object() && it.key() != "tags" && it.key() != "config";
    };

    std::size_t width = 0;
    for (const auto& member : body)
        if (!is_block(member)) width = std::max(width, member.key().size());

    const std::string pad(indent, ' ');
    std::string arguments, blocks;
    for (const auto& member : body) {
        const std::string_view key = member.key();
        if (is_block(member)) {
            blocks += fmt::format("{0}{1} {{\n{2}{0}}}\n", pad, key,
                                  hcl_body(member.value().get_object(), indent + 2));
        } else {
            arguments += fmt::format("{}{:{}} = {}\n", pad, key, width, hcl_value(member.value()));
        }
    }
    return arguments + blocks;
}

} // namespace

base::Result<base::JsonObject> parse_hcl(std::string_view text, SourceLines& lines) {
    return HclReader(text).document(lines);
}

std::string hcl_block(std::string_view head, const base::JsonObject& body) {
    return fmt::format("{} {{\n{}}}\n\n", head, hcl_body(body, 2));
}

} // namespace msk
