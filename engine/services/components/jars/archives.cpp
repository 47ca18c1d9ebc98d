#include "services/components/jars/archives.h"

#include "base/text.h"
#include "platform/lazy_library.h"
#include "services/components/progress.h"

#include <archive.h>
#include <archive_entry.h>
#include <clocale>
#include <fmt/format.h>
#include <fstream>
#include <memory>
#include <span>

namespace components {
namespace {

constinit platform::LazyLibrary libarchive("libarchive.so.13", "libarchive13");
RIPARIUM_LAZY_SYMBOLS(libarchive, archive_entry_filetype, archive_entry_free, archive_entry_hardlink,
                      archive_entry_new, archive_entry_pathname, archive_entry_set_mode,
                      archive_entry_set_pathname, archive_entry_set_size, archive_entry_size, archive_errno,
                      archive_error_string, archive_filter_count, archive_read_data, archive_read_free,
                      archive_read_new, archive_read_next_header, archive_read_open_filename,
                      archive_read_support_filter_gzip, archive_read_support_format_tar,
                      archive_read_support_format_zip_seekable, archive_write_close, archive_write_data,
                      archive_write_free, archive_write_header, archive_write_new,
                      archive_write_open_filename, archive_write_set_format_zip,
                      archive_read_support_filter_lz4, archive_write_add_filter_lz4,
                      archive_write_set_format_pax_restricted, archive_write_set_options)

namespace fs = std::filesystem;
using ArchiveHandle = std::unique_ptr<archive, int (*)(archive*)>;

/// libarchive converts paths to the thread's locale, and loses those that do not fit.
class Utf8Locale {
public:
    Utf8Locale() {
        static const locale_t utf8 = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
        previous_ = ::uselocale(utf8);
    }
    ~Utf8Locale() { ::uselocale(previous_); }

private:
    locale_t previous_;
};

base::Error corrupt_archive(archive* reader) {
    const char* const cause = archive_error_string(reader);
    return install_error(
        fmt::format("is corrupt or not an archive ({})", base::trimmed(cause ? cause : "invalid entry")));
}

ArchiveEntry::Kind entry_kind(archive_entry* header) {
    using enum ArchiveEntry::Kind;
    if (archive_entry_filetype(header) == AE_IFDIR) return folder;
    return archive_entry_filetype(header) == AE_IFREG && !archive_entry_hardlink(header) ? file
                                                                                         : link_or_device;
}

base::Result<> read_entry(archive* reader, std::int64_t remaining, std::span<char> buffer,
                          const std::stop_token& stop, const std::function<void(std::string_view)>& sink) {
    while (!stop.stop_requested()) {
        const la_ssize_t count = archive_read_data(reader, buffer.data(), buffer.size());
        if (count == 0) return {};

        remaining -= count;
        if (count < 0 || remaining < 0) return corrupt_archive(reader);
        sink({buffer.data(), static_cast<std::size_t>(count)});
    }

    return install_error("was not read, because the operation was cancelled");
}

/// Throws std::filesystem::filesystem_error. REQUIRES: libarchive is loaded.
class ArchiveWriter {
public:
    explicit ArchiveWriter(const fs::path& file) : file_(file) {}

    archive* get() const { return handle_.get(); }
    void check(la_ssize_t status) const {
        if (status < 0)
            throw fs::filesystem_error("write", file_, {archive_errno(get()), std::generic_category()});
    }

