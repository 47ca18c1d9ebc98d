#include "session/local/security/encrypted_disk.h"

#include "io/crypto/sealed_blocks.h"
#include "kafka/storage/tiered/tier_checkpoint.h"

#include <algorithm>
#include <array>
#include <climits>
#include <fmt/format.h>
#include <optional>
#include <shared_mutex>

namespace local {

namespace fs = std::filesystem;
using base::Byte;
using base::Bytes;
using base::ErrorCategory;
using crypto::SealedBlocks;

namespace {

/// Reads the file's header, or as much of it as exists.
base::Result<std::vector<Byte>> read_file_header(platform::File& file) {
    std::vector<Byte> head(SealedBlocks::head);
    const auto got = file.pread(head, 0);
    if (!got) return got.error();
    head.resize(*got);
    return head;
}

/// LogDir shortens the topic name of a stray or deleted folder to fit NAME_MAX, so the original name is lost.
bool has_shortened_name(const fs::path& folder) {
    return is_stray_or_deleted(folder) && folder.filename().native().size() == NAME_MAX;
}

class EncryptedFile final : public platform::File {
public:
    /// `name` is recorded in a new file. With `check_name`, an existing file must have recorded it.
    EncryptedFile(std::shared_ptr<platform::File> under, std::shared_ptr<SharedKeyring> keys, fs::path path,
                  std::string name, bool check_name)
        : underlying_(std::move(under)), keys_(std::move(keys)), path_(std::move(path)),
          name_(std::move(name)), check_name_(check_name) {}

    /// Validates the file's header and derives its key. REQUIRES: the mutex is held, or the file is not
    /// shared yet.
    base::Result<> apply_file_header(Bytes head);

    base::Result<> pwritev(std::span<const Bytes> parts, std::uint64_t at) override;
    base::Result<std::size_t> pread(std::span<Byte> into, std::uint64_t at) override;
    base::Result<> fdatasync() override { return underlying_->fdatasync(); }
    bool is_shared() override { return underlying_->is_shared(); }
    void preallocate(std::uint64_t at, std::uint64_t length) override {
        const std::uint64_t begin = SealedBlocks::stored_size(at);
        underlying_->preallocate(begin, SealedBlocks::stored_size(at + length) - begin);
    }
    base::Result<> truncate(std::uint64_t size) override;
    base::Result<std::uint64_t> size() override {
        const auto stored = underlying_->size();
        return stored ? base::Result<std::uint64_t>(SealedBlocks::plaintext_size(*stored)) : stored;
    }

private:
    // With the mutex held:
    base::Result<> load_file_header();
    base::Result<std::size_t> read(std::span<Byte> into, std::uint64_t at);
    base::Result<> write(std::span<const Bytes> plain, std::uint64_t page_number);
    base::Error damaged_at(std::uint64_t at) const {
        return {ErrorCategory::io,
                fmt::format("{} was changed or damaged near byte {}: it cannot be decrypted. Where another "
                            "node has a replica that was in sync, put a copy of its folder in place of {}",
                            path_.string(), at, path_.parent_path().string())};
    }

