// `iam.json` in a data folder: which account the cluster belongs to, with its ARN, policy and limits. It
// holds no identities and no secrets. Those are read from the account's own folder when the cluster starts,
// so a copy of a data folder gives no access to the account. Any thread; reads and writes files. Source:
// decision 0055.
#pragma once

#include "base/json/members.h"
#include "base/result.h"

#include <filesystem>

namespace local {

inline constexpr const char* account_file = "iam.json";
/// The member of that file that is present if the MSK API created the cluster.
inline constexpr const char* created_by_msk_key = "createdByMsk";
/// The gateway's store file in an account's folder. Its "iam" member holds the identities.
inline constexpr const char* account_store_file = "account.json";
/// The account that `--aws` opens, inside the cluster's data folder (decision 0138).
inline constexpr const char* own_account_folder = "aws";

/// Returns the content of account.json in an account's folder.
base::Result<base::JsonObject> read_account_store(const std::filesystem::path& account);

/// Returns the content of iam.json, or an empty object if the cluster belongs to no account.
base::Result<base::JsonObject> read_account_file(const std::filesystem::path& data_dir);

/// Stores an api::UseAccount document without its identities. Does not write if the file is up to date.
base::Result<> write_account_file(const std::filesystem::path& data_dir, base::JsonObject document);

/// Returns the api::UseAccount document for a start, or an empty string if the cluster belongs to no
/// account. If the account cannot be read, the document refuses every IAM login.
base::Result<std::string> load_account_document(const std::filesystem::path& data_dir);

} // namespace local
