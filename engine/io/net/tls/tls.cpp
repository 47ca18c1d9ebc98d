#include "io/net/tls/tls.h"

#include "io/crypto/certificates.h"
#include "io/crypto/parsed_pem.h"
#include "platform/bundle.h"

#include <fmt/format.h>
#include <fstream>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>
#include <sstream>

namespace net {
namespace {

using base::Error;
using base::ErrorCategory;
using base::Result;
namespace fs = std::filesystem;

/// The cipher list for TLS 1.2.
constexpr const char* ciphers = "ECDHE+AESGCM:ECDHE+CHACHA20";
/// The cipher suites for TLS 1.3, fastest first.
constexpr const char* suites = "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";

/// Returns OpenSSL's error text and clears its error queue.
std::string openssl_error_text() {
    const unsigned long code = ERR_get_error();
    ERR_clear_error();
    const char* const text = code == 0 ? nullptr : ERR_reason_error_string(code);
    return text ? text : "unreadable";
}

Error unusable_file_error(const char* what, const fs::path& file) {
    std::error_code gone;
    const std::string why = fs::exists(file, gone) ? openssl_error_text() : "there is no such file";
    ERR_clear_error();
    return {ErrorCategory::invalid_argument,
            fmt::format("{} in {} cannot be used: {}.", what, file.string(), why)};
}

/// Returns the file's content, or an empty string if it cannot be read.
std::string pem_text(const fs::path& file) {
    std::ostringstream text;
    text << std::ifstream(file).rdbuf();
    return text.str();
}

/// Parses `file` through the cache of io/crypto/parsed_pem.h. Empty unless it holds only valid
/// certificates; OpenSSL's own file loaders then handle the other content, or report the error.
std::vector<std::shared_ptr<X509>> cached_certificates(const fs::path& file) {
    const std::string text = pem_text(file);
    auto certificates = crypto::parse_certificates(text);
    std::size_t blocks = 0;
    for (std::size_t at = 0; (at = text.find("-----BEGIN", at)) != std::string::npos; ++at) ++blocks;
    if (blocks != certificates.size()) certificates.clear();
    ERR_clear_error();
    return certificates;
}

bool use_cached_identity(SSL_CTX* context, const TlsFiles& files) {
    const auto certificates = cached_certificates(files.certificates);
    const auto key = crypto::parse_private_key(pem_text(files.key));
    bool used = key && !certificates.empty() &&
                SSL_CTX_use_cert_and_key(context, certificates[0].get(), key.get(), nullptr, 1) == 1;
    for (std::size_t i = 1; used && i < certificates.size(); ++i)
        used = SSL_CTX_add1_chain_cert(context, certificates[i].get()) == 1;
    ERR_clear_error();
    return used;
}

Result<> load_identity(SSL_CTX* context, const TlsFiles& files) {
    if (files.certificates.empty() || use_cached_identity(context, files)) return {};
    if (SSL_CTX_use_certificate_chain_file(context, files.certificates.c_str()) != 1)
        return unusable_file_error("The certificate", files.certificates);
    if (SSL_CTX_use_PrivateKey_file(context, files.key.c_str(), SSL_FILETYPE_PEM) != 1)
        return unusable_file_error("The key", files.key);
    return {};
}

Result<> load_trusted_cas(SSL_CTX* context, const TlsFiles& files, bool server) {
    if (files.authorities.empty()) {
        const auto file = platform::ca_file_for_bundle();
        if (!file || SSL_CTX_load_verify_file(context, file->c_str()) != 1)
            SSL_CTX_set_default_verify_paths(context);
    } else if (const auto authorities = cached_certificates(files.authorities); !authorities.empty()) {
        for (const auto& authority : authorities) {
            X509_STORE_add_cert(SSL_CTX_get_cert_store(context), authority.get());
            if (server) SSL_CTX_add_client_CA(context, authority.get());
        }
    } else {
        if (SSL_CTX_load_verify_file(context, files.authorities.c_str()) != 1)
            return unusable_file_error("The authorities", files.authorities);

        // Clients that have several certificates choose by this list.
        if (server) SSL_CTX_set_client_CA_list(context, SSL_load_client_CA_file(files.authorities.c_str()));
    }

    if (files.revocations.empty()) return {};
    X509_STORE* const store = SSL_CTX_get_cert_store(context);
    X509_LOOKUP* const lookup = X509_STORE_add_lookup(store, X509_LOOKUP_file());
    if (!lookup || X509_load_crl_file(lookup, files.revocations.c_str(), X509_FILETYPE_PEM) < 1)
        return unusable_file_error("The revocation list", files.revocations);

    X509_STORE_set_flags(store, X509_V_FLAG_CRL_CHECK);
    return {};
}

int verify_mode(bool server, ClientCertificate clients) {
    if (!server || clients == ClientCertificate::requested) return SSL_VERIFY_PEER;
    if (clients == ClientCertificate::required) return SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;
    return SSL_VERIFY_NONE;
}

/// Reduces the cost of inter-node handshakes, of which a starting cluster makes dozens (decision 0034).
void tune_for_node(SSL_CTX* context, bool server, ClientCertificate clients) {
    const X509* const own = SSL_CTX_get0_certificate(context);
    if (!own || !crypto::describe(*own).node || (server && clients != ClientCertificate::required)) return;
    SSL_CTX_set_mode(context, SSL_MODE_NO_AUTO_CHAIN); // The peer already has the root certificate.
    // The caller offers the cheapest group first. The server keeps the system's list, so a policy that
    // forbids a group still holds.
    if (!server && SSL_CTX_set1_groups_list(context, "X25519:P-256:P-384:P-521") != 1) ERR_clear_error();
}

/// The deleter of a context also remembers the content of the files that the context was made from.
struct ContextSource {
    std::string content;
    void operator()(SSL_CTX* context) const { SSL_CTX_free(context); }
};

std::string content_of(const TlsFiles& files) {
    return fmt::format("{}|{}|{}|{}", pem_text(files.certificates), pem_text(files.key),
                       pem_text(files.authorities), pem_text(files.revocations));
}

Result<std::shared_ptr<SSL_CTX>> make_context(const TlsFiles& files, bool server, ClientCertificate clients) {
    ERR_clear_error();
    std::shared_ptr<SSL_CTX> context(SSL_CTX_new(server ? TLS_server_method() : TLS_client_method()),
                                     ContextSource{content_of(files)});
    if (!context)
        return Error(ErrorCategory::other, "Cannot initialise OpenSSL: " + openssl_error_text() + ".");

    SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
    SSL_CTX_set_cipher_list(context.get(), ciphers);
    SSL_CTX_set_ciphersuites(context.get(), suites);
    SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION |
                                           SSL_OP_PRIORITIZE_CHACHA | SSL_OP_CIPHER_SERVER_PREFERENCE);
    // An idle connection holds no buffers.
    SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);

