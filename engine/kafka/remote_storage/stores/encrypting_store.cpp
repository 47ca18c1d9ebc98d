#include "kafka/remote_storage/stores/encrypting_store.h"

#include "io/crypto/sealed_blocks.h"

#include <algorithm>
#include <fmt/format.h>

namespace remote_storage {

using base::Result;
using crypto::SealedBlocks;
using kafka::ErrorCode;

Result<> EncryptingStore::put(const std::string& key, const ObjectSource& source, std::stop_token stop) {
    const auto current = keys_.current();
    const SealedBlocks blocks(*current.second, current.first, key);

    std::vector<base::Byte> plain;
    std::uint64_t next_page = 0;
    base::Buffer unread; // Nonces are random, so a page that spans two reads must not be encrypted twice.

    const auto read_encrypted = [&](std::span<base::Byte> into, std::uint64_t) -> Result<> {
        while (!into.empty()) {
            if (unread.empty()) {
                const std::uint64_t page = std::exchange(next_page, next_page + 256);
                const std::uint64_t begin = SealedBlocks::page_start(page);
                plain.resize(std::min(SealedBlocks::page_start(next_page), source.size) - begin);
                if (auto filled = source.read(plain, begin); !filled) return filled;
                const base::Bytes part(plain);
                unread = blocks.seal(page, {&part, 1});
            }

            const std::size_t count = std::min(into.size(), unread.size());
            std::copy_n(unread.data(), count, into.data());
            unread = unread.slice(count);
            into = into.subspan(count);
        }
        return {};
    };

    return underlying_->put(key, {SealedBlocks::stored_size(source.size), read_encrypted}, stop);
}

Result<std::size_t> EncryptingStore::read(const std::string& key, std::span<base::Byte> into,
                                          std::uint64_t at, std::stop_token stop) {
    const std::uint64_t first = SealedBlocks::page_of(at);
    const std::uint64_t last = into.empty() ? first : SealedBlocks::page_of(at + into.size() - 1);
    auto buffer = base::Buffer::uninitialised((last - first + 1) * SealedBlocks::page);
    const auto got = underlying_->read(key, buffer.writable(), first * SealedBlocks::page, stop);
    if (!got || *got == 0) return got;

    const base::Bytes pages = buffer.bytes().first(*got);
    if (first == 0) return decrypt(key, pages, pages, into, at);
    if (const Header cached = cached_header(key); !cached.empty())
        if (auto count = decrypt(key, cached, pages, into, at)) return count;

    Header header(SealedBlocks::head);
    if (auto loaded = underlying_->read(key, header, 0, stop); !loaded) return loaded;
    cache_header(key, header);
    return decrypt(key, header, pages, into, at);
}

Result<std::size_t> EncryptingStore::decrypt(const std::string& key, base::Bytes header, base::Bytes pages,
                                             std::span<base::Byte> into, std::uint64_t at) const {
    const auto corrupt = [&](std::string_view what) {
        return base::Error(ErrorCode::corrupt_message,
                           fmt::format("{} {}. Restore the original object", location(key), what));
    };

    const auto id = SealedBlocks::key_id(header);
    if (!id) return corrupt("is not encrypted, so this cluster did not write it");
    if (!SealedBlocks::has_name(header, key)) return corrupt("was encrypted under another name");

    const auto secret = keys_.find(*id);
    if (!secret) {
        return base::Error(ErrorCode::kafka_storage_error,
                           fmt::format("{} cannot be read: {}", location(key), secret.error().detail));
    }

    const SealedBlocks blocks(**secret, header);
    std::array<base::Byte, SealedBlocks::page> plain;
    std::size_t filled = 0;
    for (std::uint64_t number = SealedBlocks::page_of(at); !pages.empty(); ++number) {
        const base::Bytes page = pages.first(std::min(pages.size(), SealedBlocks::page));
        pages = pages.subspan(page.size());

        const std::uint64_t start = SealedBlocks::page_start(number);
        const SealedBlocks::Opened opened = blocks.unseal(number, page, plain);
        if (opened.verdict != SealedBlocks::Verdict::good ||
            (!pages.empty() && opened.size != SealedBlocks::page_capacity(number)))
            return corrupt(fmt::format("was changed or damaged near byte {} and cannot be decrypted", start));

        const std::size_t skip = std::min<std::uint64_t>(at + filled - start, opened.size);
        const std::size_t count = std::min(opened.size - skip, into.size() - filled);
        std::copy_n(plain.data() + skip, count, into.data() + filled);
        filled += count;
    }

    return filled;
}

Result<std::vector<ObjectInfo>> EncryptingStore::list(const std::string& prefix, std::stop_token stop) {
    auto objects = underlying_->list(prefix, stop);
    if (objects)
        for (ObjectInfo& object : *objects) object.size = SealedBlocks::plaintext_size(object.size);
    return objects;
}

Result<> EncryptingStore::remove(const std::string& key, std::stop_token stop) {
    return underlying_->remove(key, stop);
}

EncryptingStore::Header EncryptingStore::cached_header(const std::string& key) {
    const std::lock_guard lock(mutex_);
    const auto found = headers_.find(key);
    return found == headers_.end() ? Header() : found->second;
}

void EncryptingStore::cache_header(const std::string& key, Header header) {
    const std::lock_guard lock(mutex_);
    if (headers_.size() >= 4096) headers_.clear();
    headers_[key] = std::move(header);
}

} // namespace remote_storage
