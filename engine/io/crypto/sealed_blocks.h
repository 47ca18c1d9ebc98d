#pragma once
// The format of an encrypted file with random access: 4096-byte pages, each encrypted with AES-256-GCM under
// a per-file key. Pages are written whole, so a killed process (or a disk with 4 KB sectors) leaves either
// the old or the new page. The plaintext size follows from the file size. No I/O; any thread. Source: NIST SP
// 800-38D, RFC 5869.
//
//   first page    magic 7, version 1, key 4, zero 4, salt 16, hash of the file's name 16, then as the others
//   every page    nonce 12, tag 16, length 4, encrypted bytes
//
// The file's key is derived from the whole file header, so modifying the header makes every page unreadable.

#include "io/crypto/keyring.h"

#include <optional>

struct evp_cipher_ctx_st; // OpenSSL's EVP_CIPHER_CTX

namespace crypto {

class SealedBlocks {
public:
    static constexpr std::size_t page = 4096, head = 48, block_head = 32;

    /// Convert between the size on disk and the plaintext size.
    static std::uint64_t plaintext_size(std::uint64_t stored);
    static std::uint64_t stored_size(std::uint64_t size);
    /// Convert between plaintext offsets and page numbers.
    static std::uint64_t page_of(std::uint64_t at);
    static std::uint64_t page_start(std::uint64_t page_number);
    /// Returns a page's plaintext capacity.
    static std::size_t page_capacity(std::uint64_t page_number) {
        return page - block_head - (page_number == 0 ? head : 0);
    }

    /// Returns the data key id from the file's first bytes, or nothing if the file is not encrypted.
    static std::optional<std::uint32_t> key_id(base::Bytes first);
    /// Whether the file was written under this name.
    static bool has_name(base::Bytes first, std::string_view name);
    /// Whether the file header never fully reached the disk: it is truncated, or all zeros after a power
    /// loss.
    static bool is_unwritten(base::Bytes first);
    /// Creates the header and key of a new file.
    SealedBlocks(const SecretKey& key, std::uint32_t id, std::string_view name);
    /// Opens an existing file from its first bytes. REQUIRES: key_id(first) has a value.
    SealedBlocks(const SecretKey& key, base::Bytes first);

    /// Encrypts the concatenated `parts` into pages, starting at the beginning of `page_number`.
    base::Buffer seal(std::uint64_t page_number, std::span<const base::Bytes> parts) const;

    enum class Verdict { good, empty, wrong };
    struct Opened {
        Verdict verdict = Verdict::wrong; ///< `empty` means that the page was never written.
        std::size_t size = 0;
    };
    /// Decrypts one page, which may be partial. `into` needs page_capacity() bytes and is valid only if the
    /// verdict is good.
    Opened unseal(std::uint64_t page_number, base::Bytes stored, std::span<base::Byte> into) const;

private:
    void derive(const SecretKey& key);
    evp_cipher_ctx_st* keyed_cipher() const;

    std::array<base::Byte, head> head_{};
    SecretKey file_key_;
    std::uint64_t serial_ = 0; ///< Identifies `file_key_` within this process.
};

} // namespace crypto
