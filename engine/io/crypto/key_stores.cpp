#include "io/crypto/key_stores.h"

#include "base/utf8.h"
#include "io/crypto/openssl.h"
#include "platform/bundle.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>
#include <openssl/decoder.h>
#include <openssl/err.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/sha.h>

namespace crypto {
namespace {

constexpr std::string_view pem_begin = "-----BEGIN ", pem_end = "-----END ", pem_dashes = "-----";

base::Error unreadable_store(std::string why,
                             base::ErrorCategory category = base::ErrorCategory::invalid_argument) {
    ERR_clear_error();
    return {category, std::move(why)};
}

base::Error store_password_error(const std::string& password) {
    return unreadable_store(password.empty() ? "it needs a password" : "the password is wrong",
                            base::ErrorCategory::unauthenticated);
}

template <class T, auto release, auto decode>
Owned<T, release> from_der(std::string_view der) {
    const auto* bytes = reinterpret_cast<const unsigned char*>(der.data());
    Owned<T, release> object(decode(nullptr, &bytes, static_cast<long>(der.size())));
    ERR_clear_error();
    return object;
}

/// Returns an empty string if `der` is not a certificate.
std::string pem_of_der_certificate(std::string_view der) {
    const auto certificate = from_der<X509, X509_free, d2i_X509>(der);
    return certificate ? write_certificate(*certificate) : std::string();
}

/// Java 8 encrypts PKCS #12 certificates with RC2, which OpenSSL 3 has only in its legacy provider. This
/// enables that provider for the current thread and scope, so that TLS is not affected.
class LegacyAlgorithms {
public:
    LegacyAlgorithms() : previous_(OSSL_LIB_CTX_set0_default(library())) {}
    ~LegacyAlgorithms() { OSSL_LIB_CTX_set0_default(previous_); }
    LegacyAlgorithms(const LegacyAlgorithms&) = delete;
    LegacyAlgorithms& operator=(const LegacyAlgorithms&) = delete;

private:
    static OSSL_LIB_CTX* library() {
        static OSSL_LIB_CTX* const shared = [] {
            OSSL_LIB_CTX* const created = OSSL_LIB_CTX_new();
            if (const auto modules = platform::bundled_path("lib/ossl-modules"))
                OSSL_PROVIDER_set_default_search_path(created, modules->c_str());

            OSSL_PROVIDER_load(created, "default");
            OSSL_PROVIDER_load(created, "legacy");
            return created;
        }();

        return shared;
    }
    OSSL_LIB_CTX* previous_;
};

/// Unlike write_key(), this does not put the key into the thread's cache.
std::string unencrypted_pem(EVP_PKEY& key) {
    const Stream stream(BIO_new(BIO_s_secmem()));
    if (PEM_write_bio_PKCS8PrivateKey(stream.get(), &key, nullptr, nullptr, 0, nullptr, nullptr) != 1)
        return {};
    return stream_text(*stream);
}

/// Adds up the key derivation work that a store asks for, because OpenSSL cannot be interrupted during it.
/// Source: RFC 7292, RFC 8018 and RFC 7914.
class IterationBudget {
public:
    bool exceeded() const { return total_ > max_iterations; }
    static base::Error error() {
        return unreadable_store(fmt::format(
            "its encryption needs more than {} iterations, which would take too long", max_iterations));
    }

    void add_key(const X509_SIG* key) {
        const X509_ALGOR* algorithm = nullptr;
        if (key) X509_SIG_get0(key, &algorithm, nullptr);
        add_algorithm(algorithm);
    }

    void add_store(const PKCS12& store, const std::string& password) {
        const ASN1_INTEGER* mac_iterations = nullptr;
        PKCS12_get0_mac(nullptr, nullptr, nullptr, &mac_iterations, &store);
        total_ += count(mac_iterations);
        STACK_OF(PKCS7)* const safes = PKCS12_unpack_authsafes(&store);
        for (int i = 0; i < sk_PKCS7_num(safes) && !exceeded(); ++i)
            add_safe(sk_PKCS7_value(safes, i), password);
        sk_PKCS7_pop_free(safes, PKCS7_free);
    }

private:
    static constexpr std::int64_t max_iterations = 3'000'000;

    /// Returns a double, so that sums and products cannot overflow.
    static double count(const ASN1_INTEGER* number) {
        const long value = number ? ASN1_INTEGER_get(number) : 1; // -1 if it is too large.
        return static_cast<double>(value < 0 ? max_iterations + 1 : value);
    }

    template <class T, auto release>
    static Owned<T, release> parameters(const X509_ALGOR& algorithm, const ASN1_ITEM* type) {
        return Owned<T, release>(static_cast<T*>(ASN1_TYPE_unpack_sequence(type, algorithm.parameter)));
    }

