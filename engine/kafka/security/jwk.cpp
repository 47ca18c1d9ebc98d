#include "kafka/security/jwk.h"

#include "base/base64.h"

#include <algorithm>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ecdsa.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>
#include <optional>

namespace security {
namespace {

constexpr int min_rsa_bits = 2048;

template <class T, void (*Free)(T*)>
struct OpensslDeleter {
    void operator()(T* object) const { Free(object); }
};
using Bignum = std::unique_ptr<BIGNUM, OpensslDeleter<BIGNUM, BN_free>>;
using ParamBuilder = std::unique_ptr<OSSL_PARAM_BLD, OpensslDeleter<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free>>;
using Params = std::unique_ptr<OSSL_PARAM, OpensslDeleter<OSSL_PARAM, OSSL_PARAM_free>>;
using KeyContext = std::unique_ptr<EVP_PKEY_CTX, OpensslDeleter<EVP_PKEY_CTX, EVP_PKEY_CTX_free>>;
using DigestContext = std::unique_ptr<EVP_MD_CTX, OpensslDeleter<EVP_MD_CTX, EVP_MD_CTX_free>>;
using Signature = std::unique_ptr<ECDSA_SIG, OpensslDeleter<ECDSA_SIG, ECDSA_SIG_free>>;

struct Curve {
    std::string_view name; ///< The "crv" value in a JWK.
    const char* group;
    std::size_t coordinate_size;
    int bits;
};
constexpr Curve curves[] = {
    {"P-256", "prime256v1", 32, 256}, {"P-384", "secp384r1", 48, 384}, {"P-521", "secp521r1", 66, 521}};

struct Algorithm {
    std::string_view name;
    int key_type;
    const EVP_MD* (*digest)();
    bool pss = false;
    int bits = 0; ///< The curve size, for ECDSA.
};
constexpr Algorithm algorithms[] = {{"RS256", EVP_PKEY_RSA, EVP_sha256},
                                    {"RS384", EVP_PKEY_RSA, EVP_sha384},
                                    {"RS512", EVP_PKEY_RSA, EVP_sha512},
                                    {"PS256", EVP_PKEY_RSA, EVP_sha256, true},
                                    {"PS384", EVP_PKEY_RSA, EVP_sha384, true},
                                    {"PS512", EVP_PKEY_RSA, EVP_sha512, true},
                                    {"ES256", EVP_PKEY_EC, EVP_sha256, false, 256},
                                    {"ES384", EVP_PKEY_EC, EVP_sha384, false, 384},
                                    {"ES512", EVP_PKEY_EC, EVP_sha512, false, 521}};

Bignum to_bignum(base::Bytes bytes) {
    return Bignum(BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr));
}

PublicKey key_of(const char* type, OSSL_PARAM_BLD& builder) {
    const Params params(OSSL_PARAM_BLD_to_param(&builder));
    const KeyContext context(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr));
    EVP_PKEY* key = nullptr;
    if (!params || !context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
        EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, params.get()) != 1)
        return nullptr;
    return PublicKey(key);
}

PublicKey rsa_key(const boost::json::object& key) {
    const auto modulus = base::from_base64(member_text(key, "n"));
    const auto exponent = base::from_base64(member_text(key, "e"));
    if (!modulus || !exponent) return nullptr;

    const Bignum n = to_bignum(*modulus), e = to_bignum(*exponent);
    const ParamBuilder builder(OSSL_PARAM_BLD_new());
    if (OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, n.get()) != 1 ||
        OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, e.get()) != 1)
        return nullptr;

    PublicKey made = key_of("RSA", *builder);
    return made && EVP_PKEY_get_bits(made.get()) >= min_rsa_bits ? std::move(made) : nullptr;
}

PublicKey ec_key(const boost::json::object& key) {
    const auto* curve = std::ranges::find(curves, member_text(key, "crv"), &Curve::name);
    const auto x = base::from_base64(member_text(key, "x")), y = base::from_base64(member_text(key, "y"));
    if (curve == std::end(curves) || !x || !y || x->size() != curve->coordinate_size ||
        y->size() != curve->coordinate_size)
        return nullptr;

    std::vector<base::Byte> point{POINT_CONVERSION_UNCOMPRESSED};
    point.insert(point.end(), x->begin(), x->end());
    point.insert(point.end(), y->begin(), y->end());

    const ParamBuilder builder(OSSL_PARAM_BLD_new());
    if (OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, curve->group, 0) != 1 ||
        OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                         point.size()) != 1)
        return nullptr;
    return key_of("EC", *builder);
}

/// Converts a JWS ECDSA signature (r and s concatenated) to DER for OpenSSL.
std::optional<std::vector<base::Byte>> to_der(base::Bytes signature) {
    if (signature.empty() || signature.size() % 2 != 0) return std::nullopt;

    const std::size_t half = signature.size() / 2;
    Bignum r = to_bignum(signature.first(half)), s = to_bignum(signature.subspan(half));
    const Signature both(ECDSA_SIG_new());
    if (!both || ECDSA_SIG_set0(both.get(), r.get(), s.get()) != 1) return std::nullopt;
    (void)r.release(); // The signature now owns r and s.
    (void)s.release();

    unsigned char* der = nullptr;
    const int size = i2d_ECDSA_SIG(both.get(), &der);
    if (size <= 0) return std::nullopt;

    std::vector<base::Byte> out(der, der + size);
    OPENSSL_free(der);
    return out;
}

} // namespace

std::string_view member_text(const boost::json::object& object, std::string_view member) {
    const auto* found = object.if_contains(member);
    return found && found->is_string() ? std::string_view(found->as_string()) : std::string_view();
}

PublicKey public_key(const boost::json::object& key) {
    const std::string_view type = member_text(key, "kty");
    if (type == "RSA") return rsa_key(key);
    return type == "EC" ? ec_key(key) : nullptr;
}

bool signed_with(EVP_PKEY& key, std::string_view algorithm, base::Bytes message, base::Bytes signature) {
    const auto* how = std::ranges::find(algorithms, algorithm, &Algorithm::name);
    if (how == std::end(algorithms) || EVP_PKEY_get_base_id(&key) != how->key_type) return false;
    if (how->bits != 0 && EVP_PKEY_get_bits(&key) != how->bits) return false;

    std::vector<base::Byte> bytes(signature.begin(), signature.end());
    if (how->key_type == EVP_PKEY_EC) {
        if (std::ssize(signature) != 2 * ((how->bits + 7) / 8)) return false; // RFC 7518, section 3.4
        auto der = to_der(signature);
        if (!der) return false;
        bytes = std::move(*der);
    }

    const DigestContext context(EVP_MD_CTX_new());
    EVP_PKEY_CTX* settings = nullptr; // Owned by the digest context.
    if (EVP_DigestVerifyInit(context.get(), &settings, how->digest(), nullptr, &key) != 1) return false;
    if (how->pss && (EVP_PKEY_CTX_set_rsa_padding(settings, RSA_PKCS1_PSS_PADDING) != 1 ||
                     EVP_PKEY_CTX_set_rsa_pss_saltlen(settings, RSA_PSS_SALTLEN_DIGEST) != 1))
        return false;

    return EVP_DigestVerify(context.get(), bytes.data(), bytes.size(), message.data(), message.size()) == 1;
}

} // namespace security
