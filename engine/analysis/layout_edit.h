#pragma once
// The rules for changing the AZs and brokers of an existing local cluster. A `problem` is an error message,
// or empty if the change is allowed. Pure functions; any thread. Source: decision 0026.

#include "api/commands/layout_commands.h"
#include "api/rows/rows.h"

namespace api {

/// Why the cluster cannot gain the AZ `name`. Empty also if it has that AZ already.
std::string new_az_problem(const ClusterRow& cluster, const std::string& name);
/// Why the last broker of `az` cannot be removed, apart from its replicas.
std::string empty_az_problem(const ClusterRow& cluster, const std::string& az);
/// An unused name that continues the layout's series: "d" after "c", "use1-az4" after "use1-az3".
std::string next_az_name(const ClusterLayout& layout);

/// Why a stopped cluster cannot get a layout.
struct LayoutEditRefusal {
    enum class Kind {
        removes_replicas,
        moves_replicas,
        shrinks_volume,
        renumbers_az, ///< The AZ would get another subnet.
    };

    Kind kind = Kind::removes_replicas;
    std::int32_t broker = 0;
    std::int64_t replicas = 0;
    std::string az; ///< The broker's new AZ, or the renumbered one.
};
/// The first part of the edit that would lose data or change the address of a broker that has any.
std::optional<LayoutEditRefusal> layout_edit_refusal(const LayoutResponse& before,
                                                     const std::vector<AzLayout>& after);
/// For the command line. The window has its own translated messages.
std::string layout_refusal_message(const LayoutEditRefusal& refusal);

/// The replication settings that follow from the layout's shape, before its `broker_config`.
std::map<std::string, std::string> replication_defaults(const ClusterLayout& layout);
/// The replication factor of topics that do not specify one, with the layout's `broker_config`.
std::int32_t effective_replication_factor(const ClusterLayout& layout);
/// Returns the settings that `after` needs in its `broker_config` to replicate new topics as well as
/// `before`. Two AZs default to two replicas, which an existing min.insync.replicas of 2 would leave without
/// a spare.
std::map<std::string, std::string> kept_replication_defaults(const ClusterLayout& before,
                                                             const ClusterLayout& after);

} // namespace api
