#include "io/net/container/container_host.h"

#include "base/text.h"
#include "io/net/container/name_rules.h"
#include "platform/dns.h"
#include "platform/signals.h"
#include "platform/thread.h"

#include <algorithm>
#include <condition_variable>

namespace net {
namespace {

/// The final dot turns off the search list, which may hold public domains.
LookupCache::Records resolve_absolute(LookupCache& lookups, const std::string& name, LookupWait wait) {
    return lookups.get("any " + name, std::bind_front(platform::resolve_ipv4, name + '.'), wait);
}

} // namespace

ContainerHost::ContainerHost(std::set<std::string> configured_names, std::vector<std::string> services)
    : configured_names_(std::move(configured_names)), services_(std::move(services)) {
    for (const std::string& domain : platform::dns_search_domains()) {
        search_domains_.push_back(canonical_host_name(domain));
        if (domain.starts_with("svc.")) service_domain_ = search_domains_.back();
    }
    read_networks();

    // The thread must not receive the signals that stop the cluster.
    const platform::Signals before = platform::block_all_signals();
    watcher_ = std::jthread([this](const std::stop_token& stop) { watch_networks(stop); });
    platform::set_signal_mask(before);
}

void ContainerHost::read_networks() {
    constexpr std::uint16_t pod_prefix_length = 16; // The pods of other nodes are in nearby subnets.

    std::vector<platform::AttachedNetwork> networks = platform::attached_networks();
    for (platform::AttachedNetwork& network : networks)
        if (!service_domain_.empty()) network.prefix_length = pod_prefix_length;

    const std::lock_guard lock(mutex_);
    networks_ = std::move(networks);
}

/// It has its own thread, because the kernel can block the query while other containers start.
void ContainerHost::watch_networks(const std::stop_token& stop) {
    platform::set_thread_name("interfaces");
    std::mutex sleeping;
    std::unique_lock lock(sleeping);
    std::condition_variable_any stopped;
    while (!stopped.wait_for(lock, stop, poll_interval, [&] { return stop.stop_requested(); }))
        read_networks();
}

std::vector<std::string> ContainerHost::addresses() const {
    std::vector<std::string> all{"127.0.0.1"};
    const std::lock_guard lock(mutex_);
    for (const platform::AttachedNetwork& network : networks_) all.push_back(network.address);
    return all;
}

bool ContainerHost::is_internal_name(std::string_view name, LookupWait wait) {
    const std::string host = canonical_host_name(name);
    if (host.empty()) return false;
    if (configured_names_.contains(host) || is_private_name(host)) return true;
    if (service_domain_.empty()) return is_engine_alias(host, wait);
    if (host.ends_with('.' + service_domain_)) return true;

    // In SERVICE.NAMESPACE, the namespace may also be a top-level domain, such as "dev".
    return !resolve_absolute(lookups_, host + '.' + service_domain_, wait).empty();
}

/// Docker also resolves an alias below the network's name, and Podman below its search domain. If that domain
/// is private, the response cannot come from the internet.
bool ContainerHost::is_engine_alias(const std::string& name, LookupWait wait) {
    std::set<std::string> domains(search_domains_.begin(), search_domains_.end());
    for (const std::string& address : addresses()) {
        for (const std::string& own : reverse_names(address, wait)) {
            if (own == name) return true;
            if (const std::size_t dot = own.rfind('.'); dot != own.npos) domains.insert(own.substr(dot + 1));
        }
    }

    // A resolver may send a whole private domain to loopback, so that address does not count.
    const std::vector<std::string> own = addresses();
    return std::ranges::any_of(domains, [&](const std::string& domain) {
        const std::string qualified = name + '.' + domain;
        if (!is_private_name(qualified)) return false;

        const auto found = resolve_absolute(lookups_, qualified, wait);
        return std::find_first_of(found.begin(), found.end(), own.begin() + 1, own.end()) != found.end();
    });
}

bool ContainerHost::resolves_here(std::string_view name, LookupWait wait) {
    const std::string host = canonical_host_name(name);
    if (std::ranges::count(addresses(), host) > 0) return true;
    return !host.empty() &&
           !lookups_.get("own " + host, std::bind_front(platform::own_addresses_of, host), wait).empty();
}

std::vector<std::string> ContainerHost::reverse_names(const std::string& address, LookupWait wait) {
    if (base::is_loopback_ipv4(address) || canonical_host_name(address).empty()) return {};

    auto names = lookups_.get("ptr " + address, std::bind_front(platform::reverse_dns_names, address), wait);
    std::ranges::transform(names, names.begin(), canonical_host_name);
    std::erase(names, "");
    return names;
}

std::set<std::string> ContainerHost::likely_names(const std::string& address) {
    std::vector<std::string> known = reverse_names(address, LookupWait::briefly);
    known.push_back(platform::host_name());
    known.insert(known.end(), configured_names_.begin(), configured_names_.end());
    known.insert(known.end(), services_.begin(), services_.end());
    return likely_service_names(known);
}

bool ContainerHost::should_warn_about(const std::string& peer, base::Instant now) {
    if (const std::lock_guard lock(mutex_); !is_other_container(peer, networks_)) return false;
    return is_warning_due(peer, now);
}

bool ContainerHost::is_warning_due(const std::string& subject, base::Instant now) {
    constexpr std::chrono::minutes interval(10);
    constexpr std::size_t max_subjects = 20;

    const std::lock_guard lock(mutex_);
    std::erase_if(warned_at_, [&](const auto& it) { return now - it.second > interval; });
    return warned_at_.size() < max_subjects && warned_at_.emplace(subject, now).second;
}

} // namespace net
