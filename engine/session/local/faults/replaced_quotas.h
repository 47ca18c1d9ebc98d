#pragma once
// The former values of the quotas that a scenario has changed. Unlike its other faults, a quota survives a
// restart. So they are kept in the data folder until the scenario, or else the next start, has restored them.
// Reads and writes a file; any thread, unless stated.

#include "api/commands/quota_commands.h"
#include "base/result.h"

#include <filesystem>
#include <functional>

namespace local {

struct ClusterContext;

inline constexpr const char* replaced_quotas_file = "replaced-quotas.json";

/// By entity and key. An unset value means that there is no such quota.
using QuotaValues = std::map<std::pair<api::ClientQuotaEntity, std::string>, std::optional<double>>;
QuotaValues quota_values(const api::QuotasResponse& response);

struct ReplacedQuota {
    std::optional<double> former;
    std::vector<std::optional<double>>
        replacements; ///< The values of the scenario, saved before it sets them.
};
using ReplacedQuotas = std::map<QuotaValues::key_type, ReplacedQuota>;

/// Omits the quotas that the user has changed since. Empty if the file is missing or damaged.
ReplacedQuotas load_replaced_quotas(const std::filesystem::path& data_dir, QuotaValues current);
/// Without quotas, it removes the file.
base::Result<> save_replaced_quotas(const std::filesystem::path& data_dir, const ReplacedQuotas& quotas);
/// What fails is tried again at the next start. Calls `done` once, at once if there is no file.
/// Thread: control. REQUIRES: the admin service is connected.
void restore_replaced_quotas(ClusterContext& cluster, const std::function<void()>& done);

} // namespace local
