#include "platform/bundle.h"

#include <cstdlib>
#include <filesystem>

namespace platform {

std::optional<std::string> bundled_path(const std::string& name) {
    std::error_code error;
    const auto root = std::filesystem::read_symlink("/proc/self/exe", error).parent_path().parent_path();
    if (error || !exists(root / "licenses/riparium.txt", error) || !exists(root / name, error))
        return std::nullopt;
    return root / name;
}

std::optional<std::string> ca_file_for_bundle() {
    for (const char* variable : {"SSL_CERT_FILE", "SSL_CERT_DIR"})
        if (const char* value = std::getenv(variable); value && *value) return std::nullopt;
    auto bundled = bundled_path("share/ca-certificates.crt");
    if (!bundled) return std::nullopt;

    std::error_code ignored;
    for (const char* file : {"/etc/ssl/certs/ca-certificates.crt",                // Debian and Arch
                             "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Fedora
                             "/etc/ssl/ca-bundle.pem"})                           // openSUSE
        if (std::filesystem::exists(file, ignored)) return file;
    return bundled;
}

} // namespace platform
