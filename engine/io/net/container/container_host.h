#pragma once
// The addresses and names of the container that this process runs in. Its clusters share one ContainerHost,
// and a desktop has none. Any thread; only LookupWait::briefly blocks. Source: decision 0181.

#include "base/clock.h"
#include "io/net/container/lookup_cache.h"
#include "platform/interfaces.h"

#include <map>
#include <mutex>
#include <set>
#include <thread>

namespace net {

/// Stands for ContainerHost::addresses(). Linux refuses a real wildcard beside 127.N.1.1 on the same port.
inline constexpr const char* any_address = "0.0.0.0";

class ContainerHost {
public:
    static constexpr std::chrono::milliseconds poll_interval{200};

    /// `configured_names` are canonical names and addresses that the owner has given to the container.
    /// `services` are the Kubernetes Services of its namespace. It starts the thread `interfaces`.
    ContainerHost(std::set<std::string> configured_names, std::vector<std::string> services);

    const std::set<std::string>& configured_names() const { return configured_names_; }
    /// 127.0.0.1, and the address on each network that is connected now.
    std::vector<std::string> addresses() const;

    /// Whether the name is configured, or belongs to the container's networks. No web site can have it.
    bool is_internal_name(std::string_view name, LookupWait wait);
    /// Whether the name leads to this container. Any web site can arrange that for its own name.
    bool resolves_here(std::string_view name, LookupWait wait);
    /// The names that the engine's DNS has for an address of the container.
    std::vector<std::string> reverse_names(const std::string& address, LookupWait wait);
    /// The single labels by which clients probably reach that address. It waits briefly.
    std::set<std::string> likely_names(const std::string& address);

    /// Whether `peer` is another container, and a warning about it is due.
    bool should_warn_about(const std::string& peer, base::Instant now);
    /// It is true once in ten minutes, for at most 20 subjects.
    bool is_warning_due(const std::string& subject, base::Instant now);

private:
    void read_networks();
    void watch_networks(const std::stop_token& stop);
    bool is_engine_alias(const std::string& name, LookupWait wait);

    const std::set<std::string> configured_names_;
    const std::vector<std::string> services_;
    std::vector<std::string> search_domains_;
    std::string service_domain_; ///< Such as "svc.cluster.local". Empty outside Kubernetes.
    LookupCache lookups_;

    mutable std::mutex mutex_;
    std::vector<platform::AttachedNetwork> networks_;
    std::map<std::string, base::Instant> warned_at_;
    std::jthread watcher_;
};

} // namespace net
