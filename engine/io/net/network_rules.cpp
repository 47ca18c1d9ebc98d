#include "io/net/network_rules.h"

#include "platform/addresses.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace net {
namespace {

using base::Error;
using base::Result;

constexpr unsigned bits_of_v4 = 32, bits_of_v6 = 128;
constexpr std::uint16_t last_port = 65535;

Error invalid_rule(std::string_view rule, std::string_view what) {
    return {base::ErrorCategory::invalid_argument,
            fmt::format("The network rule “{}” {}. Expected format: 127.10.0.0/16:9092-9096.", rule, what)};
}

template <class Number>
std::optional<Number> parse_rule_number(std::string_view text) {
    Number value = 0;
    const auto [end, failed] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (failed != std::errc{} || end != text.data() + text.size() || text.empty()) return {};
    return value;
}

} // namespace

Result<NetworkRule> parse_network_rule(std::string_view text) {
    NetworkRule rule;
    std::string_view from = text, ports;
    const std::size_t close = text.find(']');
    if (text.starts_with('[') && close != std::string_view::npos) {
        from = text.substr(1, close - 1);
        ports = text.substr(close + 1);
    } else if (std::ranges::count(text, ':') == 1) { // Unbracketed IPv6 has more colons and no ports.
        from = text.substr(0, text.find(':'));
        ports = text.substr(text.find(':'));
    }

    rule.from = std::string(from);
    if (ports.empty()) return rule;

    ports.remove_prefix(1);
    const std::size_t dash = ports.find('-');
    const auto first = parse_rule_number<std::uint16_t>(ports.substr(0, dash));
    const auto last =
        dash == std::string_view::npos ? first : parse_rule_number<std::uint16_t>(ports.substr(dash + 1));
    if (!first || !last) return invalid_rule(text, "has an invalid port range");

    rule.first_port = *first;
    rule.last_port = *last;
    return rule;
}

std::string text_of(const NetworkRule& rule) {
    const bool brackets = rule.from.find(':') != std::string::npos;
    if (rule.first_port == 0 && rule.last_port == last_port) return rule.from;
    const std::string from = brackets ? fmt::format("[{}]", rule.from) : rule.from;
    if (rule.first_port == rule.last_port) return fmt::format("{}:{}", from, rule.first_port);
    return fmt::format("{}:{}-{}", from, rule.first_port, rule.last_port);
}

std::optional<NetworkRules::Address> NetworkRules::address_of(const std::string& text) {
    const auto bytes = platform::parse_ip(text);
    if (bytes.empty()) return {};

    // An IPv4 address keeps the prefix ::ffff:0:0/96. An IPv6 address overwrites it.
    Address address{};
    address[10] = address[11] = 0xff;
    std::copy(bytes.rbegin(), bytes.rend(), address.rbegin());
    return address;
}

Result<NetworkRules::Entry> NetworkRules::entry_of(const NetworkRule& rule) {
    const std::string text = text_of(rule);
    const std::size_t slash = rule.from.find('/');
    const std::string host = rule.from.substr(0, slash);
    const auto address = address_of(host);
    if (!address) return invalid_rule(text, "has no valid IP address");

    const unsigned bits = host.find(':') == std::string::npos ? bits_of_v4 : bits_of_v6;
    const auto prefix = slash == std::string::npos
                            ? bits
                            : parse_rule_number<unsigned>(std::string_view(rule.from).substr(slash + 1));
    if (!prefix || *prefix > bits)
        return invalid_rule(text, fmt::format("has a prefix length outside 0 to {}", bits));
    if (rule.first_port > rule.last_port)
        return invalid_rule(text, "has a first port greater than its last port");

    Entry entry;
    entry.count.rule = rule;
    entry.network = *address;
    entry.prefix = *prefix + bits_of_v6 - bits;
    return entry;
}

Result<> NetworkRules::set(const std::optional<std::vector<NetworkRule>>& rules) {
    std::vector<Entry> entries;
    for (const NetworkRule& rule : rules.value_or(std::vector<NetworkRule>())) {
        auto entry = entry_of(rule);
        if (!entry) return entry.error();
        entries.push_back(std::move(*entry));
    }

    const std::lock_guard lock(mutex_);
    for (Entry& entry : entries) { // Unchanged rules keep their counters.
        if (entries_) {
            for (const Entry& before : *entries_)
                if (before.count.rule == entry.count.rule) entry.count.admitted = before.count.admitted;
        }
    }

    if (rules)
        entries_ = std::move(entries);
    else
        entries_.reset();
    return {};
}

bool NetworkRules::admit(const std::string& text, std::uint16_t port) {
    const auto address = address_of(text);

    const auto within = [&](const Entry& entry) {
        if (port < entry.count.rule.first_port || port > entry.count.rule.last_port) return false;

        constexpr unsigned byte = 8;
        for (unsigned bit = 0; bit < entry.prefix; bit += byte) {
            const unsigned left = std::min(byte, entry.prefix - bit);
            const unsigned mask = 0xffU << (byte - left);
            if ((((*address)[bit / byte] ^ entry.network[bit / byte]) & mask & 0xffU) != 0) return false;
        }
        return true;
    };

    const std::lock_guard lock(mutex_);
    if (!entries_) return true;

    const auto found = address ? std::ranges::find_if(*entries_, within) : entries_->end();
    if (found == entries_->end()) {
        refused_.fetch_add(1, std::memory_order_relaxed);
        return false;
    }

    ++found->count.admitted;
    return true;
}

std::vector<NetworkRules::Count> NetworkRules::counts() const {
    const std::lock_guard lock(mutex_);
    std::vector<Count> counts;
    if (entries_)
        for (const Entry& entry : *entries_) counts.push_back(entry.count);
    return counts;
}

bool ConnectionCaps::enter(const std::string& address) {
    if (total_ >= max_total_) return false;

    std::size_t& own = per_ip_[address];
    if (own >= max_per_ip_) {
        if (own == 0) per_ip_.erase(address);
        return false;
    }

    ++own;
    ++total_;
    return true;
}

void ConnectionCaps::leave(const std::string& address) {
    const auto own = per_ip_.find(address);
    if (own == per_ip_.end()) return;
    --total_;
    if (--own->second == 0) per_ip_.erase(own);
}

} // namespace net
