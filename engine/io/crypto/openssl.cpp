#include "io/crypto/openssl.h"

#include "io/crypto/parsed_pem.h"

#include <ctime>
#include <limits>
#include <map>

namespace crypto {

namespace {
/// A password callback that stops OpenSSL from prompting on the terminal.
int no_password(char*, int, int, void*) {
    return -1;
}

/// The objects that this thread has parsed, by their PEM text. OpenSSL 3.0 needs about a millisecond per key
/// or certificate, and a starting cluster reads the same few many times. Callers share the objects and must
/// not modify them.
template <class Parsed>
class PemCache {
public:
    const Parsed* find(std::string_view pem) const {
        const auto found = entries_.find(pem);
        return found == entries_.end() ? nullptr : &found->second;
    }
    void insert(std::string_view pem, Parsed parsed) {
        if (pem.size() > max_text_bytes) return;
        if (entries_.size() >= max_entries) entries_.clear();
        entries_.emplace(pem, std::move(parsed));
    }

private:
    static constexpr std::size_t max_entries = 128;
    static constexpr std::size_t max_text_bytes = 16 << 10;
    std::map<std::string, Parsed, std::less<>> entries_;
};

PemCache<Key>& key_cache() {
    thread_local PemCache<Key> cache;
    return cache;
}

Key shared_copy(EVP_PKEY& key) {
    EVP_PKEY_up_ref(&key);
    return Key(&key);
}

std::vector<Certificate> shared_copy(const std::vector<Certificate>& certificates) {
    std::vector<Certificate> copy;
    for (const Certificate& certificate : certificates) {
        X509_up_ref(certificate.get());
        copy.emplace_back(certificate.get());
    }
    return copy;
}
} // namespace

Stream input_stream(std::string_view text) {
    if (text.size() > static_cast<std::size_t>(std::numeric_limits<int>::max())) text = {};
    // OpenSSL rejects a null pointer even if the length is zero.
    return Stream(BIO_new_mem_buf(text.empty() ? "" : text.data(), static_cast<int>(text.size())));
}

std::string stream_text(BIO& stream) {
    char* data = nullptr;
    const long size = BIO_get_mem_data(&stream, &data);
    return size > 0 ? std::string(data, static_cast<std::size_t>(size)) : std::string();
}

Key read_key(std::string_view pem) {
    if (const Key* cached = key_cache().find(pem)) return shared_copy(**cached);
    const Stream stream = input_stream(pem);
    Key key(PEM_read_bio_PrivateKey(stream.get(), nullptr, no_password, nullptr));
    if (key) key_cache().insert(pem, shared_copy(*key));
    return key;
}

std::string write_key(EVP_PKEY& key) {
    const Stream stream(BIO_new(BIO_s_secmem()));
    if (PEM_write_bio_PKCS8PrivateKey(stream.get(), &key, nullptr, nullptr, 0, nullptr, nullptr) != 1)
        return {};
    std::string pem = stream_text(*stream);
    key_cache().insert(pem, shared_copy(key));
    return pem;
}

std::vector<Certificate> read_certificates(std::string_view pem) {
    thread_local PemCache<std::vector<Certificate>> cache;
    if (const auto* cached = cache.find(pem)) return shared_copy(*cached);
    std::vector<Certificate> found;
    const Stream stream = input_stream(pem);
    while (Certificate next{PEM_read_bio_X509(stream.get(), nullptr, no_password, nullptr)})
        found.push_back(std::move(next));
    if (!found.empty()) cache.insert(pem, shared_copy(found));
    return found;
}

std::vector<std::shared_ptr<X509>> parse_certificates(std::string_view pem) {
    std::vector<std::shared_ptr<X509>> parsed;
    for (Certificate& certificate : read_certificates(pem)) parsed.emplace_back(std::move(certificate));
    return parsed;
}

std::shared_ptr<EVP_PKEY> parse_private_key(std::string_view pem) {
    return read_key(pem);
}

std::string write_certificate(X509& certificate) {
    const Stream stream(BIO_new(BIO_s_mem()));
    return PEM_write_bio_X509(stream.get(), &certificate) == 1 ? stream_text(*stream) : std::string();
}

RevocationList read_revocation_list(std::string_view pem) {
    const Stream stream = input_stream(pem);
    return RevocationList(PEM_read_bio_X509_CRL(stream.get(), nullptr, no_password, nullptr));
}

base::TimestampMs time_of(const ASN1_TIME& time) {
    std::tm parts{};
    if (ASN1_TIME_to_tm(&time, &parts) != 1) return base::no_timestamp;
    return static_cast<base::TimestampMs>(::timegm(&parts)) * 1000;
}

std::string hexadecimal(const ASN1_INTEGER& serial) {
    const Number number(ASN1_INTEGER_to_BN(&serial, nullptr));
    if (!number) return {};
    char* text = BN_bn2hex(number.get());
    if (text == nullptr) return {};
    std::string copy(text);
    OPENSSL_free(text);
    return copy;
}

void free_chain(STACK_OF(X509) * chain) {
    sk_X509_free(chain);
}

Chain chain_of(const std::vector<Certificate>& certificates) {
    Chain chain(sk_X509_new_null());
    for (std::size_t i = 1; i < certificates.size(); ++i) sk_X509_push(chain.get(), certificates[i].get());
    return chain;
}

} // namespace crypto
