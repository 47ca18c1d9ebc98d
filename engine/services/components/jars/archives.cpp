#include "services/components/jars/archives.h"

#include "base/text.h"
#include "platform/lazy_library.h"
#include "services/components/progress.h"

#include <archive.h>
#include <archive_entry.h>
#include <clocale>
#include <fmt/format.h>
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
                      archive_write_open_filename, archive_write_set_format_zip)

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

} // namespace

base::Result<> read_archive(const fs::path& file, ArchiveFormats formats, ArchiveBudget& budget,
                            const std::stop_token& stop,
                            const std::function<base::Result<>(const ArchiveEntry&)>& visit) {
    if (const auto loaded = libarchive.load(); !loaded)
        return install_error("was not read. " + loaded.error().detail);

    const Utf8Locale locale;
    const ArchiveHandle handle(archive_read_new(), archive_read_free);
    archive* const reader = handle.get();

    archive_read_support_format_zip_seekable(reader); // Java too needs the central directory.
    if (formats == ArchiveFormats::zip_or_tar) {
        archive_read_support_format_tar(reader);
        archive_read_support_filter_gzip(reader);
    }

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

    const ArchiveHandle handle(archive_write_new(), archive_write_free);
    archive* const writer = handle.get();

    const auto check = [&](la_ssize_t status) {
        if (status < 0)
            throw fs::filesystem_error("write", file, {archive_errno(writer), std::generic_category()});
    };

    check(archive_write_set_format_zip(writer));
    check(archive_write_open_filename(writer, file.c_str()));

    for (const auto& [path, content] : entries) {
        const std::unique_ptr<archive_entry, void (*)(archive_entry*)> header(archive_entry_new(),
                                                                              archive_entry_free);
        archive_entry_set_pathname(header.get(), path.c_str());
        archive_entry_set_mode(header.get(), AE_IFREG | 0644);
        archive_entry_set_size(header.get(), std::ssize(content));

        check(archive_write_header(writer, header.get()));
        check(archive_write_data(writer, content.data(), content.size()));
    }

    check(archive_write_close(writer));
    return {};
}

} // namespace components
