#pragma once
// The former values of the quotas that a scenario has changed. Unlike its other faults, a quota survives a
// restart. So they are kept in the data folder until the scenario, or else the next start, has restored them.
// Reads and writes a file; any thread.

#include "api/commands/quota_commands.h"
#include "base/result.h"

#include <filesystem>

namespace local {

inline constexpr const char* replaced_quotas_file = "replaced-quotas.json";

/// By entity and key. An unset value means that there is no such quota.
using QuotaValues = std::map<std::pair<api::ClientQuotaEntity, std::string>, std::optional<double>>;

/// Empty if the file is missing or damaged.
QuotaValues load_replaced_quotas(const std::filesystem::path& data_dir);
/// Without values, it removes the file.
base::Result<> save_replaced_quotas(const std::filesystem::path& data_dir, const QuotaValues& values);

} // namespace local
