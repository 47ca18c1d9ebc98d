#include "io/crypto/keyring.h"

#include "io/crypto/openssl.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/format.h>
#include <limits>
#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <optional>

namespace crypto {

namespace json = boost::json;
using base::Byte;
using base::Bytes;
using base::ErrorCategory;

namespace {

using Cipher = Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free>;
using Sealed = std::vector<Byte>;

constexpr std::size_t nonce_size = 12, tag_size = 16;
constexpr std::array states{"enabled", "disabled", "pending_deletion"};

std::string hexadecimal_text(Bytes bytes) {
    std::string text;
    for (const Byte byte : bytes) text += fmt::format("{:02x}", byte);
    return text;
}

/// Decodes hexadecimal text. Returns nullopt if it is invalid or has an odd length.
std::optional<Sealed> parse_hex_bytes(std::string_view text) {
    Sealed bytes(text.size() / 2);
    std::size_t filled = 0;
    const std::string copy(text);
    if (text.size() % 2 != 0 || text.find('\0') != std::string_view::npos ||
        OPENSSL_hexstr2buf_ex(bytes.data(), bytes.size(), &filled, copy.c_str(), '\0') != 1 ||
        filled != bytes.size())
        return std::nullopt;
    return bytes;
}

/// Returns a fingerprint that identifies a master key without revealing it.
std::string master_fingerprint(const SecretKey& master) {
    constexpr std::string_view label = "riparium master key";
    std::array<Byte, EVP_MAX_MD_SIZE> digest{};
    unsigned int size = 0;
    HMAC(EVP_sha256(), master.bytes().data(), SecretKey::size, base::as_bytes(label).data(), label.size(),
         digest.data(), &size);
    return hexadecimal_text(Bytes(digest).first(8));
}

std::string associated_data(std::uint32_t id, bool enforced) {
    return fmt::format("riparium data key {}{}", id, enforced ? " enforced" : "");
}

base::Error corrupt_keyring() {
    return {ErrorCategory::corruption,
            "The keyring is corrupt. Restore it from a backup: no data can be read without it"};
}

base::Error no_such_key(std::uint32_t id) {
    return {ErrorCategory::not_found, fmt::format("Key {} does not exist or was deleted", id)};
}

} // namespace

// ---- keys

SecretKey SecretKey::random() {
    SecretKey key;
    // Continuing without randomness would be insecure.
    if (RAND_priv_bytes(key.bytes_.data(), size) != 1) std::abort();
    return key;
}

SecretKey::~SecretKey() {
    OPENSSL_cleanse(bytes_.data(), size);
}

std::string SecretKey::text() const {
    return hexadecimal_text(bytes_) + '\n';
}

base::Result<SecretKey> SecretKey::parse(std::string_view text) {
    while (!text.empty() && (text.back() == '\n' || text.back() == '\r' || text.back() == ' '))
        text.remove_suffix(1);

    auto bytes = parse_hex_bytes(text);
    if (!bytes || bytes->size() != size) {
        return base::Error(ErrorCategory::invalid_argument,
                           "Invalid master key: expected 64 hexadecimal digits");
    }

    SecretKey key;
    std::ranges::copy(*bytes, key.bytes_.begin());
    OPENSSL_cleanse(bytes->data(), bytes->size());
    return key;
}

std::vector<Byte> seal(const SecretKey& key, Bytes plain, std::string_view context) {
    Sealed sealed(nonce_size + plain.size() + tag_size);
    Byte* const body = sealed.data() + nonce_size;
    int size = 0;

    const Cipher cipher(EVP_CIPHER_CTX_new());
    const bool done =
        cipher && RAND_bytes(sealed.data(), nonce_size) == 1 &&
        EVP_EncryptInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, key.bytes().data(), sealed.data()) ==
            1 &&
        EVP_EncryptUpdate(cipher.get(), nullptr, &size, base::as_bytes(context).data(),
                          static_cast<int>(context.size())) == 1 &&
        (plain.empty() ||
         EVP_EncryptUpdate(cipher.get(), body, &size, plain.data(), static_cast<int>(plain.size())) == 1) &&
        EVP_EncryptFinal_ex(cipher.get(), body + plain.size(), &size) == 1 &&
        EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_GET_TAG, tag_size, body + plain.size()) == 1;
    if (!done) std::abort(); // Never write unencrypted data.
    return sealed;
}

