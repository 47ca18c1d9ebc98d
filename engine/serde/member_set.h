#pragma once
// The outermost members of a value that a reader needs. Decoding only those makes a filter on Avro or
// Protobuf much cheaper. Plain values; any thread.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

namespace serde {

class MemberSet {
public:
    /// nullopt stands for the whole value.
    void add(std::optional<std::string> name) {
        if (name)
            names_.push_back(std::move(*name));
        else
            has_all_ = true;
    }
    bool contains(std::string_view name) const { return has_all_ || std::ranges::contains(names_, name); }

private:
    std::vector<std::string> names_;
    bool has_all_ = false;
};

} // namespace serde
