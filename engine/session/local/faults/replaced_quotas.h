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
QuotaValues quota_values(const std::vector<api::Quota>& quotas);

struct ReplacedQuota {
    std::optional<double> former;
    /// The values of the scenario, saved before it sets them.
    std::vector<std::optional<double>> replacements;
};
using ReplacedQuotas = std::map<QuotaValues::key_type, ReplacedQuota>;

/// Removes the quotas that somebody else has changed since, so that they keep their value. A quota with its
/// former value stays, because `current` can come from a broker that has not loaded the replacement yet.
void drop_changed_quotas(ReplacedQuotas& quotas, QuotaValues current);

/// Empty if the file is missing or damaged. Fails if it cannot be read.
base::Result<ReplacedQuotas> load_replaced_quotas(const std::filesystem::path& data_dir);
/// Without quotas, it removes the file.
base::Result<> save_replaced_quotas(const std::filesystem::path& data_dir, const ReplacedQuotas& quotas);
/// A `declared` quota gets the document's value instead of its former one. Otherwise the document's plan,
/// which can read a broker that still has the scenario's value, might find nothing to change.
/// What fails is tried again at the next start. Calls `done` once, at once if there is no file.
/// Thread: control. REQUIRES: the admin service is connected.
void restore_replaced_quotas(ClusterContext& cluster, const QuotaValues& declared,
                             const std::function<void()>& done);

} // namespace local
