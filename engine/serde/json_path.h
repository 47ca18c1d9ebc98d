#pragma once
// The path of a value in a JSON tree: $.items[0].sku, $["first name"], $.items[*].sku. A path that starts
// with two dots, $..sku, matches at any depth. Any thread.

#include "serde/json_tree.h"

#include <functional>

namespace serde {

class JsonPath {
public:
    /// Consumes the path steps that follow "$" from `text`. On failure, `text` starts at the error.
    static std::optional<JsonPath> consume(std::string_view& text);
    /// Parses a path such as "$.items[0].sku". The "$" is optional. Returns nullopt if it is invalid.
    static std::optional<JsonPath> parse(std::string_view text);
    /// Returns the path of `node`.
    static std::string path_of(const JsonTree& tree, std::uint32_t node);
    /// Returns the step to a member: .name or ["first name"].
    static std::string step_to(std::string_view name);

    bool empty() const { return steps_.empty(); }
    /// Whether it can match several nodes.
    bool has_wildcard() const;
    /// Removes and returns the first step if it is a name.
    std::optional<std::string> take_first_name();
    /// The steps up to and including the last wildcard. It is empty if there is none.
    JsonPath through_last_wildcard() const;
    /// The steps that follow `prefix`, or nullopt if the path does not start with it.
    std::optional<JsonPath> after(const JsonPath& prefix) const;
    /// Whether both paths go through the elements of the same array.
    bool shares_wildcard_with(const JsonPath& other) const;

    /// Returns the first matching node.
    std::optional<std::uint32_t> find(const JsonTree& tree) const;
    /// Calls `use` for each match below the node `start` until it returns true. Returns whether it did.
    bool any(const JsonTree& tree, const std::function<bool(std::uint32_t)>& use,
             std::uint32_t start = 0) const;

private:
    struct Step {
        enum class Kind { name, row, each, any_depth } kind = Kind::name;
        std::string name;
        std::uint32_t row = 0;

        bool is_wildcard() const { return kind == Kind::each || kind == Kind::any_depth; }
        bool operator==(const Step&) const = default;
    };
    bool any(const JsonTree& tree, std::uint32_t node, std::size_t step,
             const std::function<bool(std::uint32_t)>& use) const;
    std::vector<Step> steps_;
};

} // namespace serde
