#include "session/local/security/client_files.h"

#include "io/crypto/pkcs12.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using kafka::ErrorCode;

namespace {

base::Result<> make_folders(const fs::path& folder) {
    std::error_code error;
    fs::create_directories(folder, error);
    if (!error) return {};
    return base::Error(base::ErrorCategory::io,
                       fmt::format("Cannot create {}: {}", folder.string(), error.message()));
}

struct ClientFile {
    std::string name, content;
};

base::Result<> add_store(std::vector<ClientFile>& files, std::string name,
                         const base::Result<std::vector<base::Byte>>& store) {
    if (!store) return store.error();
    files.push_back({std::move(name), std::string(store->begin(), store->end())});
    return {};
}

base::Result<std::vector<std::string>> write_files(const fs::path& folder, const std::string& name,
                                                   const crypto::Identity& identity,
                                                   const std::string& trusted, const std::string& password) {
    std::vector<ClientFile> files{{name + ".pem", identity.key + identity.certificates}};
    if (!password.empty()) {
        if (auto added = add_store(files, name + ".p12", crypto::key_store(identity, name, password)); !added)
            return added.error();
        // Another client in this folder may open ca.p12 with another password.
        const auto there = platform::read_private_file(folder / "ca.p12");
        const bool own = there && !crypto::can_open_store(base::as_bytes(*there), password);
        if (auto added =
                add_store(files, own ? name + "-ca.p12" : "ca.p12", crypto::trust_store(trusted, password));
            !added)
            return added.error();
    }

    if (auto written = write_trusted_file(folder, trusted); !written) return written.error();

    std::vector<std::string> names;
    for (const ClientFile& file : files) {
        if (auto written = platform::write_private_file(folder / file.name, file.content); !written)
            return written.error();
        names.push_back(file.name);
    }
    names.insert(names.begin() + 1, "ca.pem");
    return names;
}

} // namespace

std::string file_name_for(const std::string& subject) {
    constexpr std::string_view common_name = "CN=";

    const auto at = subject.find(common_name);
    std::string name = at == std::string::npos ? subject : subject.substr(at + common_name.size());
    name.resize(std::min({name.size(), name.find(','), std::size_t{100}}));

    for (char& c : name) {
        const bool fits = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                          c == '-' || c == '.' || c == '_';
        if (!fits) c = '_';
    }

    if (name.empty() || name.front() == '.') name.insert(0, "client");
    return name == "ca" ? "client-ca" : name;
}

base::Result<std::vector<std::string>> write_client_files(const fs::path& folder,
                                                          const crypto::Identity& identity,
                                                          const std::string& trusted,
                                                          const std::string& password) {
    const auto facts = crypto::describe(identity.certificates);
    if (!facts) return facts.error();

    const std::string name = file_name_for(facts->subject);
    if (auto made = make_folders(folder); !made) return made.error();

    std::error_code error;
    if (fs::exists(folder / (name + ".pem"), error)) {
        return base::Error(
            ErrorCode::duplicate_resource,
            fmt::format(
                "{} already exists, and its key would be lost. Choose another folder, or remove the file.",
                (folder / (name + ".pem")).string()));
    }

    return write_files(folder, name, identity, trusted, password);
}

base::Result<std::vector<std::string>> renew_client_files(const fs::path& folder,
                                                          const std::string& certificate,
                                                          const std::string& trusted,
                                                          const std::string& password) {
    const auto facts = crypto::describe(certificate);
    if (!facts) return facts.error();

    const std::string name = file_name_for(facts->subject);
    std::error_code error;
    if (!fs::exists(folder / (name + ".pem"), error)) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("Choose the folder that holds {}.pem: the key is in that file.", name));
    }
    if (password.empty() && fs::exists(folder / (name + ".p12"), error)) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("{}.p12 would keep the old certificate: renew it as PKCS12 too.", name));
    }
    if (const auto store = platform::read_private_file(folder / (name + ".p12"));
        store && password == default_store_password &&
        !crypto::can_open_store(base::as_bytes(*store), password)) {
        return base::Error(
            base::ErrorCategory::invalid_argument,
            fmt::format("{}.p12 has a different password. Specify it with --password-stdin.", name));
    }
    const auto kept = platform::read_private_file(folder / (name + ".pem"));
    if (!kept) return kept.error();
    const crypto::Identity identity{certificate, crypto::extract_private_key(*kept)};
    if (auto fits = crypto::check_identity(identity, facts->period.from); !fits) {
        return base::Error(fits.error(),
                           fmt::format("{}: {}", (folder / (name + ".pem")).string(), fits.error().detail));
    }

    return write_files(folder, name, identity, trusted, password);
}

base::Result<> write_trusted_file(const fs::path& folder, const std::string& trusted) {
    platform::PosixDisk disk;
    const fs::path file = folder / "ca.pem";
    if (const auto there = platform::read_file(disk, file); there && base::as_text(*there) != trusted) {
        if (disk.exists(folder / "ca.key")) {
            return base::Error(base::ErrorCategory::invalid_argument,
                               file.string() + " is the certificate of another CA. Choose another folder.");
        }

        const auto kept = folder / fmt::format("former-ca-{}.pem", base::SystemClock().wall_ms());
        if (auto moved = disk.rename(file, kept); !moved) return moved;
    }

    return platform::write_private_file(file, trusted);
}

} // namespace local