base::Result<std::vector<Byte>> unseal(const SecretKey& key, Bytes sealed, std::string_view context) {
    const base::Error refused(ErrorCategory::corruption, "Decryption failed: wrong key or modified data");
    if (sealed.size() < nonce_size + tag_size) return refused;

    const Bytes body = sealed.subspan(nonce_size, sealed.size() - nonce_size - tag_size);
    Sealed plain(body.size());
    Sealed tag(sealed.end() - tag_size, sealed.end());
    int size = 0;

    const Cipher cipher(EVP_CIPHER_CTX_new());
    const bool done = cipher &&
                      EVP_DecryptInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, key.bytes().data(),
                                         sealed.data()) == 1 &&
                      EVP_DecryptUpdate(cipher.get(), nullptr, &size, base::as_bytes(context).data(),
                                        static_cast<int>(context.size())) == 1 &&
                      (body.empty() || EVP_DecryptUpdate(cipher.get(), plain.data(), &size, body.data(),
                                                         static_cast<int>(body.size())) == 1) &&
                      EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_SET_TAG, tag_size, tag.data()) == 1 &&
                      EVP_DecryptFinal_ex(cipher.get(), tag.data(), &size) == 1;
    if (!done) return refused;
    return plain;
}

// ---- the keyring

Keyring::Keyring(const SecretKey& master, base::TimestampMs now) : master_(master) {
    rotate(now);
}

std::string Keyring::text() const {
    json::array keys;
    for (const auto& [id, entry] : keys_) {
        const Sealed sealed = seal(master_, entry.key->bytes(), associated_data(id, enforced_));

        json::object one{{"id", id},
                         {"created_ms", entry.metadata.created_ms},
                         {"state", states[static_cast<std::size_t>(entry.metadata.state)]},
                         {"key", hexadecimal_text(sealed)}};
        if (entry.metadata.state == KeyState::pending_deletion)
            one["delete_at_ms"] = entry.metadata.delete_at_ms;
        keys.push_back(std::move(one));
    }

    return json::serialize(json::object{{"version", keyring_version},
                                        {"master", master_fingerprint(master_)},
                                        {"current", current_},
                                        {"enforced", enforced_},
                                        {"keys", std::move(keys)}}) +
           '\n';
}

namespace {

/// Parses one key's metadata and its encrypted bytes.
std::optional<std::pair<KeyMetadata, Sealed>> read_entry(const json::value& value) {
    if (!value.is_object()) return std::nullopt;

    const json::object& one = value.as_object();
    const json::value *id = one.if_contains("id"), *created = one.if_contains("created_ms"),
                      *state = one.if_contains("state"), *key = one.if_contains("key"),
                      *due = one.if_contains("delete_at_ms");
    if (!id || !created || !state || !key || !id->is_int64() || !created->is_int64() || !state->is_string() ||
        !key->is_string() || id->as_int64() <= 0 ||
        id->as_int64() > std::numeric_limits<std::uint32_t>::max())
        return std::nullopt;

    const auto at = std::ranges::find(states, std::string_view(state->as_string()),
                                      [](const char* word) { return std::string_view(word); });
    auto sealed = parse_hex_bytes(key->as_string());
    if (at == states.end() || !sealed) return std::nullopt;

    KeyMetadata metadata;
    metadata.id = static_cast<std::uint32_t>(id->as_int64());
    metadata.created_ms = created->as_int64();
    metadata.state = static_cast<KeyState>(at - states.begin());
    if (metadata.state == KeyState::pending_deletion) {
        if (!due || !due->is_int64()) return std::nullopt;
        metadata.delete_at_ms = due->as_int64();
    }

    return std::pair(metadata, std::move(*sealed));
}

} // namespace

