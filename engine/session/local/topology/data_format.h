#pragma once
// The format versions of the files in a cluster's data folder and in an AWS account's folder. Any thread;
// reads files and writes none. Source: decisions 0026 and 0152.

#include "base/stored_format.h"

#include <filesystem>

namespace local {

/// The version in `nodes.json`, which is never encrypted. It also stands for the files without a version of
/// their own, such as the brokers' logs.
inline constexpr std::int64_t data_folder_version = 2;
inline constexpr std::int64_t loss_list_version = 1;
/// The version in `account.json`. A new member needs no new version.
inline constexpr std::int64_t account_store_version = 6;

/// Fails with `not_supported` if a file in the folder of a cluster or an account has a newer version. A file
/// that is missing, damaged or encrypted is left to its reader.
base::Result<> check_folder_format(const std::filesystem::path& folder);

} // namespace local
