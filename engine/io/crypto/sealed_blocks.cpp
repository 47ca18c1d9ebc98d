#include "io/crypto/sealed_blocks.h"

#include "io/crypto/openssl.h"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <utility>

namespace crypto {

using base::Byte;
using base::Bytes;

namespace {

using BlockCipher = Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free>;

constexpr std::array<Byte, 7> magic{'R', 'I', 'P', 'E', 'N', 'C', 0};
constexpr Byte sealed_file_version = 2;
constexpr std::size_t version_at = 7, id_at = 8, salt_at = 16, salt_size = 16, name_at = 32, name_size = 16;
constexpr std::size_t page_nonce = 12, page_tag = 16;

/// Cached, because the lookup takes a lock in OpenSSL.
const EVP_CIPHER* aes_256_gcm() {
    static const Owned<EVP_CIPHER, EVP_CIPHER_free> found(EVP_CIPHER_fetch(nullptr, "AES-256-GCM", nullptr));
    return found.get();
}

/// Only the first name_size bytes are stored.
std::array<Byte, EVP_MAX_MD_SIZE> hash_of_file_name(std::string_view name) {
    static const Owned<EVP_MD, EVP_MD_free> sha_256(EVP_MD_fetch(nullptr, "SHA256", nullptr));
    std::array<Byte, EVP_MAX_MD_SIZE> hash{};
    if (EVP_Digest(name.data(), name.size(), hash.data(), nullptr, sha_256.get(), nullptr) != 1) std::abort();
    return hash;
}

} // namespace

std::uint64_t SealedBlocks::plaintext_size(std::uint64_t stored) {
    if (stored <= head + block_head) return 0;
    const std::uint64_t full = stored / page, rest = stored % page;
    const std::uint64_t before = page_start(full);
    const std::size_t heads = block_head + (full == 0 ? head : 0);
    return before + (rest > heads ? rest - heads : 0);
}

std::uint64_t SealedBlocks::stored_size(std::uint64_t size) {
    if (size == 0) return 0;
    const std::uint64_t last = page_of(size - 1);
    return last * page + (page - page_capacity(last)) + (size - page_start(last));
}

std::uint64_t SealedBlocks::page_of(std::uint64_t at) {
    return at < page_capacity(0) ? 0 : 1 + (at - page_capacity(0)) / page_capacity(1);
}

std::uint64_t SealedBlocks::page_start(std::uint64_t number) {
    return number == 0 ? 0 : page_capacity(0) + (number - 1) * page_capacity(1);
}

std::optional<std::uint32_t> SealedBlocks::key_id(Bytes first) {
    if (first.size() < head || !std::equal(magic.begin(), magic.end(), first.begin())) return std::nullopt;
    return base::load_be<std::uint32_t>(first.data() + id_at);
}

bool SealedBlocks::has_name(Bytes first, std::string_view name) {
    return key_id(first) && first[version_at] == sealed_file_version &&
           std::ranges::equal(first.subspan(name_at, name_size),
                              Bytes(hash_of_file_name(name).data(), name_size));
}

bool SealedBlocks::is_unwritten(Bytes first) {
    const Bytes start = first.first(std::min(first.size(), magic.size()));
    return (first.size() < head && std::equal(start.begin(), start.end(), magic.begin())) ||
           std::ranges::all_of(first, [](Byte byte) { return byte == 0; });
}

SealedBlocks::SealedBlocks(const SecretKey& key, std::uint32_t id, std::string_view name) {
    std::ranges::copy(magic, head_.begin());
    head_[version_at] = sealed_file_version;
    std::copy_n(hash_of_file_name(name).begin(), name_size, head_.begin() + name_at);
    base::store_be<std::uint32_t>(head_.data() + id_at, id);
    if (RAND_bytes(head_.data() + salt_at, salt_size) != 1) std::abort();
    derive(key);
}

SealedBlocks::SealedBlocks(const SecretKey& key, Bytes first) {
    std::copy_n(first.begin(), head, head_.begin());
    derive(key);
}

/// Derives a per-file key, so that the random nonces need to be unique only within one file.
void SealedBlocks::derive(const SecretKey& key) {
    static std::atomic<std::uint64_t> derived{0};
    serial_ = ++derived;
    unsigned int size = 0;
    if (HMAC(EVP_sha256(), key.bytes().data(), SecretKey::size, head_.data(), head, file_key_.bytes().data(),
             &size) == nullptr)
        std::abort();
}

/// Returns this thread's cached cipher context. Creating or rekeying one costs as much as encrypting a page.
EVP_CIPHER_CTX* SealedBlocks::keyed_cipher() const {
    thread_local const BlockCipher cipher(EVP_CIPHER_CTX_new());
    thread_local std::uint64_t keyed_by = 0;
    if (std::exchange(keyed_by, serial_) != serial_ &&
        (!cipher ||
         EVP_EncryptInit_ex(cipher.get(), aes_256_gcm(), nullptr, file_key_.bytes().data(), nullptr) != 1))
        std::abort();
    return cipher.get();
}

base::Buffer SealedBlocks::seal(std::uint64_t number, std::span<const Bytes> parts) const {
    std::size_t left = 0;
    for (const Bytes part : parts) left += part.size();
    if (left == 0) return {};

    auto stored = base::Buffer::uninitialised(stored_size(page_start(number) + left) - number * page);
    Byte* out = stored.writable().data();
    if (number == 0) out = std::copy(head_.begin(), head_.end(), out);
    EVP_CIPHER_CTX* const cipher = keyed_cipher();

    // Generate the nonces together, because each call for random bytes costs as much as a page.
    std::vector<Byte> nonces((left / page_capacity(0) + 1) * page_nonce);
    bool good = RAND_bytes(nonces.data(), static_cast<int>(nonces.size())) == 1;

    auto next = parts.begin();
    Bytes part;
    for (const Byte* nonce = nonces.data(); left > 0; ++number, nonce += page_nonce) {
        const std::size_t length = std::min(left, page_capacity(number));
        left -= length;

        Byte* const block = std::exchange(out, out + block_head);
        std::copy_n(nonce, page_nonce, block);
        base::store_be<std::uint32_t>(block + page_nonce + page_tag, static_cast<std::uint32_t>(length));

        std::array<Byte, 8> place{};
        base::store_be<std::uint64_t>(place.data(), number);
        int size = 0;
        good = good && EVP_EncryptInit_ex(cipher, nullptr, nullptr, nullptr, block) == 1 &&
               EVP_EncryptUpdate(cipher, nullptr, &size, place.data(), static_cast<int>(place.size())) == 1;

        for (const Byte* const end = out + length; out != end;) {
            while (part.empty()) part = *next++;
            const std::size_t count = std::min(part.size(), static_cast<std::size_t>(end - out));
            good = good && EVP_EncryptUpdate(cipher, out, &size, part.data(), static_cast<int>(count)) == 1;
            part = part.subspan(count);
            out += count;
        }

        good = good && EVP_EncryptFinal_ex(cipher, out, &size) == 1 &&
               EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_GET_TAG, page_tag, block + page_nonce) == 1;
    }