base::Result<Keyring> Keyring::parse(std::string_view text, const SecretKey& master) {
    boost::system::error_code error;
    const json::value whole = json::parse(json::string_view(text), error);
    if (error || !whole.is_object()) return corrupt_keyring();

    const json::object& object = whole.as_object();
    if (const json::value* version = object.if_contains("version"); version && *version != keyring_version) {
        return base::Error(
            ErrorCategory::not_supported,
            "The keyring was written by a newer Riparium. Nothing was changed. Update Riparium");
    }

    const json::value *name = object.if_contains("master"), *keys = object.if_contains("keys"),
                      *current = object.if_contains("current");
    if (!name || !keys || !current || !name->is_string() || !keys->is_array() || !current->is_int64())
        return corrupt_keyring();
    if (std::string_view(name->as_string()) != master_fingerprint(master)) {
        return base::Error(
            ErrorCategory::invalid_argument,
            fmt::format("This master key ({}) does not match the keyring's ({}). Nothing was changed",
                        master_fingerprint(master), std::string_view(name->as_string())));
    }

    Keyring ring(master);
    const json::value* enforced = object.if_contains("enforced");
    ring.enforced_ = enforced && *enforced == true;

    for (const json::value& each : keys->as_array()) {
        auto entry = read_entry(each);
        if (!entry) return corrupt_keyring();

        auto bytes = unseal(master, entry->second, associated_data(entry->first.id, ring.enforced_));
        if (!bytes || bytes->size() != SecretKey::size) return corrupt_keyring();

        auto key = std::make_shared<SecretKey>();
        std::ranges::copy(*bytes, key->bytes().begin());
        OPENSSL_cleanse(bytes->data(), bytes->size());
        ring.keys_[entry->first.id] = {entry->first, std::move(key)};
    }

    const auto at = ring.keys_.find(static_cast<std::uint32_t>(current->as_int64()));
    if (at == ring.keys_.end() || at->second.metadata.state != KeyState::enabled) return corrupt_keyring();
    ring.current_ = at->first;
    return ring;
}

std::vector<KeyMetadata> Keyring::keys() const {
    std::vector<KeyMetadata> all;
    for (const auto& [id, entry] : keys_) {
        all.push_back(entry.metadata);
        all.back().current = id == current_;
    }
    return all;
}

base::Result<std::shared_ptr<const SecretKey>> Keyring::key(std::uint32_t id) const {
    const auto at = keys_.find(id);
    if (at == keys_.end()) return no_such_key(id);
    if (at->second.metadata.state == KeyState::enabled) return at->second.key;
    return base::Error(
        ErrorCategory::io,
        fmt::format("Key {} is {}: enable it to read the data that it encrypted", id,
                    at->second.metadata.state == KeyState::disabled ? "disabled" : "pending deletion"));
}

std::uint32_t Keyring::rotate(base::TimestampMs now) {
    // Ids are never reused, because the newest key is the current one and cannot be deleted.
    const std::uint32_t id = keys_.empty() ? 1 : keys_.rbegin()->first + 1;

    Entry entry;
    entry.metadata.id = id;
    entry.metadata.created_ms = now;
    entry.key = std::make_shared<const SecretKey>(SecretKey::random());

    keys_[id] = std::move(entry);
    current_ = id;
    return id;
}

base::Result<Keyring::Entry*> Keyring::find_non_current(std::uint32_t id) {
    const auto at = keys_.find(id);
    if (at == keys_.end()) return no_such_key(id);
    if (id != current_) return &at->second;
    return base::Error(ErrorCategory::invalid_argument,
                       fmt::format("Key {} is the current key: rotate first", id));
}

base::Result<> Keyring::disable(std::uint32_t id) {
    const auto entry = find_non_current(id);
    if (!entry) return entry.error();
    (*entry)->metadata.state = KeyState::disabled;
    return {};
}

base::Result<> Keyring::enable(std::uint32_t id) {
    const auto at = keys_.find(id);
    if (at == keys_.end()) return no_such_key(id);
    at->second.metadata.state = KeyState::enabled;
    at->second.metadata.delete_at_ms = 0;
    return {};
}

base::Result<> Keyring::schedule_deletion(std::uint32_t id, base::TimestampMs now, int days) {
    constexpr int min_days = 7, max_days = 30;
    constexpr base::TimestampMs day = 86'400'000;

    if (days < min_days || days > max_days) {
        return base::Error(
            ErrorCategory::invalid_argument,
            fmt::format("The waiting period must be {} to {} days, not {}", min_days, max_days, days));
    }

    const auto entry = find_non_current(id);
    if (!entry) return entry.error();

    (*entry)->metadata.state = KeyState::pending_deletion;
    (*entry)->metadata.delete_at_ms = now + days * day;
    return {};
}

std::size_t Keyring::delete_due(base::TimestampMs now) {
    return std::erase_if(keys_, [now](const auto& each) {
        const KeyMetadata& metadata = each.second.metadata;
        return metadata.state == KeyState::pending_deletion && metadata.delete_at_ms <= now;
    });
}

} // namespace crypto
