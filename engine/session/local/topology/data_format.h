#pragma once
// The format versions of the files in a cluster's data folder and in an AWS account's folder. A program drops
// what it does not know when it saves, so it must not use a folder that a later one wrote. Any thread; reads
// files and writes none. Source: decision 0026.

#include "base/json/members.h"
#include "base/result.h"

#include <filesystem>

namespace local {

/// The version in `nodes.json`, which is never encrypted. It stands for the whole data folder: raise it
/// whenever an earlier program would misread or damage any file there.
inline constexpr std::int64_t data_folder_version = 1;
inline constexpr std::int64_t loss_list_version = 1;
/// The version in `account.json`. Raise it whenever a member is added.
inline constexpr std::int64_t account_store_version = 5;

/// Fails with `not_supported` if the member of `content` is there and is not an integer up to `supported`.
base::Result<> check_format_version(const std::filesystem::path& file, const base::JsonObject& content,
                                    std::int64_t supported, std::string_view member = "version");

/// Fails with `not_supported` if a file in the folder of a cluster or an account has a later version. A file
/// that is missing, damaged or encrypted is left to its reader.
base::Result<> check_folder_format(const std::filesystem::path& folder);

} // namespace local
