#pragma once
// Parses the listener options of a local cluster.

#include "api/rows/layout.h"
#include "api/rows/security.h"
#include "app/ctl/command.h"
#include "base/result.h"

#include <functional>

namespace ctl {

inline constexpr Option listeners_option{
    "--listeners", "LISTENERS",
    "Comma-separated listeners to enable: plaintext, tls, mtls, scram, iam, sasl_plaintext "
    "(default: plaintext, or the previous "
    "value). Client certificates are optional with tls,mtls and required with mtls alone"};
inline constexpr Option inter_broker_option{
    "--inter-broker", "plaintext|tls",
    "Protocol for inter-broker and controller traffic (default with scram, iam or mtls: tls)"};
inline constexpr Option reach_option{
    "--reach", "machine|containers|network",
    "Accept clients from this machine only (default), also from its containers, or "
    "from the local network, where any host can then attempt a scram or mtls login"};

/// Parses a list such as "tls,mtls,scram" and the inter-broker protocol ("tls" or "plaintext") into `plan`.
base::Result<> parse_listener_list(const std::string& names, const std::optional<std::string>& inter_broker,
                                   api::ListenerPlan& plan);
/// Applies --listeners, --inter-broker and --reach, if given, to `plan`.
base::Result<> apply_listener_options(const Invocation& call, api::ListenerPlan& plan);

/// For `serve`: --aws and required certificates close plaintext, unless the cluster file names it.
/// --listeners and Kafka's variables apply afterwards, and can open it. The result may be empty.
std::function<void(api::ClusterLayout&)>
listener_defaults(const Invocation& call, std::optional<api::ClientCertificate> certificate = {});

} // namespace ctl
