#pragma once
// Keeps secrets in the desktop keyring (the freedesktop.org Secret Service) through the program secret-tool
// (decision 0067). Any thread that may block, because the keyring may prompt the user.

#include "base/result.h"

namespace contexts {

/// Whether a keyring answers on the session bus, and RIPARIUM_SECRET_STORE is not "file". It never prompts.
bool is_keyring_available();

/// `id` is unique to this version of the context's secrets. Returns the number of items that were needed.
base::Result<std::int32_t> store_in_keyring(const std::string& id, const std::string& context,
                                            std::string_view secret);
base::Result<std::string> load_from_keyring(const std::string& id, std::int32_t items);
base::Result<> remove_from_keyring(const std::string& id);

/// The master key of an encrypted cluster, as text. An error's detail is only the cause, as a clause.
base::Result<std::string> load_master_key(const std::string& entry);
/// Returns the key once it has been read back, so that nothing is encrypted with a key that was not kept.
base::Result<std::string> store_master_key(const std::string& entry, const std::string& key);

} // namespace contexts