    if (!good) std::abort(); // Never write unencrypted data.
    return stored;
}

SealedBlocks::Opened SealedBlocks::unseal(std::uint64_t number, Bytes stored, std::span<Byte> into) const {
    if (number == 0) stored = stored.subspan(std::min(stored.size(), head));
    if (stored.size() < block_head) return {Verdict::empty};

    const auto length = base::load_be<std::uint32_t>(stored.data() + page_nonce + page_tag);
    if (length == 0) return {Verdict::empty};
    if (length > stored.size() - block_head || length > into.size()) return {Verdict::wrong};

    EVP_CIPHER_CTX* const cipher = keyed_cipher();
    std::array<Byte, 8> place{};
    base::store_be<std::uint64_t>(place.data(), number);
    std::array<Byte, page_tag> tag{};
    std::copy_n(stored.data() + page_nonce, page_tag, tag.begin());

    int size = 0;
    const bool good =
        EVP_DecryptInit_ex(cipher, nullptr, nullptr, nullptr, stored.data()) == 1 &&
        EVP_DecryptUpdate(cipher, nullptr, &size, place.data(), static_cast<int>(place.size())) == 1 &&
        EVP_DecryptUpdate(cipher, into.data(), &size, stored.data() + block_head, static_cast<int>(length)) ==
            1 &&
        EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_SET_TAG, page_tag, tag.data()) == 1 &&
        EVP_DecryptFinal_ex(cipher, tag.data(), &size) == 1;
    return good ? Opened{Verdict::good, length} : Opened{Verdict::wrong};
}

} // namespace crypto
