#include "session/local/security/secrets.h"

#include "platform/private_files.h"

#include <algorithm>
#include <charconv>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <tuple>

namespace local {

namespace fs = std::filesystem;
using base::ErrorCategory;

namespace {

constexpr int ca_validity_days = 3650;
constexpr int node_certificate_validity_days = 730;
constexpr const char* account_ca_file = "account-ca.pem";
constexpr const char* cross_certificate_file = "ca.cross";
constexpr const char* client_cas_file = "client-cas.pem";
constexpr std::string_view generated_ca_prefix = "CN=Riparium,OU=";
constexpr fs::perms search_by_others = fs::perms::group_exec | fs::perms::others_exec;

/// Keeps the mode that Secrets::share_trusted() has set.
base::Result<> make_secrets_folder(const fs::path& folder) {
    std::error_code error;
    const fs::perms mode = fs::status(folder, error).permissions() & fs::perms::all;
    return mode == (fs::perms::owner_all | search_by_others) ? base::Result<>()
                                                             : platform::make_private_folder(folder);
}

/// Whether the certificate is not valid yet or has less than a third of its lifetime left.
bool is_due_for_renewal(const crypto::Period& period, base::TimestampMs now) {
    return now < period.from || period.until - now < (period.until - period.from) / 3;
}

/// The subject includes the time, so that the CAs of two clusters can share a trust store.
base::Result<crypto::Identity> generate_cluster_ca(base::TimestampMs now) {
    return crypto::create_ca(fmt::format("{}{:%Y-%m-%d %H:%M:%S}.{:03}", generated_ca_prefix,
                                         fmt::gmtime(static_cast<std::time_t>(now / 1000)), now % 1000),
                             crypto::validity_period(now, ca_validity_days));
}

/// Checks that certificates signed by this CA work for both TLS servers and clients.
base::Result<> validate_ca(const crypto::Identity& authority, base::TimestampMs now) {
    const auto made = crypto::issue(
        authority,
        {"CN=broker-1", {"127.10.1.1", "localhost"}, crypto::Usage::node, crypto::validity_period(now, 1)});
    if (!made) return made.error();

    for (const auto side : {crypto::Side::server, crypto::Side::client}) {
        if (const auto good = crypto::check_chain(made->certificates, authority.certificates, side, now);
            !good) {
            return base::Error(good.error(), "Broker certificates signed by this CA would be rejected: " +
                                                 good.error().detail);
        }
    }
    return {};
}

bool same_names(std::vector<std::string> some, std::vector<std::string> others) {
    std::ranges::sort(some);
    std::ranges::sort(others);
    return some == others;
}

base::Result<> write_identity(const fs::path& certificates, const fs::path& key,
                              const crypto::Identity& identity) {
    // Write the key first. A concurrent reader that sees a mismatched pair reads again.
    if (auto done = platform::write_private_file(key, identity.key); !done) return done;
    return platform::write_private_file(certificates, identity.certificates);
}

base::Result<crypto::Identity> read_identity(const fs::path& certificates, const fs::path& key) {
    auto text = platform::read_private_file(certificates);
    if (!text) return text.error();
    auto secret = platform::read_private_file(key);
    if (!secret) return secret.error();
    return crypto::Identity{std::move(*text), std::move(*secret)};
}

} // namespace

Secrets::Secrets(fs::path data_dir, const base::Clock& clock)
    : folder_(std::move(data_dir) / "security"), clock_(clock) {}

bool Secrets::exists() const {
    std::error_code error;
    return fs::exists(authority(), error);
}

fs::path Secrets::client_authorities() const {
    std::error_code error;
    return fs::exists(folder_ / client_cas_file, error) ? folder_ / client_cas_file : authority();
}

base::Result<> Secrets::prepare() {
    if (auto made = make_secrets_folder(folder_); !made) return made;
    const platform::DirectoryLock lock(folder_);
    if (exists()) {
        const auto ready = signer();
        if (!ready) return ready.error();
        if (revoked()) return {};
        return base::Error(
            ErrorCategory::corruption,
            fmt::format("The revoked certificates cannot be read from {}. Restore it. Or delete it, "
                        "and replace the CA with 'ripariumctl certificate reset'.",
                        revocations().string()));
    }

    // The certificates of nodes show that there was a CA.
    if (const auto signed_for_nodes = nodes(); signed_for_nodes && !signed_for_nodes->empty()) {
        return base::Error(
            ErrorCategory::corruption,
            fmt::format("{} is missing, and a new CA would lock out every client. Restore it, or "
                        "replace the CA with 'ripariumctl certificate reset'.",
                        authority().string()));
    }

    const auto made = generate_cluster_ca(clock_.wall_ms());
    if (!made) return made.error();
    return install_ca(*made);
}

/// Writes the certificate last, so that its presence implies that all other files exist.
base::Result<> Secrets::install_ca(const crypto::Identity& made) {
    // Keep the revocations, because the same CA may be renewed or imported again.
    const auto before = revoked();
    if (std::error_code error; !before && fs::exists(revocations(), error)) {
        return base::Error(base::ErrorCategory::corruption,
                           fmt::format("{} cannot be read: {}. Restore it, or delete it and try again.",
                                       revocations().string(), before.error().with_name()));
    }

    const auto list =
        crypto::revocation_list(made, before ? *before : std::vector<std::string>(), clock_.wall_ms());
    if (!list) return list.error();

    if (auto done = platform::make_private_folder(folder_ / "issued"); !done) return done;
    if (auto done = platform::write_private_file(folder_ / "ca.key", made.key); !done) return done;
    if (auto done = platform::write_private_file(revocations(), *list); !done) return done;
    if (auto done = write_trusted(made.certificates); !done) return done;
    return platform::write_private_file(authority(), made.certificates);
}

base::Result<std::string> Secrets::with_other_signers(const std::string& own) const {
    std::string all = own;
    std::error_code error;
    for (fs::directory_iterator at(folder_, error), end; !error && at != end; at.increment(error)) {
        if (at->path().extension() != ".signers") continue;
        const auto more = platform::read_private_file(at->path());
        if (!more) return more.error();
        if (all.find(*more) == std::string::npos) all += '\n' + *more;
    }
    return all;
}

base::Result<> Secrets::write_trusted(const std::string& own) const {
    const auto all = with_other_signers(own);
    return all ? platform::rewrite_file(trusted(), *all) : all.error();
}

base::Result<std::string> Secrets::trusted_certificates() const {
    const auto own = platform::read_private_file(authority());
    return own ? with_other_signers(*own) : own;
}

base::Result<> Secrets::share_trusted() const {
    std::error_code error;
    fs::permissions(trusted(), fs::perms::group_read | fs::perms::others_read, fs::perm_options::add, error);
    for (const fs::path& folder : {folder_, folder_.parent_path()})
        if (!error) fs::permissions(folder, search_by_others, fs::perm_options::add, error);
    if (!error) return {};

    return base::Error(ErrorCategory::io, fmt::format("Other users cannot read {}: {}. Give them a copy.",
                                                      trusted().string(), error.message()));
}

base::Result<> Secrets::trust_servers_of(const Secrets& account) {
    if (auto prepared = prepare(); !prepared) return prepared;
    const platform::DirectoryLock lock(folder_);
    const auto own = platform::read_private_file(authority());
    const auto other = own ? platform::read_private_file(account.authority()) : own.error();
    if (!other) return other.error();

    if (auto done = platform::write_private_file(folder_ / "account.signers", *other); !done) return done;
    return write_trusted(*own);
}

base::Result<crypto::Identity> Secrets::signer() const {
    auto ca = read_identity(authority(), folder_ / "ca.key");
    if (!ca) return ca;
    if (const auto good = crypto::check_identity(*ca, clock_.wall_ms()); !good) {
        return base::Error(good.error(),
                           fmt::format("{} cannot sign: {}. Renew the CA under Security, Certificates "
                                       "('ripariumctl certificate reset'), or import another.",
                                       authority().string(), good.error().detail));
    }
    return ca;
}

// ---- nodes

base::Result<Secrets::Files> Secrets::node(const std::string& name, const std::vector<std::string>& names) {
    Files files{folder_ / (name + ".pem"), folder_ / (name + ".key")};
    const platform::DirectoryLock lock(folder_);
    const auto ca = signer();
    if (!ca) return ca.error();

    const base::TimestampMs now = clock_.wall_ms();
    if (const auto kept = read_identity(files.certificates, files.key);
        kept && crypto::check_identity(*kept, now)) {
        const auto info = crypto::describe(kept->certificates);
        const auto root = crypto::describe(ca->certificates);
        // Renewal is useless if the CA expires no later than the certificate.
        const bool due = !info || (is_due_for_renewal(info->period, now) && root &&
                                   root->period.until > info->period.until);
        if (!due && same_names(info->names, names) && crypto::signed_by(kept->certificates, ca->certificates))
            return files;
    }

    crypto::CertificateSpec wanted;
    wanted.subject = "CN=" + name;
    wanted.names = names;
    wanted.usage = crypto::Usage::node;
    wanted.period = crypto::validity_period(now, node_certificate_validity_days);

    const auto made = issue_for_server(wanted);
    if (!made) return made.error();
    if (auto done = write_identity(files.certificates, files.key, *made); !done) return done.error();
    return files;
}

base::Result<crypto::Identity> Secrets::issue_for_server(const crypto::CertificateSpec& wanted) const {
    const auto ca = signer();
    auto made = ca ? crypto::issue(*ca, wanted) : ca.error();
    if (const auto cross = platform::read_private_file(folder_ / cross_certificate_file); made && cross)
        made->certificates += *cross;
    return made;
}

base::Result<Secrets::Files> Secrets::server_certificate(const std::string& name,
                                                         const std::vector<std::string>& names) {
    Files imported{folder_ / (name + ".own.pem"), folder_ / (name + ".own.key")};
    std::error_code error;
    if (!fs::exists(imported.certificates, error)) return node(name, names);

    const auto identity = read_identity(imported.certificates, imported.key);
    if (!identity) return identity.error();

    // As in Kafka, a broker starts with an expired certificate. It is reported as a Problem instead.
    const auto info = crypto::describe(identity->certificates);
    if (const auto good = crypto::check_identity(*identity, info ? info->period.from : 0); !good) {
        return base::Error(good.error(),
                           fmt::format("{}: {}", imported.certificates.string(), good.error().detail));
    }
    return imported;
}

// ---- clients

base::Result<crypto::Identity> Secrets::issue(const crypto::CertificateSpec& wanted) {
    const platform::DirectoryLock lock(folder_);
    const auto ca = signer();
    if (!ca) return ca.error();

    auto made = crypto::issue(*ca, wanted);
    if (!made) return made;
    if (const auto info = crypto::describe(made->certificates); info && is_node_principal(info->subject)) {
        return base::Error(ErrorCategory::invalid_argument,
                           info->subject + " is reserved for a node of the cluster. Choose another name.");
    }

    if (auto kept = store_issued(made->certificates); !kept) return kept.error();
    return made;
}

fs::path Secrets::account_authority() const {
    return folder_ / account_ca_file;
}

base::Result<> Secrets::store_issued(const std::string& certificates) const {
    const auto info = crypto::describe(certificates);
    if (!info) return info.error();
    return platform::write_private_file(folder_ / "issued" / (info->serial + ".pem"), certificates);
}

base::Result<std::vector<std::string>> Secrets::revoked() const {
    const auto list = platform::read_private_file(revocations());
    if (!list) return list.error();
    return crypto::revoked_serials(*list);
}

base::Result<std::vector<Secrets::Issued>> Secrets::issued() const {
    const auto gone = revoked();
    if (!gone) return gone.error();
    const auto root = platform::read_private_file(authority());
    if (!root) return root.error();

    std::vector<Issued> all;
    std::error_code error;
    for (fs::directory_iterator at(folder_ / "issued", error), end; !error && at != end;
         at.increment(error)) {
        if (at->path().extension() != ".pem") continue;
        const auto text = platform::read_private_file(at->path());
        if (!text) return text.error();
        const auto info = crypto::describe(*text);
        if (info && crypto::signed_by(*text, *root))
            all.push_back({*info, std::ranges::find(*gone, info->serial) != gone->end()});
    }

    std::ranges::sort(all, [](const Issued& a, const Issued& b) {
        return std::tie(b.info.period.from, a.info.serial) < std::tie(a.info.period.from, b.info.serial);
    });
    return all;
}

base::Result<std::map<std::string, crypto::CertificateInfo>> Secrets::nodes() const {
    std::map<std::string, crypto::CertificateInfo> all;
    std::error_code error;
    for (fs::directory_iterator at(folder_, error), end; !error && at != end; at.increment(error)) {
        if (at->path().extension() != ".pem" || at->path() == trusted()) continue;
        const auto text = platform::read_private_file(at->path());
        if (!text) return text.error();
        auto info = crypto::describe(*text);
        if (info && (info->node || at->path().stem().extension() == ".own"))
            all.emplace(at->path().stem().string(), std::move(*info));
    }

    return all;
}

base::Result<std::size_t> Secrets::revoke(const std::string& serial_or_subject) {
    const platform::DirectoryLock lock(folder_);
    const auto all = issued();
    if (!all) return all.error();

    std::size_t count = 0;
    auto serials = revoked();
    if (!serials) return serials.error();

    for (const Issued& each : *all) {
        if (each.revoked || (each.info.serial != serial_or_subject && each.info.subject != serial_or_subject))
            continue;
        serials->push_back(each.info.serial);
        ++count;
    }

    if (count == 0) return count;
    if (auto done = write_revocations(*serials); !done) return done.error();
    return count;
}

base::Result<> Secrets::write_revocations(const std::vector<std::string>& serials) const {
    const auto ca = signer();
    if (!ca) return ca.error();
    const auto list = crypto::revocation_list(*ca, serials, clock_.wall_ms());
    return list ? platform::write_private_file(revocations(), *list) : list.error();
}

base::Result<> Secrets::revoke_and_delete_node(const std::string& name) {
    (void)reset_server_certificate(name);
    const platform::DirectoryLock lock(folder_);
    const auto text = platform::read_private_file(folder_ / (name + ".pem"));
    const auto info = text ? crypto::describe(*text) : text.error();
    auto serials = revoked();
    if (!info || !serials) return info ? serials.error() : info.error();
    serials->push_back(info->serial);
    if (const auto written = write_revocations(*serials); !written) return written;

    std::error_code error;
    for (const char* end : {".pem", ".key"}) fs::remove(folder_ / (name + end), error);
    return {};
}

void Secrets::discard(const std::string& serial) {
    std::error_code error;
    if (revoke(serial)) fs::remove(folder_ / "issued" / (serial + ".pem"), error);
}

base::Result<std::string> Secrets::renew(const std::string& serial, int days) {
    const platform::DirectoryLock lock(folder_);
    const auto ca = signer();
    if (!ca) return ca.error();

    const auto all = issued();
    if (!all) return all.error();
    const auto at = std::ranges::find(*all, serial, [](const Issued& each) { return each.info.serial; });
    if (at == all->end() || at->revoked) {
        return base::Error(
            ErrorCategory::not_found,
            fmt::format("No valid certificate with serial number {} was issued by this cluster", serial));
    }
    const auto text = platform::read_private_file(folder_ / "issued" / (serial + ".pem"));
    if (!text) return text.error();
    auto made = crypto::renewed(*ca, *text, crypto::validity_period(clock_.wall_ms(), days));
    if (!made) return made;

    if (auto kept = store_issued(*made); !kept) return kept.error();
    return made;
}

// ---- imported certificates

base::Result<> Secrets::import_authority(const crypto::Identity& imported) {
    if (auto good = crypto::check_identity(imported, clock_.wall_ms()); !good) return good;

    const auto info = crypto::describe(imported.certificates);
    if (!info) return info.error();
    if (!info->authority || !crypto::signed_by(imported.certificates, imported.certificates)) {
        return base::Error(
            ErrorCategory::invalid_argument,
            fmt::format("{} is not a root CA. Import a self-signed CA certificate", info->subject));
    }

    // The imported file is given to every client.
    if (imported.certificates.find("PRIVATE KEY") != std::string::npos) {
        return base::Error(
            ErrorCategory::invalid_argument,
            "The certificate file also contains a private key. Provide them as two separate files");
    }
    if (auto good = validate_ca(imported, clock_.wall_ms()); !good) return good;
    if (auto made = make_secrets_folder(folder_); !made) return made;
    const platform::DirectoryLock lock(folder_);
    if (const auto former = read_identity(authority(), folder_ / "ca.key")) {
        const std::string name = (folder_ / fmt::format("former-ca-{}", clock_.wall_ms())).string();
        if (auto kept = write_identity(name + ".pem", name + ".key", *former); !kept) return kept;
    }

    std::error_code error;
    for (const char* name : {client_cas_file, cross_certificate_file, account_ca_file})
        fs::remove(folder_ / name, error);
    return install_ca(imported);
}

base::Result<> Secrets::join_account(const crypto::Identity& account_ca) {
    if (auto made = make_secrets_folder(folder_); !made) return made;
    const platform::DirectoryLock lock(folder_);
    if (exists()) return {};

    const auto own = generate_cluster_ca(clock_.wall_ms());
    const auto cross = own ? crypto::cross_certify_for_servers(account_ca, own->certificates) : own.error();
    if (!cross) return cross.error();

    for (const auto& [name, text] :
         {std::pair(account_ca_file, account_ca.certificates), std::pair(cross_certificate_file, *cross),
          std::pair(client_cas_file, own->certificates + account_ca.certificates)})
        if (auto done = platform::write_private_file(folder_ / name, text); !done) return done;
    return install_ca(*own);
}

base::Result<> Secrets::import_server_certificate(const std::string& name, const crypto::Identity& identity,
                                                  const std::string& authorities) {
    if (auto good = crypto::check_identity(identity, clock_.wall_ms()); !good) return good;
    if (!authorities.empty()) {
        if (auto info = crypto::describe(authorities); !info) return info.error();
    }
    if (authorities.find("PRIVATE KEY") != std::string::npos) {
        return base::Error(ErrorCategory::invalid_argument,
                           "The CA file also contains a private key, which every client would receive");
    }

    if (const auto good =
            crypto::check_chain(identity.certificates, authorities, crypto::Side::server, clock_.wall_ms());
        !good) {
        return base::Error(good.error(),
                           "Clients would reject it as a server certificate: " + good.error().detail);
    }
    const platform::DirectoryLock lock(folder_);
    const auto own = platform::read_private_file(authority());
    if (!own) return own.error();
    if (auto done = platform::write_private_file(folder_ / (name + ".signers"), authorities); !done)
        return done;
    if (auto done = write_trusted(*own); !done) return done;
    return write_identity(folder_ / (name + ".own.pem"), folder_ / (name + ".own.key"), identity);
}

base::Result<> Secrets::reset_authority() {
    const auto made = generate_cluster_ca(clock_.wall_ms());
    return made ? import_authority(*made) : made.error();
}

base::Result<> Secrets::reset_server_certificate(const std::string& name) {
    const platform::DirectoryLock lock(folder_);
    std::error_code error;
    if (!fs::remove(folder_ / (name + ".own.pem"), error)) {
        return base::Error(ErrorCategory::not_found,
                           error ? error.message() : fmt::format("No certificate was imported for {}", name));
    }

    fs::remove(folder_ / (name + ".own.key"), error);
    fs::remove(folder_ / (name + ".signers"), error);
    const auto own = platform::read_private_file(authority());
    return own ? write_trusted(*own) : own.error();
}

base::Result<crypto::CertificateInfo> Secrets::ca_info() const {
    const auto text = platform::read_private_file(authority());
    return text ? crypto::describe(*text) : text.error();
}

std::optional<std::int32_t> imported_broker_id(std::string_view name) {
    constexpr std::string_view prefix = "broker-";
    if (!name.starts_with(prefix) || !name.ends_with(".own")) return std::nullopt;
    std::int32_t id = 0;
    std::from_chars(name.data() + prefix.size(), name.data() + name.size(), id);
    return id;
}

bool is_generated_ca(std::string_view subject) {
    return subject.starts_with(generated_ca_prefix);
}

bool is_node_principal(std::string_view principal) {
    const std::string_view kind = principal.substr(0, principal.find_last_not_of("0123456789") + 1);
    return kind != principal && (kind == "CN=broker-" || kind == "CN=controller-");
}

} // namespace local
