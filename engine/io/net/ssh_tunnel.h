// Reaches private brokers through the user's OpenSSH. Any thread. Source: ssh(1), option -D; decision 0067.
//
// ssh listens on a Unix socket in a private folder. A loopback port relays to it, but only for this user, so
// that others cannot enter the private network. ssh starts whenever a connection needs it, and ends when
// none has for a while, or with this process.
#pragma once

#include "base/result.h"
#include "io/net/address.h"

#include <stop_token>

namespace net {

/// Accepts only "[user@]host[:port]" with characters that mean nothing to ssh or to the shell of a
/// ProxyCommand.
base::Result<> check_ssh_host(const std::string& host);

/// Returns the host's SOCKS5 proxy, whose address stays the same for this process. It does not start ssh.
base::Result<Endpoint> ssh_proxy(const std::string& host);

/// Starts ssh, and blocks until it has logged in or failed. Does nothing for an empty or invalid `host`.
void await_ssh(const std::string& host, const std::stop_token& stop);

/// Why ssh is not connected, and the next step. Empty if it is.
std::string ssh_failure(const std::string& host);

} // namespace net