    void add_algorithm(const X509_ALGOR* algorithm) {
        if (!algorithm) return;

        if (OBJ_obj2nid(algorithm->algorithm) != NID_pbes2) {
            if (const auto pbe = parameters<PBEPARAM, PBEPARAM_free>(*algorithm, ASN1_ITEM_rptr(PBEPARAM)))
                total_ += count(pbe->iter);
            return;
        }

        const auto pbes2 = parameters<PBE2PARAM, PBE2PARAM_free>(*algorithm, ASN1_ITEM_rptr(PBE2PARAM));
        if (!pbes2) return;

        const X509_ALGOR& function = *pbes2->keyfunc;
        if (OBJ_obj2nid(function.algorithm) == NID_id_scrypt) {
            if (const auto scrypt =
                    parameters<SCRYPT_PARAMS, SCRYPT_PARAMS_free>(function, ASN1_ITEM_rptr(SCRYPT_PARAMS))) {
                total_ += count(scrypt->costParameter) * count(scrypt->blockSize) *
                          count(scrypt->parallelizationParameter);
            }
        } else if (const auto pbkdf2 =
                       parameters<PBKDF2PARAM, PBKDF2PARAM_free>(function, ASN1_ITEM_rptr(PBKDF2PARAM))) {
            total_ += count(pbkdf2->iter);
        }
    }

    void add_bags(const STACK_OF(PKCS12_SAFEBAG) * bags) {
        for (int i = 0; i < sk_PKCS12_SAFEBAG_num(bags); ++i) {
            const PKCS12_SAFEBAG* const bag = sk_PKCS12_SAFEBAG_value(bags, i);
            add_key(PKCS12_SAFEBAG_get0_pkcs8(bag));
            add_bags(PKCS12_SAFEBAG_get0_safes(bag));
        }
    }

    /// An encrypted safe can hold encrypted keys, so it must be opened.
    void add_safe(PKCS7* safe, const std::string& password) {
        if (!safe->d.ptr) return;

        STACK_OF(PKCS12_SAFEBAG)* bags = nullptr;
        if (PKCS7_type_is_encrypted(safe)) {
            add_algorithm(safe->d.encrypted->enc_data->algorithm);
            if (exceeded() || !safe->d.encrypted->enc_data->enc_data) return;

            bags = PKCS12_unpack_p7encdata(safe, password.c_str(), -1);
            if (!bags && password.empty()) bags = PKCS12_unpack_p7encdata(safe, nullptr, 0);
        } else {
            bags = PKCS12_unpack_p7data(safe);
        }

        add_bags(bags);
        sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
    }

