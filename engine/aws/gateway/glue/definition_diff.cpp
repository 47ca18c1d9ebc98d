#include "aws/gateway/glue/definition_diff.h"

#include "base/json/members.h"
#include "base/text.h"

#include <algorithm>
#include <boost/json/parse.hpp>

namespace gateway::glue {
namespace {

base::Json diff_document(std::string_view definition) {
    boost::json::parse_options options;
    options.max_depth = 512;
    options.allow_comments = true;
    boost::system::error_code error;
    base::Json document = boost::json::parse(definition, error, {}, options);
    if (error) document = base::array_of(base::split(definition, '\n'));
    return document;
}

class PatchBuilder {
public:
    void compare(const std::string& path, const base::Json& from, const base::Json& to) {
        // Each operation repeats its path, so a value under a very long path is replaced as a whole.
        const bool descends = from.kind() == to.kind() && path.size() <= 256;
        if (descends && from.is_object())
            compare_objects(path, from.get_object(), to.get_object());
        else if (descends && from.is_array())
            compare_arrays(path + '/', from.get_array(), to.get_array());
        else if (from != to)
            append("replace", path, &to);
    }
    std::string text() const { return '[' + operations_ + ']'; }

private:
    static std::string member_path(std::string path, std::string_view key) {
        path += '/';
        for (const char c : key) path += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
        return path;
    }

    void compare_objects(const std::string& path, const base::JsonObject& from, const base::JsonObject& to) {
        for (const auto& member : from)
            if (!to.contains(member.key())) append("remove", member_path(path, member.key()), nullptr);
        for (const auto& member : to) {
            if (const base::Json* before = from.if_contains(member.key()))
                compare(member_path(path, member.key()), *before, member.value());
            else
                append("add", member_path(path, member.key()), &member.value());
        }
    }

    /// Skips the common suffix, so that an inserted or removed item is one operation.
    void compare_arrays(const std::string& prefix, const base::JsonArray& from, const base::JsonArray& to) {
        std::size_t from_end = from.size(), to_end = to.size();
        for (; from_end > 0 && to_end > 0 && from[from_end - 1] == to[to_end - 1]; --to_end) --from_end;
        const std::size_t common = std::min(from_end, to_end);
        for (std::size_t i = 0; i < common; ++i) compare(prefix + std::to_string(i), from[i], to[i]);
        for (std::size_t i = from_end; i > common; --i)
            append("remove", prefix + std::to_string(i - 1), nullptr);
        for (std::size_t i = common; i < to_end; ++i) append("add", prefix + std::to_string(i), &to[i]);
    }

    void append(std::string_view name, const std::string& path, const base::Json* value) {
        base::JsonObject operation{{"op", name}, {"path", path}};
        if (value) operation["value"] = *value;
        operations_ += (operations_.empty() ? "" : ",") + base::json_text(operation);
    }

    std::string operations_;
};

} // namespace

std::string definition_diff(std::string_view from, std::string_view to) {
    PatchBuilder patch;
    patch.compare({}, diff_document(from), diff_document(to));
    return patch.text();
}

} // namespace gateway::glue
