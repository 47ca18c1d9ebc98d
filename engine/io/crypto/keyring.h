#pragma once
// Envelope encryption for data at rest. Numbered data keys encrypt the data and can be rotated. The keyring
// stores them encrypted with a master key that is kept elsewhere, so changing the master key rewrites no
// data. Use a Keyring from one thread at a time; data keys may be shared. Source: NIST SP 800-38D (AES-GCM);
// key states follow AWS KMS.

#include "base/bytes.h"
#include "base/clock.h"
#include "base/result.h"

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace crypto {

/// The format version of Keyring::text().
inline constexpr std::int64_t keyring_version = 1;

/// 256 secret bits that are wiped from memory when they are no longer needed.
class SecretKey {
public:
    static constexpr std::size_t size = 32;
    SecretKey() = default;
    static SecretKey random();
    ~SecretKey();
    SecretKey(const SecretKey&) = default;
    SecretKey& operator=(const SecretKey&) = default;

    /// Returns 64 hexadecimal digits and a newline. Store it only in an owner-readable file.
    std::string text() const;
    /// Parses the format of text(). The error never includes the input.
    static base::Result<SecretKey> parse(std::string_view text);

    std::span<base::Byte, size> bytes() { return bytes_; }
    std::span<const base::Byte, size> bytes() const { return bytes_; }

private:
    std::array<base::Byte, size> bytes_{};
};

/// Encrypts `plain` with AES-256-GCM and returns nonce, ciphertext and tag. `context` is associated data: it
/// is not stored, but must match on decryption.
std::vector<base::Byte> seal(const SecretKey& key, base::Bytes plain, std::string_view context);
/// Fails with `corruption` if the key or context is wrong or the data was modified.
base::Result<std::vector<base::Byte>> unseal(const SecretKey& key, base::Bytes sealed,
                                             std::string_view context);

enum class KeyState {
    enabled,
    disabled,         ///< Data encrypted with it is unreadable until it is enabled again.
    pending_deletion, ///< Disabled, and deleted for good at `delete_at_ms`.
};

struct KeyMetadata {
    std::uint32_t id = 0;
    base::TimestampMs created_ms = 0;
    KeyState state = KeyState::enabled;
    base::TimestampMs delete_at_ms = 0; ///< Set while deletion is pending.
    bool current = false;               ///< This key encrypts new data.
};

class Keyring {
public:
    /// Creates a keyring with one data key.
    Keyring(const SecretKey& master, base::TimestampMs now);
    /// Parses the output of text(). The error distinguishes a wrong master key from corruption.
    static base::Result<Keyring> parse(std::string_view text, const SecretKey& master);
    /// Serialises the keyring as JSON, with the data keys encrypted.
    std::string text() const;

    /// Returns the keys sorted by id.
    std::vector<KeyMetadata> keys() const;
    std::uint32_t current() const { return current_; }
    /// Fails if the key is disabled, pending deletion or unknown.
    base::Result<std::shared_ptr<const SecretKey>> key(std::uint32_t id) const;

    /// Creates a new current key and returns its id. Older keys remain usable for reading.
    std::uint32_t rotate(base::TimestampMs now);
    /// Fails for the current key or an unknown key.
    base::Result<> disable(std::uint32_t id);
    /// Also cancels a scheduled deletion.
    base::Result<> enable(std::uint32_t id);
    /// `days` must be 7 to 30, as in AWS KMS. Fails for the current key or an unknown key.
    base::Result<> schedule_deletion(std::uint32_t id, base::TimestampMs now, int days);
    /// Deletes the keys whose waiting period has ended and returns their number.
    std::size_t delete_due(base::TimestampMs now);
    /// Whether every file is encrypted and records its name, so that any other file must be refused. False
    /// while a folder is being converted. The master key authenticates this flag: an edited text does not
    /// parse.
    bool enforced() const { return enforced_; }
    void set_enforced(bool enforced) { enforced_ = enforced; }
    /// Makes text() encrypt the data keys with this master key.
    void change_master(const SecretKey& master) { master_ = master; }

private:
    struct Entry {
        KeyMetadata metadata;
        std::shared_ptr<const SecretKey> key;
    };
    explicit Keyring(const SecretKey& master) : master_(master) {}
    /// Looks up a key, and fails if it is the current one.
    base::Result<Entry*> find_non_current(std::uint32_t id);

    SecretKey master_;
    std::map<std::uint32_t, Entry> keys_;
    std::uint32_t current_ = 0;
    bool enforced_ = false;
};

} // namespace crypto
