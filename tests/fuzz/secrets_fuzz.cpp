#include "fuzz/secrets_fuzz.h"

#include "base/assert.h"
#include "io/crypto/certificates.h"
#include "io/crypto/distinguished_name.h"
#include "io/crypto/openssl.h"
#include "io/crypto/sealed_blocks.h"
#include "kafka/security/principal_rules.h"

namespace fuzz {
namespace {

using Name = crypto::Owned<X509_NAME, X509_NAME_free>;

void read_certificate(std::string_view text) {
    (void)crypto::describe(text);
    (void)crypto::revoked_serials(text);
    (void)crypto::extract_private_key(text);
    (void)crypto::signed_by(text, text);
}

void read_name(std::string_view text) {
    const Name name(X509_NAME_new()), again(X509_NAME_new());
    if (!crypto::read_distinguished_name(text, *name)) return;
    const std::string written = crypto::distinguished_name(*name);
    if (written.find("=#") != std::string::npos) return; // Hex-encoded values are written but never parsed.
    RIPARIUM_ASSERT(crypto::read_distinguished_name(written, *again).has_value(),
                    "a formatted name does not parse");
    RIPARIUM_ASSERT(crypto::distinguished_name(*again) == written, "a round trip changed a name");
}

void read_rules(std::string_view text) {
    const auto end = text.find('\0');
    const auto rules = security::PrincipalRules::parse(text.substr(0, end));
    if (rules && end != std::string_view::npos) (void)rules->principal(text.substr(end + 1));
}

void decrypt_forged_data(std::string_view text) {
    static const auto key = crypto::SecretKey::random();
    const crypto::SealedBlocks file(key, 1, "0.log");
    std::vector<base::Byte> into(crypto::SealedBlocks::page);
    const auto opened = file.unseal(text.size() % 2, base::as_bytes(text), into);
    RIPARIUM_ASSERT(opened.verdict != crypto::SealedBlocks::Verdict::good, "a forged page was decrypted");
    RIPARIUM_ASSERT(!crypto::unseal(key, base::as_bytes(text), "x"), "forged data was decrypted");
    RIPARIUM_ASSERT(!crypto::Keyring::parse(text, key), "a forged keyring was accepted");
}

} // namespace

void read_secrets_in_anything(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return;
    const std::string_view text = base::as_text({data + 1, size - 1});
    constexpr auto readers = std::to_array({read_certificate, read_name, read_rules, decrypt_forged_data});
    readers[data[0] % readers.size()](text);
}

} // namespace fuzz
