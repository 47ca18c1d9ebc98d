#include "session/contexts/context_merge.h"

#include <algorithm>
#include <optional>
#include <set>

namespace contexts {

namespace {

struct PropertyState {
    std::optional<std::string> value;
    bool is_stored_secret = false;
    bool operator==(const PropertyState&) const = default;
};

PropertyState property_state(const api::Context& context, const std::string& key) {
    if (const auto found = context.properties.find(key); found != context.properties.end())
        return {found->second, false};
    return {std::nullopt, std::ranges::count(context.secret_keys, key) > 0};
}

} // namespace

api::Context merge_context_edit(api::Context current, const api::Context& original,
                                const api::Context& edited) {
    const auto merge = [&](auto... setting) {
        ((current.*setting = edited.*setting == original.*setting ? current.*setting : edited.*setting), ...);
    };
    using api::Context;
    merge(&Context::bootstrap_servers, &Context::socks_proxy, &Context::ssh_host, &Context::prometheus_ports,
          &Context::read_only, &Context::production, &Context::independent);

    std::set<std::string> keys;
    for (const Context* context : {&original, &edited}) {
        for (const auto& [key, value] : context->properties) keys.insert(key);
        keys.insert(context->secret_keys.begin(), context->secret_keys.end());
    }

    for (const std::string& key : keys) {
        const PropertyState wanted = property_state(edited, key);
        if (wanted == property_state(original, key)) continue;

        current.properties.erase(key);
        std::erase(current.secret_keys, key);
        if (wanted.value) current.properties.emplace(key, *wanted.value);
        if (wanted.is_stored_secret) current.secret_keys.push_back(key);
    }
    return current;
}

} // namespace contexts
