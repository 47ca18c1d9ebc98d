// ripariumctl cluster clone: creates a local cluster that resembles another one.

#include "api/commands/lifecycle_commands.h"
#include "api/documents/dump_gaps.h"
#include "api/documents/placement.h"
#include "api/rows/schema_registry_row.h"
#include "app/cluster_copy.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/cluster_reference.h"
#include "app/ctl/cluster_runner.h"
#include "app/ctl/output.h"
#include "app/ctl/progress.h"
#include "app/ctl/quantities.h"
#include "app/ctl/records/copy_reporter.h"
#include "app/ctl/table.h"
#include "base/log.h"
#include "session/local/cluster_deletion.h"
#include "session/local/topology/document.h"

#include <fmt/format.h>
#include <iostream>

namespace ctl {

namespace {

/// A folder stands for a file of the same name inside it.
std::filesystem::path clone_file_at(const std::filesystem::path& destination) {
    if (local::has_document_extension(destination)) return destination;
    std::error_code error;
    std::filesystem::path folder = std::filesystem::absolute(destination, error).lexically_normal();
    if (!folder.has_filename()) folder = folder.parent_path();
    return destination / (folder.filename().string() + local::document_suffix);
}

struct ClonedRecords {
    std::int64_t copied = 0, left_out = 0, groups = 0;
};

base::Result<ClonedRecords> copy_newest_records(const api::ClusterRef& source, const std::string& data_dir,
                                                api::CopyOptions options) {
    if (options.newest_records > 0) options.topic_patterns = {".*"};
    options.verify = false;
    options.fills_clone = true;

    CopyReporter reporter;
    std::stop_source stop;
    const auto on_progress = [&](const api::CopyProgress& progress) {
        if (is_copy_interrupted()) stop.request_stop();
        reporter.update(progress);
    };
    const api::CopyProgress end =
        app::copy_cluster(source, {data_dir, {}}, options, stop.get_token(), on_progress);
    reporter.update(end);
    if (end.phase != api::CopyPhase::finished) return base::Error(base::ErrorCategory::other, end.failure);

    ClonedRecords records{.copied = copied_records(end), .groups = end.groups};
    for (const api::TopicCopyProgress& topic : end.topics) records.left_out += topic.skipped;
    return records;
}

/// Starts the clone once, which creates its resources, and stops it again.
base::Result<ClonedRecords> populate_clone(const std::filesystem::path& file, const api::LocalDocument& clone,
                                           const api::ClusterRef& source, const api::CopyOptions& copy,
                                           const std::string& master_key) {
    base::log::start(base::log::Level::error);
    local::EmbeddedOptions options;
    options.document = file;
    options.data_dir = local::default_data_dir(file);
    options.master_key = master_key;

    std::optional<ProgressLine> line(std::in_place);
    line->update("Creating the cluster");
    ClusterRunner runner(*clone.document.layout, options);
    if (const auto started = runner.execute(api::StartCluster{}); !started) return started.error();

    line->update("Placing the replicas");
    api::ApplyResources place;
    place.placement = clone.placement;
    const auto placed = runner.request(std::move(place));
    if (!placed) return placed.error();
    line.reset();
    for (const api::ResourceChange& warning : placed->changes)
        std::cerr << "Warning: " << printable(warning.note) << '\n';

    if (copy.newest_records == 0 && !copy.schemas) return ClonedRecords();
    return copy_newest_records(source, options.data_dir.string(), copy);
}

void clone_cluster(const Invocation& call) {
    const auto from = call.value("--from");
    if (!from) throw UsageError("cluster clone requires --from CLUSTER.");
    const auto records = integer(call.value("--records").value_or("0"));
    if (!records || *records < 0) throw UsageError("--records must be a number of records per topic.");
    if (call.has("--mask") && *records == 0) throw UsageError("--mask requires --records.");
    if (call.has("--keep") && *records == 0) throw UsageError("--keep requires --records.");
    const auto source = unwrap<UsageError>(parse_cluster_reference(*from));
    std::error_code error;
    const std::filesystem::path file = clone_file_at(call.arguments[0]);
    const std::filesystem::path data_dir = local::default_data_dir(file);
    for (const auto& path : {file, data_dir}) {
        if (std::filesystem::exists(std::filesystem::symlink_status(path, error)))
            throw Failure(fmt::format("{} exists. Delete it, or choose another name.", path.string()));
    }

    const ClusterSelection selection = selection_of(source);
    const auto rows = selection.context ? BlockingSession::Rows::without : BlockingSession::Rows::with;
    BlockingSession session(selection, rows, std::chrono::minutes(10));
    const auto dump = session.request(api::DumpResources{});
    if (!dump) throw OneLineFailure(fmt::format("{}: {}", *from, dump.error().detail));

    const std::string master_key = call.value("--master-key").value_or("");
    if (session.rows().cluster.security.at_rest && master_key.empty()) {
        throw OneLineFailure(fmt::format(
            "{} is encrypted at rest, so its clone must be too. Add --master-key FILE. No clone was created.",
            *from));
    }

    auto complete = api::check_complete(*dump, api::DumpUse::clone);
    if (complete && *records > 0) complete = api::check_records_readable(*dump);
    if (!complete)
        throw OneLineFailure(fmt::format("{}: {} No clone was created.", *from, complete.error().detail));

    api::LocalDocument clone = api::clone_of(*dump, file.stem().string());
    const std::string without_groups = api::omitted_groups_note(*dump, *records > 0);
    if (!without_groups.empty()) clone.notes.push_back(without_groups);
    for (const std::string& warning : dump->warnings) std::cerr << "Warning: " << printable(warning) << '\n';
    for (const std::string& note : clone.notes) std::cerr << "Note: " << printable(note) << '\n';

    // A clone cannot be resumed, so an interrupted one is removed.
    catch_copy_interrupt(SecondInterrupt::is_ignored);
    const bool is_folder_new = std::filesystem::create_directories(file.parent_path(), error);
    unwrap(local::save_cluster_document(file, clone.document));

    const auto& topics = *clone.document.resources.topics;
    api::CopyOptions copy;
    copy.schemas = clone.document.layout->features.is_enabled(api::schema_registry_setting);
    copy.newest_records = topics.empty() ? 0 : *records;
    copy.groups = copy.newest_records > 0 && without_groups.empty();
    copy.masks = call.values("--mask");
    copy.kept_fields = call.values("--keep");
    const auto copied = populate_clone(file, clone, source, copy, master_key);
    if (!copied || is_copy_interrupted()) {
        const std::string cause = is_copy_interrupted() ? "Interrupted." : printable(copied.error().detail);
        const bool removed = local::delete_cluster_files(file, data_dir).has_value();
        if (is_folder_new) std::filesystem::remove(file.parent_path(), error);
        throw Failure(cause + (removed ? " No clone was created."
                                       : " Delete the incomplete clone before you try again."));
    }

    const std::string left_out =
        copied->left_out > 0 ? ", and left out " + pluralize(copied->left_out, "record") : "";
    const std::string groups =
        copied->groups > 0 ? ", with the offsets of " + pluralize(copied->groups, "group") : "";
    const std::string key_option = master_key.empty() ? "" : " --master-key " + master_key;
    report_done(fmt::format("Cloned {} and {}{}{}. Start the cluster with: ripariumctl serve {}{}",
                            pluralize(std::ssize(topics), "topic"), pluralize(copied->copied, "record"),
                            groups, left_out, file.string(), key_option));
}

} // namespace

Commands clone_commands() {
    return {
        {"cluster clone",
         "FILE",
         "Create a local cluster with another cluster's brokers, topics, placement and ACLs",
         Target::no_cluster,
         clone_cluster,
         {{"--from", "CLUSTER",
           "The cluster to clone: a context, a data folder or the name of a running cluster"},
          {"--records", "N",
           "Also copy the newest N records of each topic, and each group's lag within them"},
          {"--master-key", "FILE",
           "Encrypt the clone with the master key in this file (created if missing). "
           "Required if the source is an encrypted local cluster"},
          {"--keep", "FIELD",
           "Keep only this field of the records, "
           "and replace all others with pseudonyms (recommended for production data)",
           true},
          {"--mask", "FIELD", "Replace this field of the records with a pseudonym, as copy does", true}},
         "FILE is the cluster file to create, or a folder for it. The data is stored next to that file. "
         "The source is only read. The clone keeps the broker IDs, racks, replicas and preferred leaders, "
         "and the command lists what had to differ. Schemas are copied with their IDs. "
         "Users are not cloned, because their passwords cannot be read.\n"
         "  ripariumctl cluster clone --from production rehearsal.yaml --records 1000 --keep status --keep "
         "total"},
    };
}

} // namespace ctl
