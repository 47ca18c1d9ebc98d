#pragma once
// The format versions of the files in a cluster's data folder and in an AWS account's folder. A program
// reads only its own formats, and refuses any other folder. Any thread; reads files and writes none. Source:
// decisions 0026 and 0152.

#include "base/json/members.h"
#include "base/result.h"

#include <filesystem>

namespace local {

/// The version in `nodes.json`, which is never encrypted. It stands for the whole data folder: raise it
/// whenever the format or the meaning of any file there changes.
inline constexpr std::int64_t data_folder_version = 2;
inline constexpr std::int64_t loss_list_version = 1;
/// The version in `account.json`. Raise it whenever a member is added.
inline constexpr std::int64_t account_store_version = 6;

/// Fails with `not_supported` if the member of `content` is there and is not `supported`.
base::Result<> check_format_version(const std::filesystem::path& file, const base::JsonObject& content,
                                    std::int64_t supported, std::string_view member = "version");

/// Fails with `not_supported` if a file in the folder of a cluster or an account has another version. A file
/// that is missing, damaged or encrypted is left to its reader.
base::Result<> check_folder_format(const std::filesystem::path& folder);

} // namespace local