    const std::shared_ptr<platform::File> underlying_;
    const std::shared_ptr<SharedKeyring> keys_;
    std::shared_mutex mutex_;            ///< Prevents reads of a page that is being replaced.
    std::optional<SealedBlocks> blocks_; ///< None while the file is empty.
    const fs::path path_;
    const std::string name_;
    const bool check_name_;
};

/// Pages are written whole, so the existing bytes before and after the new data are read and included.
base::Result<> EncryptedFile::pwritev(std::span<const Bytes> parts, std::uint64_t at) {
    const std::unique_lock lock(mutex_);
    const auto before = size();
    if (!before) return before.error();
    if (*before > 0 && !blocks_) {
        if (auto known = load_file_header(); !known) return known;
    }

    const std::uint64_t first = SealedBlocks::page_of(std::min(at, *before));
    const std::uint64_t begin = SealedBlocks::page_start(first);
    std::vector<Byte> plain(static_cast<std::size_t>(at - begin)); // A gap is filled with zeros.
    if (const auto got =
            read(std::span(plain).first(std::min<std::size_t>(plain.size(), *before - begin)), begin);
        !got)
        return got.error();

    std::vector<Bytes> all{Bytes(plain)};
    std::uint64_t end = at;
    for (const Bytes part : parts) end += all.emplace_back(part).size();
    if (end == at) return {};

    std::vector<Byte> rest;
    if (end < *before) {
        const std::uint64_t last = SealedBlocks::page_start(SealedBlocks::page_of(end - 1) + 1);
        rest.resize(static_cast<std::size_t>(std::min(last, *before) - end));
        if (const auto got = read(rest, end); !got) return got.error();
        all.emplace_back(rest);
    }

    return write(all, first);
}

base::Result<> EncryptedFile::write(std::span<const Bytes> plain, std::uint64_t page_number) {
    if (!blocks_) {
        const auto [id, key] = keys_->current();
        blocks_.emplace(*key, id, name_);
    }
    const base::Buffer stored = blocks_->seal(page_number, plain);
    const Bytes whole = stored.bytes();
    return underlying_->pwritev({&whole, 1}, page_number * SealedBlocks::page);
}

base::Result<std::size_t> EncryptedFile::pread(std::span<Byte> into, std::uint64_t at) {
    {
        const std::shared_lock lock(mutex_);
        if (blocks_) {
            auto got = read(into, at);
            if (got) return got;
        }
    }

    // Another handle may have written the file's header, or rewritten it.
    const std::unique_lock lock(mutex_);
    if (auto known = load_file_header(); !known) return known.error();
    return read(into, at);
}

base::Result<> EncryptedFile::load_file_header() {
    const auto head = read_file_header(*underlying_);
    if (!head) return head.error();
    return apply_file_header(*head);
}

base::Result<> EncryptedFile::apply_file_header(Bytes head) {
    blocks_.reset();
    if (SealedBlocks::is_unwritten(head)) return {};

    const auto id = SealedBlocks::key_id(head);
    if (!id || (check_name_ && !SealedBlocks::has_name(head, name_))) {
        return base::Error(
            ErrorCategory::io,
            fmt::format("{} is refused: it {}, so this cluster did not write it there. Put the "
                        "original file back, or remove this one; a broker copies missing "
                        "records from the other replicas",
                        path_.string(), id ? "was encrypted under another name" : "is not encrypted"));
    }

    const auto key = keys_->key(*id);
    if (!key) {
        return base::Error(key.error(),
                           fmt::format("{} cannot be read: {}", path_.string(), key.error().detail));
    }

    blocks_.emplace(**key, head);
    return {};
}

base::Result<std::size_t> EncryptedFile::read(std::span<Byte> into, std::uint64_t at) {
    if (into.empty() || !blocks_) return std::size_t{0};

    const std::uint64_t first = SealedBlocks::page_of(at), last = SealedBlocks::page_of(at + into.size() - 1);
    // The buffer is small enough to be decrypted from the CPU cache.
    std::array<Byte, 16 * SealedBlocks::page> stored;
    std::array<Byte, SealedBlocks::page> aside;
    Bytes unread;
    std::size_t filled = 0;

    for (std::uint64_t number = first; number <= last; ++number) {
        const auto skip = static_cast<std::size_t>(at + filled - SealedBlocks::page_start(number));
        const bool whole = skip == 0 && into.size() - filled >= SealedBlocks::page_capacity(number);

        SealedBlocks::Opened opened;
        // Retry, because another handle may be replacing the page.
        for (int tries = 0; opened.verdict == SealedBlocks::Verdict::wrong && tries < 4; ++tries) {
            if (unread.empty() || tries > 0) {
                const auto wanted =
                    std::min<std::size_t>(stored.size(), (last - number + 1) * SealedBlocks::page);
                const auto got =
                    underlying_->pread(std::span(stored).first(wanted), number * SealedBlocks::page);
                if (!got) return got;
                unread = Bytes(stored).first(*got);
            }

            const Bytes one = unread.first(std::min(unread.size(), SealedBlocks::page));
            unread = unread.subspan(one.size());
            opened = blocks_->unseal(number, one, whole ? into.subspan(filled) : std::span<Byte>(aside));
        }

        if (opened.verdict == SealedBlocks::Verdict::wrong)
            return damaged_at(SealedBlocks::page_start(number));
        if (opened.size <= skip) break;

        const std::size_t count = std::min(opened.size - skip, into.size() - filled);
        if (!whole) std::copy_n(aside.data() + skip, count, into.data() + filled);
        filled += count;
        if (opened.size < SealedBlocks::page_capacity(number)) break; // A short page is the last page.
    }

    return filled;
}

/// Rewrites the last partial page before truncating. After a crash in between, the short page marks the end.
base::Result<> EncryptedFile::truncate(std::uint64_t wanted) {
    const auto before = size();
    if (!before) return before.error();

    if (wanted > *before) {
        const std::vector<Byte> zeros(static_cast<std::size_t>(wanted - *before));
        const Bytes part(zeros);
        return pwritev({&part, 1}, *before);
    }

    const std::unique_lock lock(mutex_);
    if (wanted == 0) {
        blocks_.reset();
        return underlying_->truncate(0);
    }

    const std::uint64_t last = SealedBlocks::page_of(wanted - 1);
    std::vector<Byte> rest(static_cast<std::size_t>(wanted - SealedBlocks::page_start(last)));
    if (wanted < *before && rest.size() < SealedBlocks::page_capacity(last)) {
        const auto got = read(rest, SealedBlocks::page_start(last));
        if (!got) return got.error();
        if (*got != rest.size()) return damaged_at(wanted);

        const Bytes kept(rest);
        if (auto written = write({&kept, 1}, last); !written) return written;
    }

    return underlying_->truncate(SealedBlocks::stored_size(wanted));
}

} // namespace

bool is_stray_or_deleted(const fs::path& folder) {
    return folder.native().ends_with("-stray") || folder.native().ends_with("-delete");
}

std::pair<std::uint32_t, SharedKeyring::Key> SharedKeyring::current() const {
    const std::lock_guard lock(mutex_);
    return {ring_.current(), *ring_.key(ring_.current())};
}

base::Result<SharedKeyring::Key> SharedKeyring::key(std::uint32_t id) const {
    const std::lock_guard lock(mutex_);
    return ring_.key(id);
}

void EncryptedDisk::enable_encryption(std::shared_ptr<SharedKeyring> keys, fs::path data_dir) {
    keys_ = std::move(keys);
    data_dir_ = data_dir.has_filename() ? std::move(data_dir) : data_dir.parent_path();
}

bool EncryptedDisk::encrypts(const fs::path& path) const {
    return keys_ && path.parent_path() != data_dir_ && path.filename().native().find("meta.properties") != 0;
}

base::Result<std::shared_ptr<platform::File>> EncryptedDisk::open(const fs::path& path,
                                                                  platform::OpenMode mode) {
    auto file = underlying_.open(path, mode);
    if (!file || !encrypts(path)) return file;

    const auto head = read_file_header(**file);
    if (!head) return head.error();
    const bool any_file = accept_ == Accept::any_file && mode == platform::OpenMode::read;
    if (any_file && !SealedBlocks::key_id(*head)) return file;

    // No page can be decrypted if the header was never written, so truncate the file to zero.
    if (mode != platform::OpenMode::read && !head->empty() && SealedBlocks::is_unwritten(*head))
        if (const auto emptied = (*file)->truncate(0); !emptied) return emptied.error();

    auto encrypted = std::make_shared<EncryptedFile>(std::move(*file), keys_, path, recorded_name(path),
                                                     !any_file && !has_shortened_name(path.parent_path()));
    if (const auto accepted = encrypted->apply_file_header(*head); !accepted) return accepted.error();
    return std::shared_ptr<platform::File>(std::move(encrypted));
}

/// The partition folder and the file name, without the suffixes that renaming adds or removes. The node is
/// left out, so that a copy of another replica is accepted.
std::string EncryptedDisk::recorded_name(const fs::path& path) const {
    std::string file = path.filename().string();
    for (const std::string_view suffix : {".rewritten", ".deleted", ".tmp", ".part", ".cleaned", ".swap"})
        if (file.ends_with(suffix)) file.erase(file.size() - suffix.size());
    // The temporary files of this checkpoint are numbered.
    if (file.starts_with(storage::tier_checkpoint_file)) file = storage::tier_checkpoint_file;
    if (path.parent_path().parent_path() == data_dir_) return file;

    std::string folder = path.parent_path().filename().string();
    // A shortened name keeps its suffix, so that an unchecked file is never rewritten under a partition's
    // name.
    if (is_stray_or_deleted(path.parent_path()) && !has_shortened_name(path.parent_path()))
        folder = folder.substr(0, folder.rfind('.'));
    return folder + '/' + file;
}

base::Result<std::vector<platform::DirectoryEntry>> EncryptedDisk::list_with_sizes(const fs::path& folder,
                                                                                   std::string_view suffix) {
    auto entries = underlying_.list_with_sizes(folder, suffix);
    if (!entries || !keys_) return entries;

    for (platform::DirectoryEntry& entry : *entries) {
        if (entry.directory || entry.size == 0 || !encrypts(folder / entry.name)) continue;
        const auto file = underlying_.open(folder / entry.name, platform::OpenMode::read);
        if (!file) continue; // Deleted in the meantime or unreadable; keep the raw size.

        const auto head = read_file_header(**file);
        if (head && SealedBlocks::key_id(*head)) entry.size = SealedBlocks::plaintext_size(entry.size);
        if (head && SealedBlocks::is_unwritten(*head)) entry.size = 0;
    }

    return entries;
}

} // namespace local
