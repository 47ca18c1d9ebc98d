#pragma once
// The authorizer's index of literal and prefixed resource patterns. Not thread-safe.

#include "kafka/wire/acl_codes.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>

namespace security {

/// Enables lookup by string_view.
struct TextHash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const noexcept {
        return std::hash<std::string_view>()(text);
    }
};
template <class Value>
using TextTable = std::unordered_map<std::string, Value, TextHash, std::equal_to<>>;

/// Maps resource patterns to values. `Value` must have an empty() method.
template <class Value>
class Patterns {
public:
    Value& at(wire::PatternType type, const std::string& name) {
        if (type != wire::PatternType::prefixed) return literal_[name];
        const auto [found, fresh] = prefixed_.try_emplace(name);
        if (fresh) ++lengths_[name.size()];
        return found->second;
    }
    /// Removes the pattern if its value is empty.
    void erase_if_empty(wire::PatternType type, const std::string& name) {
        const bool prefixed = type == wire::PatternType::prefixed;
        auto& table = prefixed ? prefixed_ : literal_;
        const auto found = table.find(name);
        if (found == table.end() || !found->second.empty()) return;
        table.erase(found);
        if (prefixed && --lengths_[name.size()] == 0) lengths_.erase(name.size());
    }
    bool empty() const { return literal_.empty() && prefixed_.empty(); }

    /// Visits the value of every pattern that matches `name`.
    template <class Visit>
    void for_each_match(std::string_view name, Visit visit) const {
        const auto look = [&visit](const TextTable<Value>& table, std::string_view key) {
            if (const auto found = table.find(key); found != table.end()) visit(found->second);
        };

        if (!literal_.empty()) {
            look(literal_, name);
            if (name != wire::acl_wildcard) look(literal_, wire::acl_wildcard);
        }

        for (const auto& [length, count] : lengths_) {
            if (length > name.size()) break;
            look(prefixed_, name.substr(0, length));
        }
    }
    /// Visits the values of all patterns.
    template <class Visit>
    void each(Visit visit) const {
        for (const auto& [name, value] : literal_) visit(value);
        for (const auto& [name, value] : prefixed_) visit(value);
    }

private:
    TextTable<Value> literal_, prefixed_;
    std::map<std::size_t, std::size_t> lengths_; ///< The number of prefixes of each length.
};

} // namespace security
