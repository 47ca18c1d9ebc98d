#include "aws/msk/yaml.h"

#include <boost/json/parse.hpp>
#include <fmt/format.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <string>

namespace msk {
namespace {

/// yaml-cpp takes about 500 bytes for a node, and each of these characters can begin one or two.
constexpr std::string_view yaml_indicators = ",[{:?-";
constexpr std::ptrdiff_t max_yaml_indicators = 100'000;

/// Copies a YAML tree into a JSON value. An alias is copied at each use, so the copies are counted.
class YamlConverter {
public:
    /// Throws YAML::Exception when a limit is exceeded.
    base::Json convert(const YAML::Node& node, int depth) {
        if (depth > max_depth) throw YAML::Exception(node.Mark(), "the nesting is too deep");
        spend(node, node_cost + node.Tag().size());
        base::Json value;
        if (node.IsMap()) {
            base::JsonObject& object = value.emplace_object();
            for (const auto& member : node) {
                const std::string& key = member.first.Scalar();
                if (key.size() > max_template_key)
                    throw YAML::Exception(member.first.Mark(), "a key is longer than 255 bytes");
                spend(node, key.size());
                object[key] = convert(member.second, depth + 1);
            }
        } else if (node.IsSequence()) {
            base::JsonArray& array = value.emplace_array();
            for (const YAML::Node& one : node) array.push_back(convert(one, depth + 1));
        } else if (node.IsScalar()) {
            spend(node, node.Scalar().size());
            boost::json::error_code error;
            if (node.Tag() == "?") value = boost::json::parse(node.Scalar(), error);
            if (!value.is_bool() && !value.is_int64()) value = node.Scalar();
        }
        if (node.Tag().size() < 2 || node.Tag()[0] != '!') return value;
        if (node.Tag().size() > max_template_key) throw YAML::Exception(node.Mark(), "a tag is too long");
        base::JsonObject call;
        call[node.Tag() == "!Ref" ? "Ref" : "Fn::" + node.Tag().substr(1)] = std::move(value);
        return call;
    }

private:
    static constexpr int max_depth = 64;
    static constexpr std::size_t node_cost = 40, max_bytes = std::size_t{8} << 20U;

    void spend(const YAML::Node& node, std::size_t bytes) {
        bytes_ += bytes;
        if (bytes_ > max_bytes) throw YAML::Exception(node.Mark(), "its aliases expand to more than 8 MiB");
    }

    std::size_t bytes_ = 0;
};

} // namespace

base::Result<base::Json> parse_yaml(std::string_view text) {
    const auto invalid = [](std::string why) {
        return base::Error(base::ErrorCategory::invalid_argument, std::move(why));
    };
    const auto is_indicator = [](char c) { return yaml_indicators.find(c) != std::string_view::npos; };
    if (std::ranges::count_if(text, is_indicator) > max_yaml_indicators)
        return invalid(
            "The template has too many values. Remove the resources that do not belong to the cluster.");
    // yaml-cpp copies the prefix of a %TAG directive into every node that uses it. It also reads UTF-16 and
    // UTF-32, which have zero bytes and could hide the directive.
    if (text.find("%TAG") != std::string_view::npos || text.find('\0') != std::string_view::npos)
        return invalid(
            "The template has a %TAG directive or is not UTF-8. Remove the directive and save it as UTF-8.");
    try {
        return YamlConverter().convert(YAML::Load(std::string(text)), 0);
    } catch (const YAML::Exception& error) {
        return invalid(fmt::format("Line {} is neither JSON nor YAML: {}.", error.mark.line + 1, error.msg));
    }
}

} // namespace msk
