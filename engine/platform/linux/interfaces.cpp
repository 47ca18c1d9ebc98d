#include "platform/interfaces.h"

#include "platform/sockets.h"

#include <algorithm>
#include <arpa/inet.h>
#include <fstream>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <set>
#include <unistd.h>
#include <vector>

namespace platform {
namespace {

/// Interface name prefixes. Bridges that outlive their containers come first.
constexpr std::string_view container_bridges[] = {"docker0", "podman", "cni-podman",
                                                  "incusbr", "lxdbr",  "lxcbr"};

struct Interface {
    std::string name, address;
};

std::string ipv4_text(const sockaddr* address) {
    char text[INET_ADDRSTRLEN] = {};
    ::inet_ntop(AF_INET, &reinterpret_cast<const sockaddr_in*>(address)->sin_addr, text, sizeof text);
    return text;
}

std::vector<Interface> interfaces_that_are_up() {
    std::vector<Interface> found;
    ifaddrs* all = nullptr;
    if (::getifaddrs(&all) != 0) return found;

    for (const ifaddrs* entry = all; entry; entry = entry->ifa_next) {
        if (!entry->ifa_addr || entry->ifa_addr->sa_family != AF_INET ||
            (entry->ifa_flags & (IFF_UP | IFF_LOOPBACK)) != IFF_UP)
            continue;
        found.push_back({entry->ifa_name, ipv4_text(entry->ifa_addr)});
    }

    ::freeifaddrs(all);
    return found;
}

std::string interface_of_default_route() {
    std::ifstream routes("/proc/net/route");
    for (std::string name, destination, rest; routes >> name >> destination && std::getline(routes, rest);)
        if (destination == "00000000") return name;
    return {};
}

} // namespace

std::string container_bridge_address() {
    const auto all = interfaces_that_are_up();
    for (const std::string_view bridge : container_bridges) {
        for (const Interface& entry : all)
            if (entry.name.starts_with(bridge)) return entry.address;
    }
    return {};
}

std::string local_network_address() {
    auto all = interfaces_that_are_up();
    std::erase_if(all, [](const Interface& entry) {
        return std::ranges::any_of(container_bridges,
                                   [&](std::string_view bridge) { return entry.name.starts_with(bridge); });
    });
    if (all.empty()) return {};
    const auto routed = std::ranges::find(all, interface_of_default_route(), &Interface::name);
    return (routed == all.end() ? all.front() : *routed).address;
}

std::string host_name() {
    char name[NI_MAXHOST] = {};
    return ::gethostname(name, sizeof name - 1) == 0 && name[0] != 0 ? name : "localhost";
}

std::vector<std::string> own_addresses_of(const std::string& host) {
    std::set<std::string> found;
    const addrinfo hints{.ai_family = AF_INET};

    if (addrinfo* all = nullptr; host.empty()) {
        found.emplace("127.0.0.1");
        for (const Interface& entry : interfaces_that_are_up()) found.insert(entry.address);
    } else if (::getaddrinfo(host.c_str(), nullptr, &hints, &all) == 0) {
        for (const addrinfo* entry = all; entry; entry = entry->ai_next) {
            if (const std::string address = ipv4_text(entry->ai_addr); can_listen(address, 0))
                found.insert(address);
        }
        ::freeaddrinfo(all);
    }

    return {found.begin(), found.end()};
}

} // namespace platform