    double total_ = 0;
};

base::Result<Identity> read_pkcs12(std::string_view bytes, const std::string& password) {
    const auto store = from_der<PKCS12, PKCS12_free, d2i_PKCS12>(bytes);

    EVP_PKEY* raw_key = nullptr;
    X509* raw_leaf = nullptr;
    STACK_OF(X509)* others = nullptr;
    const auto parse = [&](const char* with) {
        return PKCS12_parse(store.get(), with, &raw_key, &raw_leaf, &others) == 1;
    };

    // The cacerts file of Java 18 and later has no password, but its users still configure one.
    const bool has_password = PKCS12_mac_present(store.get()) == 1;
    IterationBudget budget;
    budget.add_store(*store, has_password ? password : "");
    if (budget.exceeded()) return IterationBudget::error();

    if (!parse(has_password ? password.c_str() : "")) {
        if (has_password && PKCS12_verify_mac(store.get(), password.c_str(), -1) != 1)
            return store_password_error(password);
        return unreadable_store("its content is damaged, or is encrypted with another password or an "
                                "unsupported algorithm",
                                base::ErrorCategory::unauthenticated);
    }

    const Key key(raw_key);
    const Certificate leaf(raw_leaf);

    Identity content;
    if (key) content.key = unencrypted_pem(*key);
    if (leaf) content.certificates = write_certificate(*leaf);
    while (const Certificate next{sk_X509_shift(others)}) content.certificates += write_certificate(*next);

    sk_X509_free(others);
    ERR_clear_error();
    return content;
}

/// Reads the big-endian fields of a JKS file. After the end, it returns zeros and empty strings.
class JksReader {
public:
    explicit JksReader(std::string_view bytes) : rest_(bytes) {}
    bool failed() const { return failed_; }
    std::string_view bytes(std::size_t size) {
        failed_ = failed_ || size > rest_.size();
        if (failed_) return {};
        const std::string_view taken = rest_.substr(0, size);
        rest_.remove_prefix(size);
        return taken;
    }
    std::size_t number(std::size_t size) {
        std::size_t value = 0;
        for (const char byte : bytes(size)) value = value << 8U | static_cast<unsigned char>(byte);
        return value;
    }
    std::string_view sized(std::size_t length_size) { return bytes(number(length_size)); }

private:
    std::string_view rest_;
    bool failed_ = false;
};

/// The parts of a JKS file. Certificates are not encrypted, and are given as PEM.
struct JksContent {
    std::string trusted;
    std::string_view protected_key; ///< The first key, as an EncryptedPrivateKeyInfo.
    std::string chain;              ///< That key's certificates.
};

base::Result<JksContent> parse_jks(std::string_view bytes) {
    constexpr std::size_t key_entry = 1, certificate_entry = 2;

    JksReader reader(bytes);
    reader.bytes(4); // The magic number.
    const std::size_t version = reader.number(4);

    JksContent content;
    for (std::size_t entries = reader.number(4); entries > 0 && !reader.failed(); --entries) {
        const std::size_t tag = reader.number(4);
        if (reader.failed()) break;
        if (tag != key_entry && tag != certificate_entry)
            return unreadable_store("it has an entry that is neither a certificate nor a private key");

        reader.sized(2); // The alias.
        reader.bytes(8); // The creation time.

        const std::string_view key = tag == key_entry ? reader.sized(4) : std::string_view();
        const bool is_first_key = !key.empty() && content.protected_key.empty();
        if (is_first_key) content.protected_key = key;

        const std::size_t count = tag == key_entry ? reader.number(4) : 1;
        for (std::size_t i = 0; i < count && !reader.failed(); ++i) {
            if (version >= 2) reader.sized(2); // "X.509"
            const std::string_view der = reader.sized(4);
            const std::string pem = der.empty() ? std::string() : pem_of_der_certificate(der);
            if (i == 0) content.trusted += pem; // Of a key's chain, Java trusts only the first certificate.
            if (is_first_key) content.chain += pem;
        }
    }

    if (reader.failed()) return unreadable_store("it is truncated");
    return content;
}

/// The SHA-1 hash of the password in UTF-16BE, followed by `data`.
std::string jks_digest(std::string_view password, std::string_view data) {
    std::string message;

    const auto append = [&message](char32_t unit) {
        message += {static_cast<char>(unit >> 8U), static_cast<char>(unit & 0xffU)};
    };

    while (!password.empty()) {
        const char32_t c = base::take_utf8(password);
        if (c > 0xffff) append(0xd800U + ((c - 0x10000U) >> 10U));
        append(c > 0xffff ? 0xdc00U + (c & 0x3ffU) : c);
    }
    message += data;

    std::string digest(SHA_DIGEST_LENGTH, '\0');
    EVP_Digest(message.data(), message.size(), reinterpret_cast<unsigned char*>(digest.data()), nullptr,
               EVP_sha1(), nullptr);
    return digest;
}

/// The protected bytes are a salt, the PKCS #8 key XORed with a chain of digests that starts from the salt,
/// and the digest of the plain key. OpenSSL does not have this cipher.
base::Result<std::string> recover_jks_key(std::string_view der, const std::string& password) {
    constexpr std::size_t block = SHA_DIGEST_LENGTH;

    const auto info = from_der<X509_SIG, X509_SIG_free, d2i_X509_SIG>(der);
    const ASN1_OCTET_STRING* octets = nullptr;
    if (info) X509_SIG_get0(info.get(), nullptr, &octets);
    const auto size = static_cast<std::size_t>(octets ? ASN1_STRING_length(octets) : 0);
    if (size <= 2 * block) return unreadable_store("its private key is damaged");

    const std::string_view data(reinterpret_cast<const char*>(ASN1_STRING_get0_data(octets)), size);
    std::string stream(data.substr(0, block)), plain(data.substr(block, size - 2 * block));
    for (std::size_t i = 0; i < plain.size(); ++i) {
        if (i % block == 0) stream = jks_digest(password, stream);
        plain[i] = static_cast<char>(plain[i] ^ stream[i % block]);
    }
    if (jks_digest(password, plain) != data.substr(size - block)) return store_password_error(password);

    const auto key = from_der<EVP_PKEY, EVP_PKEY_free, d2i_AutoPrivateKey>(plain);
    OPENSSL_cleanse(plain.data(), plain.size());
    if (!key) return unreadable_store("its private key is damaged");
    return unencrypted_pem(*key);
}

/// Returns a PEM block with the line breaks that OpenSSL requires.
std::string rewrapped_pem(std::string_view label, std::string_view body) {
    constexpr std::size_t line_length = 64;

    std::string lines;
    if (body.find("Proc-Type:") != std::string_view::npos) {
        lines = body; // The headers of a traditional encrypted key depend on their line breaks.
    } else {
        lines = "\n";
        std::size_t count = 0;
        for (std::size_t i = 0; i < body.size(); ++i) {
            if (body[i] == '\\') {
                ++i; // A line break that was typed as \n.
            } else if (static_cast<unsigned char>(body[i]) > ' ') {
                lines += body[i];
                if (++count % line_length == 0) lines += '\n';
            }
        }
        if (!lines.ends_with('\n')) lines += '\n';
    }

    return fmt::format("{0}{1}{2}{3}{4}{1}{2}\n", pem_begin, label, pem_dashes, lines, pem_end);
}

int supply_password(char* buffer, int size, int, void* data) {
    const std::string& password = *static_cast<const std::string*>(data);
    if (password.empty() || password.size() > static_cast<std::size_t>(size)) return -1;
    std::memcpy(buffer, password.data(), password.size());
    return static_cast<int>(password.size());
}

/// PEM_read_bio_PrivateKey() is not used, because it leaks its callback under LegacyAlgorithms.
Key decode_pem_key(const std::string& block, const std::string& password) {
    EVP_PKEY* key = nullptr;
    const Owned<OSSL_DECODER_CTX, OSSL_DECODER_CTX_free> decoder(
        OSSL_DECODER_CTX_new_for_pkey(&key, "PEM", nullptr, nullptr, EVP_PKEY_KEYPAIR, nullptr, nullptr));
    if (!decoder) return {};

    OSSL_DECODER_CTX_set_passphrase(decoder.get(), reinterpret_cast<const unsigned char*>(password.data()),
                                    password.size());
    OSSL_DECODER_from_bio(decoder.get(), input_stream(block).get());
    ERR_clear_error();
    return Key(key);
}

base::Result<Identity> read_pem_store(std::string_view text, const std::string& password) {
    Identity content;
    for (std::size_t at = 0; (at = text.find(pem_begin, at)) != std::string_view::npos;) {
        const std::size_t label_at = at + pem_begin.size();
        const std::size_t label_end = text.find(pem_dashes, label_at);
        if (label_end == std::string_view::npos) return unreadable_store("a PEM block is incomplete");

        const std::size_t body_at = label_end + pem_dashes.size();
        at = text.find(pem_end, body_at);
        if (at == std::string_view::npos) return unreadable_store("a PEM block has no END line");

        const std::string_view label = text.substr(label_at, label_end - label_at);
        const std::string block = rewrapped_pem(label, text.substr(body_at, at - body_at));
        if (label.ends_with("CERTIFICATE")) content.certificates += block;

        if (!label.ends_with("PRIVATE KEY") || !content.key.empty()) continue;
        const Owned<X509_SIG, X509_SIG_free> encrypted(PEM_read_bio_PKCS8(
            input_stream(block).get(), nullptr, supply_password, const_cast<std::string*>(&password)));
        ERR_clear_error();

        IterationBudget budget;
        budget.add_key(encrypted.get());
        if (budget.exceeded()) return IterationBudget::error();

        if (const Key key = decode_pem_key(block, password))
            content.key = unencrypted_pem(*key);
        else if (block.find("ENCRYPTED") != std::string::npos)
            return store_password_error(password);
        else
            return unreadable_store("its private key is damaged");
    }

    return content;
}

} // namespace

StoreFormat store_format(std::string_view store) {
    if (store.starts_with("\xFE\xED\xFE\xED")) return StoreFormat::jks;
    if (store.starts_with("\xCE\xCE\xCE\xCE")) return StoreFormat::jceks;
    if (store.find(pem_begin) != std::string_view::npos) return StoreFormat::pem;
    if (store.empty()) return StoreFormat::unknown;
    if (from_der<PKCS12, PKCS12_free, d2i_PKCS12>(store)) return StoreFormat::pkcs12;
    return from_der<X509, X509_free, d2i_X509>(store) ? StoreFormat::der_certificate : StoreFormat::unknown;
}

base::Result<Identity> read_store(std::string_view store, const std::string& password) {
    const StoreFormat format = store_format(store);
    if (format == StoreFormat::unknown) return unreadable_store("it is not in PEM, PKCS #12 or JKS format");
    if (format == StoreFormat::der_certificate) return Identity{pem_of_der_certificate(store), {}};

    if (format == StoreFormat::jks || format == StoreFormat::jceks) {
        const auto content = parse_jks(store);
        if (!content) return content.error();
        return Identity{content->trusted, {}};
    }

    const auto read = format == StoreFormat::pem ? read_pem_store : read_pkcs12;
    if (auto content = read(store, password)) return content;

    const LegacyAlgorithms legacy;
    return read(store, password);
}

base::Result<Identity> read_jks_key(std::string_view store, const std::string& key_password) {
    const auto content = parse_jks(store);
    if (!content) return content.error();
    if (content->protected_key.empty()) return Identity();
    const auto key = recover_jks_key(content->protected_key, key_password);
    if (!key) return key.error();
    return Identity{content->chain, *key};
}

} // namespace crypto
