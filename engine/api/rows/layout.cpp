#include "api/rows/layout.h"

#include "api/rows/remote_store.h"

#include <algorithm>
#include <array>
#include <fmt/ranges.h>
#include <set>

namespace api {
namespace {

struct Preset {
    std::string_view name;
    int azs;
    int brokers_per_az;
};
constexpr std::array presets{Preset{"single", 1, 1}, Preset{"dev", 1, 3}, Preset{"ha", 3, 1},
                             Preset{"ha6", 3, 2}};

constexpr std::int64_t min_storage = 1LL << 30;
constexpr std::int64_t max_storage = 16LL << 40; // MSK allows 16384 GiB per broker.
constexpr std::size_t max_name = 64;
constexpr std::int32_t last_range = 254;

bool is_layout_name_char(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
}

/// Returns why `name` is invalid, or an empty string. `subject` is "A cluster" or "An AZ".
std::string name_problem(std::string_view subject, std::string_view name) {
    if (name.empty()) return fmt::format("{} needs a name.", subject);

    const auto bad = std::ranges::find_if_not(name, is_layout_name_char);
    if (bad == name.end()) {
        return name.size() <= max_name ? ""
                                       : fmt::format("{} name has at most {} letters.", subject, max_name);
    }

    // Include the UTF-8 continuation bytes, which begin with the bits 10.
    const auto next = std::find_if(bad + 1, name.end(), [](char c) { return (c & 0xC0) != 0x80; });
    const std::string letter = *bad == ' ' ? "a space" : fmt::format("“{}”", std::string_view(bad, next));
    return fmt::format("{} name has letters, digits, “-” and “_”, not {}.", subject, letter);
}

void add_az_problems(const ClusterLayout& layout, std::vector<LayoutProblem>& found) {
    std::set<std::string> az_names;
    std::set<std::int32_t> ids;

    for (std::size_t a = 0; a < layout.azs.size(); ++a) {
        const AzLayout& az = layout.azs[a];
        const std::string path = fmt::format("azs[{}]", a);

        if (auto error = name_problem("An AZ", az.name); !error.empty())
            found.push_back({path + ".name", std::move(error)});
        if (!az_names.insert(az.name).second)
            found.push_back({path + ".name", fmt::format("Two AZs are called \"{}\".", az.name)});

        for (std::size_t b = 0; b < az.brokers.size(); ++b) {
            const BrokerLayout& broker = az.brokers[b];
            const std::string at = fmt::format("{}.brokers[{}]", path, b);
            if (broker.id < 1 || broker.id > max_broker_id)
                found.push_back({at + ".id", fmt::format("A broker id is 1 to {}.", max_broker_id)});
            else if (!ids.insert(broker.id).second)
                found.push_back({at + ".id", fmt::format("Two brokers have the id {}.", broker.id)});
            if (broker.storage_bytes < min_storage || broker.storage_bytes > max_storage)
                found.push_back({at + ".storage_gib", "Storage must be 1 to 16384 GiB per broker."});
        }
    }
}

} // namespace

std::size_t ClusterLayout::broker_count() const {
    std::size_t n = 0;
    for (const AzLayout& az : azs) n += az.brokers.size();
    return n;
}

std::int64_t ClusterLayout::storage_bytes() const {
    std::int64_t n = 0;
    for (const AzLayout& az : azs)
        for (const BrokerLayout& broker : az.brokers) n += broker.storage_bytes;
    return n;
}

std::int32_t ClusterLayout::default_replication_factor() const {
    const auto used_azs = std::ranges::count_if(azs, [](const AzLayout& az) { return !az.brokers.empty(); });
    const std::size_t spread = used_azs > 1 ? static_cast<std::size_t>(used_azs) : broker_count();
    return std::clamp(static_cast<std::int32_t>(spread), 1, 3);
}

std::vector<std::string_view> preset_names() {
    std::vector<std::string_view> names;
    for (const Preset& p : presets) names.push_back(p.name);
    return names;
}

base::Result<ClusterLayout> preset(std::string_view name) {
    const auto found = std::ranges::find(presets, name, &Preset::name);
    if (found == presets.end()) {
        return base::Error{
            base::ErrorCategory::invalid_argument,
            fmt::format("There is no preset \"{}\". Presets: {}", name, fmt::join(preset_names(), ", "))};
    }

    ClusterLayout layout;
    layout.name = std::string(name);
    layout.azs.resize(static_cast<std::size_t>(found->azs));

    std::int32_t id = 1;
    for (std::size_t i = 0; i < layout.azs.size(); ++i)
        layout.azs[i].name = std::string(1, static_cast<char>('a' + i));
    for (int round = 0; round < found->brokers_per_az; ++round)
        for (AzLayout& az : layout.azs) az.brokers.push_back({.id = id++});
    return layout;
}

std::vector<LayoutProblem> problems_of(const ClusterLayout& layout) {
    std::vector<LayoutProblem> found;
    if (auto error = name_problem("A cluster", layout.name); !error.empty())
        found.push_back({"name", std::move(error)});
    if (layout.azs.empty() || layout.azs.size() > max_local_azs) {
        found.push_back({"azs", fmt::format("A cluster has 1 to {} availability zones, this one {}.",
                                            max_local_azs, layout.azs.size())});
    }

    if (layout.plaintext_port == 0) found.push_back({"listeners.plaintext", "Port 0 cannot be listened on."});
    if (std::ranges::count(violated_listener_rules(layout.listeners), ListenerRule::nothing_open) > 0) {
        found.push_back(
            {"listeners", "All listeners are disabled, so no client could connect. Enable at least one."});
    }
    if (std::ranges::count(violated_listener_rules(layout.listeners),
                           ListenerRule::network_needs_authentication) > 0) {
        found.push_back(
            {"listeners.reach",
             "Any client on the local network could read, write and delete records without authentication. "
             "Enable scram, or mtls without tls: only authenticated listeners are exposed to the network."});
    }

    if (layout.address_range < 0 || layout.address_range > last_range)
        found.push_back({"addresses", "The address range must be between 127.1.0.0/16 and 127.254.0.0/16."});
    if (!layout.azs.empty() && layout.broker_count() == 0)
        found.push_back({"azs", "A cluster needs at least one broker."});
    if (layout.broker_count() > max_local_brokers)
        found.push_back({"azs", fmt::format("A cluster has at most {} brokers.", max_local_brokers)});
    if (auto problem = tiered_storage_problem(layout)) found.push_back(std::move(*problem));
    add_az_problems(layout, found);
    return found;
}

} // namespace api
