#pragma once
// Writes the files that a client needs for mutual TLS into a folder, readable only by their owner. Any
// thread.
//
//   ca.pem, ca.p12       the trusted CAs
//   NAME.pem, NAME.p12   the client's key and certificate in one file; NAME comes from its subject
//
// The PEM keys are not encrypted, so a PKCS #12 password adds no protection. It defaults to Java's.

#include "io/crypto/certificates.h"

#include <filesystem>
#include <string>
#include <vector>

namespace local {

inline constexpr const char* default_store_password = "changeit";

/// Returns a safe file name from the common name, such as "app" for "CN=app,O=Acme".
std::string file_name_for(const std::string& subject);

/// Creates the folder if needed and returns the file names. Fails rather than overwrite an existing key.
/// `trusted` is PEM. With an empty `password`, no PKCS #12 files are written.
base::Result<std::vector<std::string>> write_client_files(const std::filesystem::path& folder,
                                                          const crypto::Identity& identity,
                                                          const std::string& trusted,
                                                          const std::string& password);

/// Combines a renewed certificate with its key in `folder`. Fails if there is no matching key.
base::Result<std::vector<std::string>> renew_client_files(const std::filesystem::path& folder,
                                                          const std::string& certificate,
                                                          const std::string& trusted,
                                                          const std::string& password);

/// Writes ca.pem, and keeps a different existing one under another name. Fails if that one has a ca.key.
base::Result<> write_trusted_file(const std::filesystem::path& folder, const std::string& trusted);

} // namespace local
