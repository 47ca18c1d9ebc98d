#include "kafka/storage/disk/metered_disk.h"

namespace storage {

namespace {

class MeteredFile final : public File {
public:
    MeteredFile(std::shared_ptr<File> file, std::shared_ptr<MeteredDisk::Uses> uses)
        : file_(std::move(file)), counters_(std::move(uses)) {}

    Result<> pwritev(std::span<const Bytes> parts, std::uint64_t at) override {
        const base::Instant begun = std::chrono::steady_clock::now();
        auto written = file_->pwritev(parts, at);
        std::size_t bytes = 0;
        for (const Bytes part : parts) bytes += part.size();
        count(counters_->writes, written ? bytes : 0, begun);
        return written;
    }
    Result<std::size_t> pread(std::span<Byte> into, std::uint64_t at) override {
        const base::Instant begun = std::chrono::steady_clock::now();
        auto read = file_->pread(into, at);
        count(counters_->reads, read ? *read : 0, begun);
        return read;
    }
    Result<> fdatasync() override {
        const base::Instant begun = std::chrono::steady_clock::now();
        auto synced = file_->fdatasync();
        count(counters_->writes, 0, begun);
        count(counters_->syncs, 0, begun);
        return synced;
    }
    void preallocate(std::uint64_t at, std::uint64_t length) override { file_->preallocate(at, length); }
    Result<> truncate(std::uint64_t size) override { return file_->truncate(size); }
    Result<std::uint64_t> size() override { return file_->size(); }
    int descriptor() const override { return file_->descriptor(); }
    bool is_shared() override { return file_->is_shared(); }

private:
    static void count(MeteredDisk::Use& use, std::size_t bytes, base::Instant begun) {
        use.bytes += static_cast<std::int64_t>(bytes);
        ++use.operations;
        use.ns += (std::chrono::steady_clock::now() - begun).count();
    }

    const std::shared_ptr<File> file_;
    const std::shared_ptr<MeteredDisk::Uses> counters_;
};

} // namespace

Result<std::shared_ptr<File>> MeteredDisk::open(const fs::path& path, OpenMode mode) {
    auto file = inner_.open(path, mode);
    if (!file) return file;
    return std::shared_ptr<File>(std::make_shared<MeteredFile>(std::move(*file), counters_));
}

} // namespace storage
