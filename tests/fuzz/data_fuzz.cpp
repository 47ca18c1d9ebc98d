#include "fuzz/data_fuzz.h"

#include "api/change_text.h"
#include "base/assert.h"
#include "base/text.h"
#include "platform/files.h"
#include "profile/profiler.h"
#include "serde/files/import_encoder.h"
#include "serde/record_file.h"
#include "services/components/jars/archives.h"
#include "session/admin/changes/change_log.h"
#include "session/admin/changes/change_values.h"
#include "session/contexts/client_properties.h"
#include "session/contexts/properties_file.h"
#include "session/local/snapshots/snapshot_file.h"

#include <fstream>

namespace fuzz {
namespace {

namespace fs = std::filesystem;

class ScratchFolder {
public:
    ScratchFolder() {
        std::string name = fs::temp_directory_path() / "riparium-fuzz-XXXXXX";
        const bool is_created = platform::create_unique_folder(name);
        RIPARIUM_ASSERT(is_created, "there is no temporary folder");
        path_ = name;
    }
    ~ScratchFolder() {
        std::error_code ignored;
        fs::remove_all(path_, ignored);
    }
    ScratchFolder(const ScratchFolder&) = delete;
    ScratchFolder& operator=(const ScratchFolder&) = delete;

    const fs::path& path() const { return path_; }
    fs::path write(const std::string& name, std::string_view content) const {
        std::ofstream(path_ / name, std::ios::binary) << content;
        return path_ / name;
    }

private:
    fs::path path_;
};

/// The keys and values, or nothing if the file is refused.
using ImportedRecords = std::optional<std::vector<std::pair<serde::Payload, serde::Payload>>>;

ImportedRecords records_in(std::string_view rest, serde::RecordForm form, std::size_t piece_bytes) {
    const auto read = [&](std::span<char> buffer) -> base::Result<std::size_t> {
        const std::size_t count = rest.copy(buffer.data(), std::min(buffer.size(), piece_bytes));
        rest.remove_prefix(count);
        return count;
    };
    serde::RecordFile file(read, {.form = form});
    serde::ImportEncoder encoder({}, {});

    ImportedRecords records(std::in_place);
    for (serde::RecordDraft record;;) {
        const auto has_record = file.next(record);
        if (has_record && !*has_record) return records;
        if (!has_record || !encoder.encode(record)) return std::nullopt;
        records->emplace_back(record.key, record.value);
    }
}

void import_into_new_folder(const fs::path& file) {
    const ScratchFolder parent;
    const bool is_imported = local::import_snapshot(file, parent.path() / "data").has_value();

    const auto entries = std::distance(fs::directory_iterator(parent.path()), {});
    RIPARIUM_ASSERT(entries == (is_imported ? 1 : 0), "an import has left a file outside its folder");
}

} // namespace

void read_record_file(const std::uint8_t* data, std::size_t size) {
    using enum serde::RecordForm;
    const std::string_view text = base::as_text({data, size});

    for (const serde::RecordForm form : {automatic, nul_delimited, json, json_values, csv}) {
        RIPARIUM_ASSERT(records_in(text, form, size + 1) == records_in(text, form, 7 + size / 64),
                        "the records depend on how the input arrives");
    }
}

void profile_records(const std::uint8_t* data, std::size_t size) {
    const std::vector<std::string> lines = base::split(base::as_text({data, size}), '\n');
    profile::RecordChunk chunk;
    for (const std::string& line : lines) {
        const std::int64_t offset = std::ssize(chunk.records);
        chunk.records.push_back({{}, base::as_bytes(line), offset, offset * 3'600'000});
    }

    using enum profile::Measure::Kind;
    profile::Query query{.wants_fields = true, .split_by = "$.a"};
    query.summary = {.by = {"$.a", "day"},
                     .measures = {{sum, "$.n"}, {mean, "$.n"}, {max, "$.n"}, {distinct, "$.n"}}};

    const auto run = [](std::size_t count, const auto& task) {
        for (std::size_t index = 0; index < count; ++index) task(index);
    };
    auto profiler = profile::Profiler::create(std::move(query), {}, 2);
    RIPARIUM_ASSERT(profiler, "the query is refused");
    if (profiler->add({&chunk, 1}, run)) (void)profiler->result(run);
}

void read_client_properties(const std::uint8_t* data, std::size_t size) {
    const auto properties = contexts::parse_properties(base::as_text({data, size}));
    if (!properties) return;

    (void)contexts::unknown_properties(*properties);
    for (const auto& [key, value] : *properties) {
        (void)contexts::check_single_property(key, value);
        (void)contexts::is_secret_property(key, value);
    }
}

void read_change_log(const std::uint8_t* data, std::size_t size) {
    const ScratchFolder folder;
    folder.write(admin::change_log_name, base::as_text({data, size}));

    admin::ChangeLog log;
    log.load(folder.path());
    for (const api::Change& change : log.changes()) {
        (void)api::change_title(change).english();
        (void)api::values_text(change).english();
        if (api::undo_obstacle(change).empty() && change.plan_id == 0) (void)admin::inverse_of(change);
    }

    const std::int64_t id = log.add({.action = "CreateTopics"});
    admin::ChangeLog again;
    again.load(folder.path());
    RIPARIUM_ASSERT(id == 0 || (again.find(id) && again.find(id)->action == "CreateTopics"),
                    "a change is lost");
}

void import_snapshot(const std::uint8_t* data, std::size_t size) {
    const std::string_view text = base::as_text({data, size});
    const ScratchFolder sources;
    import_into_new_folder(sources.write("raw", text));

    std::vector<std::pair<std::string, fs::path>> entries;
    for (const std::string& entry : base::split(text, '\f')) {
        const std::size_t end = entry.find('\n');
        if (end == std::string::npos || entries.size() == 32) break;
        entries.emplace_back(entry.substr(0, end),
                             sources.write(std::to_string(entries.size()), entry.substr(end + 1)));
    }

    try {
        if (!components::write_tar(sources.path() / "packed", entries, {})) return;
    } catch (const fs::filesystem_error&) {
        return; // An archive cannot have such a path.
    }
    import_into_new_folder(sources.path() / "packed");
}

} // namespace fuzz