    if (const auto loaded = load_identity(context.get(), files); !loaded) return loaded.error();
    if (const auto trusted = load_trusted_cas(context.get(), files, server); !trusted) return trusted.error();
    SSL_CTX_set_verify(context.get(), verify_mode(server, clients), nullptr);

    if (server) {
        // Session tickets let a returning client skip the key exchange. They are valid only for this context,
        // so a reloaded configuration applies to every client.
        constexpr unsigned char name[] = "riparium";
        SSL_CTX_set_session_id_context(context.get(), name, sizeof name - 1);
        SSL_CTX_set_num_tickets(context.get(), 1);
        SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
    }

    tune_for_node(context.get(), server, clients);
    return context;
}

Result<> use_pem_identity(SSL_CTX* context, const TlsPem& pem) {
    const auto certificates = crypto::parse_certificates(pem.certificates);
    const auto key = crypto::parse_private_key(pem.key);
    ERR_clear_error();
    if (certificates.empty() || !key)
        return Error(ErrorCategory::invalid_argument, "The client certificate or its key is damaged.");

    bool used = SSL_CTX_use_cert_and_key(context, certificates[0].get(), key.get(), nullptr, 1) == 1;
    for (std::size_t i = 1; used && i < certificates.size(); ++i)
        used = SSL_CTX_add1_chain_cert(context, certificates[i].get()) == 1;
    if (used) return {};

    return Error(ErrorCategory::invalid_argument,
                 "The client certificate cannot be used with its key: " + openssl_error_text() + ".");
}

Result<> trust_pem_authorities(SSL_CTX* context, const std::string& pem) {
    if (pem.empty()) return load_trusted_cas(context, {}, false);
    const auto authorities = crypto::parse_certificates(pem);
    ERR_clear_error();
    if (authorities.empty()) return Error(ErrorCategory::invalid_argument, "The CA certificate is damaged.");
    X509_STORE* const store = SSL_CTX_get_cert_store(context);
    for (const auto& authority : authorities) X509_STORE_add_cert(store, authority.get());
    X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);
    return {};
}