    void open() const { check(archive_write_open_filename(get(), file_.c_str())); }
    void begin_entry(const std::string& path, std::int64_t bytes) const {
        const std::unique_ptr<archive_entry, void (*)(archive_entry*)> header(archive_entry_new(),
                                                                              archive_entry_free);
        archive_entry_set_pathname(header.get(), path.c_str());
        archive_entry_set_mode(header.get(), AE_IFREG | 0644);
        archive_entry_set_size(header.get(), bytes);
        check(archive_write_header(get(), header.get()));
    }
    void write(std::string_view part) const { check(archive_write_data(get(), part.data(), part.size())); }

private:
    fs::path file_;
    ArchiveHandle handle_{archive_write_new(), archive_write_free};
};

} // namespace

base::Result<> read_archive(const fs::path& file, ArchiveFormats formats, ArchiveBudget& budget,
                            const std::stop_token& stop,
                            const std::function<base::Result<>(const ArchiveEntry&)>& visit) {
    if (const auto loaded = libarchive.load(); !loaded)
        return install_error("was not read. " + loaded.error().detail);

    const Utf8Locale locale;
    const ArchiveHandle handle(archive_read_new(), archive_read_free);
    archive* const reader = handle.get();

    // Java too needs the central directory.
    if (formats != ArchiveFormats::tar_lz4) archive_read_support_format_zip_seekable(reader);
    if (formats != ArchiveFormats::zip) archive_read_support_format_tar(reader);
    if (formats == ArchiveFormats::zip_or_tar) archive_read_support_filter_gzip(reader);
    if (formats == ArchiveFormats::tar_lz4) archive_read_support_filter_lz4(reader);

    if (archive_read_open_filename(reader, file.c_str(), 64 << 10) != ARCHIVE_OK)
        return corrupt_archive(reader);
    // One filter is the file itself. Nested gzip layers would multiply the work that no entry accounts for.
    if (archive_filter_count(reader) > 2) return install_error("is compressed more than once");

    std::string buffer(256 << 10, '\0');
    while (!stop.stop_requested()) {
        archive_entry* header = nullptr;
        const int status = archive_read_next_header(reader, &header);
        if (status == ARCHIVE_EOF) return {};
        if ((status != ARCHIVE_OK && status != ARCHIVE_WARN) || !archive_entry_pathname(header))
            return corrupt_archive(reader);

        ArchiveEntry entry{
            archive_entry_pathname(header), entry_kind(header), archive_entry_size(header), {}};
        if (--budget.entries < 0) return install_error("has too many entries");
        if (entry.bytes < 0 || entry.bytes > budget.bytes) return install_error("is too large when unpacked");

        budget.bytes -= entry.bytes + std::ssize(entry.path);
        entry.read = [&](const auto& sink) { return read_entry(reader, entry.bytes, buffer, stop, sink); };
        if (const auto visited = visit(entry); !visited) return visited;
    }

    return install_error("was not read, because the operation was cancelled");
}

base::Result<> write_jar(const fs::path& file, const std::map<std::string, std::string>& entries) {
    if (const auto loaded = libarchive.load(); !loaded) return loaded;

    const ArchiveWriter writer(file);
    writer.check(archive_write_set_format_zip(writer.get()));
    writer.open();

    for (const auto& [path, content] : entries) {
        writer.begin_entry(path, std::ssize(content));
        writer.write(content);
    }

    writer.check(archive_write_close(writer.get()));
    return {};
}

base::Result<> write_tar(const fs::path& file, const std::vector<std::pair<std::string, fs::path>>& entries,
                         const std::stop_token& stop) {
    if (const auto loaded = libarchive.load(); !loaded) return loaded;

    const ArchiveWriter writer(file);
    writer.check(archive_write_set_format_pax_restricted(writer.get()));
    writer.check(archive_write_add_filter_lz4(writer.get()));
    writer.check(archive_write_set_options(writer.get(), "lz4:block-checksum,lz4:!stream-checksum"));
    writer.open();

    std::string buffer(1 << 20, '\0');
    for (const auto& [path, source] : entries) {
        auto remaining = static_cast<std::int64_t>(fs::file_size(source));
        writer.begin_entry(path, remaining);

        std::ifstream input(source, std::ios::binary);
        while (remaining > 0) {
            if (stop.stop_requested()) return base::Error(base::ErrorCategory::aborted, "It was cancelled.");

            const std::int64_t count = std::min<std::int64_t>(remaining, std::ssize(buffer));
            if (!input.read(buffer.data(), count))
                throw fs::filesystem_error("read", source, std::make_error_code(std::errc::io_error));
            writer.write({buffer.data(), static_cast<std::size_t>(count)});
            remaining -= count;
        }
    }

    writer.check(archive_write_close(writer.get()));
    return {};
}

} // namespace components
