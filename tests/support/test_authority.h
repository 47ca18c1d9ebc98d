#pragma once
// A CA for TLS tests. Its certificates are files in a temporary folder that is deleted with it.

#include "base/assert.h"
#include "io/crypto/certificates.h"
#include "io/net/tls/tls.h"

#include <QTemporaryDir>
#include <chrono>
#include <fstream>
#include <string>

namespace test_support {

class TestAuthority {
public:
    static constexpr int days = 30;

    explicit TestAuthority(const std::string& subject = "CN=Test Authority")
        : identity_(crypto::create_ca(subject, crypto::validity_period(now(), days)).value()) {
        write("ca.pem", identity_.certificates);
        revoke({});
    }

    /// Issues a certificate for 127.0.0.1, or for `names`. The result trusts this CA.
    net::TlsFiles node(const std::string& subject = "CN=broker-1",
                       const std::vector<std::string>& names = {"127.0.0.1", "localhost"}) {
        return signed_files(subject, names, crypto::Usage::node, crypto::validity_period(now(), days));
    }
    net::TlsFiles client(const std::string& subject) {
        return signed_files(subject, {}, crypto::Usage::client, crypto::validity_period(now(), days));
    }
    net::TlsFiles expired_client(const std::string& subject) {
        constexpr base::TimestampMs day = 24 * 3600 * 1000;
        return signed_files(subject, {}, crypto::Usage::client, {now() - 3 * day, now() - 2 * day});
    }
    net::TlsFiles expired_node() {
        constexpr base::TimestampMs day = 24 * 3600 * 1000;
        return signed_files("CN=broker-1", {"127.0.0.1"}, crypto::Usage::node,
                            {now() - 3 * day, now() - 2 * day});
    }
    /// The files of a client without a certificate.
    net::TlsFiles anonymous_client() const {
        net::TlsFiles files;
        files.authorities = path("ca.pem");
        return files;
    }
    /// The concatenated contents of the files.
    void revoke(const std::vector<net::TlsFiles>& gone) {
        std::vector<std::string> serials;
        for (const net::TlsFiles& files : gone)
            serials.push_back(crypto::describe(read(files.certificates)).value().serial);
        write("ca.crl", crypto::revocation_list(identity_, serials, now()).value());
    }
    std::filesystem::path revocations() const { return path("ca.crl"); }

    static std::string read(const std::filesystem::path& file) {
        std::ifstream in(file, std::ios::binary);
        return {std::istreambuf_iterator<char>(in), {}};
    }
    /// Overwrites `files` in place with the contents of `other`.
    static void replace(const net::TlsFiles& files, const net::TlsFiles& other) {
        const auto copy = std::filesystem::copy_options::overwrite_existing;
        std::filesystem::copy_file(other.certificates, files.certificates, copy);
        std::filesystem::copy_file(other.key, files.key, copy);
    }

private:
    static base::TimestampMs now() {
        const auto since = std::chrono::system_clock::now().time_since_epoch();
        return std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
    }
    std::filesystem::path path(const std::string& name) const {
        return folder_.filePath(QString::fromStdString(name)).toStdString();
    }
    void write(const std::string& name, const std::string& content) const {
        std::ofstream(path(name), std::ios::binary) << content;
    }
    net::TlsFiles signed_files(const std::string& subject, const std::vector<std::string>& names,
                               crypto::Usage usage, crypto::Period period) {
        crypto::CertificateSpec wanted;
        wanted.subject = subject;
        wanted.names = names;
        wanted.usage = usage;
        wanted.period = period;
        const crypto::Identity made = crypto::issue(identity_, wanted).value();

        const std::string name = std::to_string(++issued_);
        write(name + ".pem", made.certificates);
        write(name + ".key", made.key);

        net::TlsFiles files = anonymous_client();
        files.certificates = path(name + ".pem");
        files.key = path(name + ".key");
        return files;
    }

    QTemporaryDir folder_;
    crypto::Identity identity_;
    int issued_ = 0;
};

/// The name is used as the subject.
inline base::Result<net::TlsPeer> by_subject(const x509_st& certificate) {
    net::TlsPeer peer;
    peer.principal.name = crypto::describe(certificate).subject;
    return peer;
}

} // namespace test_support