Result<TlsPeer> anonymous_peer(const x509_st&) {
    return TlsPeer();
}

} // namespace

std::string_view tls_problem_text(TlsProblem problem) {
    switch (problem) {
    case TlsProblem::none:
        return "";
    case TlsProblem::no_tls:
        return "it does not use TLS";
    case TlsProblem::version:
        return "it supports neither TLS 1.2 nor 1.3";
    case TlsProblem::cipher:
        return "there is no cipher suite in common";
    case TlsProblem::no_certificate:
        return "it presented no certificate";
    case TlsProblem::unknown_ca:
        return "its certificate was signed by an untrusted CA";
    case TlsProblem::expired:
        return "its certificate has expired";
    case TlsProblem::not_yet_valid:
        return "its certificate is not valid yet";
    case TlsProblem::revoked:
        return "its certificate was revoked";
    case TlsProblem::wrong_name:
        return "its certificate does not match the host name or address";
    case TlsProblem::invalid_certificate:
        return "its certificate is invalid";
    case TlsProblem::not_allowed:
        return "its certificate is not allowed on this listener";
    case TlsProblem::own_cert_rejected:
        return "it does not accept our certificate";
    case TlsProblem::own_cert_wrong_name:
        return "it connected with a host name that is not in our certificate";
    case TlsProblem::own_cert_expired:
        return "our certificate or its CA has expired";
    case TlsProblem::own_cert_wrong_address:
        return "our certificate does not include this IP address";
    case TlsProblem::other:
        break;
    }
    return "the TLS handshake failed";
}

TlsContext::TlsContext(TlsFiles files, bool server, ClientCertificate clients, Identify identify,
                       bool verifies_hostname)
    : files_(std::move(files)), server_(server), client_auth_(clients), identify_(std::move(identify)),
      verifies_hostname_(verifies_hostname) {}
TlsContext::~TlsContext() = default;

Result<std::shared_ptr<TlsContext>> TlsContext::server(TlsFiles files, ClientCertificate clients,
                                                       Identify identify) {
    if (!identify) identify = anonymous_peer;
    std::shared_ptr<TlsContext> created(
        new TlsContext(std::move(files), true, clients, std::move(identify), false));
    if (const auto loaded = created->reload(); !loaded) return loaded.error();
    return created;
}

Result<std::shared_ptr<TlsContext>> TlsContext::client(TlsFiles files, bool verifies_hostname) {
    std::shared_ptr<TlsContext> created(
        new TlsContext(std::move(files), false, ClientCertificate::none, anonymous_peer, verifies_hostname));
    if (const auto loaded = created->reload(); !loaded) return loaded.error();
    return created;
}

Result<std::shared_ptr<const TlsContext>> TlsContext::client_from_pem(const TlsPem& pem,
                                                                      TlsVerification verification) {
    // The cipher suites are the system's, because a foreign broker may support none of ours.
    const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_client_method()), ContextSource{});
    if (!context)
        return Error(ErrorCategory::other, "Cannot initialise OpenSSL: " + openssl_error_text() + ".");

    SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
    SSL_CTX_set_options(context.get(), SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION);
    SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);

    if (!pem.certificates.empty())
        if (const auto used = use_pem_identity(context.get(), pem); !used) return used.error();
    if (verification != TlsVerification::none) {
        if (const auto trusted = trust_pem_authorities(context.get(), pem.authorities); !trusted)
            return trusted.error();
        SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
    }

    const std::shared_ptr<TlsContext> created(
        new TlsContext({}, false, ClientCertificate::none, anonymous_peer,
                       verification == TlsVerification::chain_and_hostname));
    created->context_ = context;
    return std::shared_ptr<const TlsContext>(created);
}

std::shared_ptr<TlsContext> TlsContext::deferred_client(TlsFiles files) {
    return std::shared_ptr<TlsContext>(
        new TlsContext(std::move(files), false, ClientCertificate::none, anonymous_peer, true));
}

Result<> TlsContext::reload(const TlsFiles& files) {
    // Unchanged files keep the context, and with it the session tickets.
    const auto loaded = current();
    if (loaded && std::get_deleter<ContextSource>(loaded)->content == content_of(files)) return {};
    auto fresh = make_context(files, server_, client_auth_);
    if (!fresh) return fresh.error();
    const std::lock_guard lock(mutex_);
    context_ = std::move(*fresh);
    return {};
}

std::shared_ptr<ssl_ctx_st> TlsContext::current() const {
    const std::lock_guard lock(mutex_);
    return context_;
}

} // namespace net
