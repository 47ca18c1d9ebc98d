// ripariumctl cluster snapshot ...

#include "api/commands/snapshot_commands.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "app/ctl/table.h"

#include <filesystem>
#include <fmt/format.h>

namespace ctl {

namespace {

boost::json::value snapshot_json(const api::Snapshot& snapshot) {
    if (!snapshot.damage.empty()) return {{"name", snapshot.name}, {"damage", snapshot.damage}};
    return {{"name", snapshot.name},
            {"time_ms", snapshot.time_ms},
            {"bytes", snapshot.bytes},
            {"pause_ms", snapshot.pause_ms}};
}

void snapshot_create(const Invocation& call) {
    const auto snapshot =
        BlockingSession(call).ask(api::CreateSnapshot{call.arguments.empty() ? "" : call.arguments[0]});
    if (call.wants_json()) print_json(snapshot_json(snapshot));
    report_done(fmt::format("Saved the snapshot {}.", snapshot.name));
}

void snapshot_list(const Invocation& call) {
    Table table{"NAME", "TIME", "SIZE"};
    boost::json::array all;
    for (const api::Snapshot& snapshot : BlockingSession(call).ask(api::ListSnapshots{}).snapshots) {
        all.push_back(snapshot_json(snapshot));
        if (snapshot.damage.empty()) {
            table.row(
                {snapshot.name, time_text(snapshot.time_ms), api::Text::bytes(snapshot.bytes).english()});
        } else
            table.row({snapshot.name, "-", snapshot.damage});
    }
    print_result(call, all, all.empty() ? "There are no snapshots.\n" : table.text());
}

void snapshot_restore(const Invocation& call) {
    BlockingSession cluster(call);
    const std::string& name = call.arguments[0];
    const auto present = cluster.ask(api::ListSnapshots{});

    // For an unknown name, the command itself has the message.
    if (std::ranges::contains(present.snapshots, name, &api::Snapshot::name)) {
        for (const api::Text& note : api::restore_consequences(present))
            report_done(printable(note.english()));
        confirm(call, fmt::format("Restore the snapshot {}?", name));
    }

    const auto replaced = cluster.ask(api::RestoreSnapshot{name});
    report_done(fmt::format("Restored the snapshot {}. To undo that, restore {}.", name, replaced.name));
}

void snapshot_delete(const Invocation& call) {
    BlockingSession cluster(call);
    confirm(call, fmt::format("Delete {}? This cannot be undone.",
                              pluralize(std::ssize(call.arguments), "snapshot")));
    for (const std::string& name : call.arguments)
        cluster.execute(api::DeleteSnapshot{name}, fmt::format("Deleted the snapshot {}.", name));
}

void snapshot_export(const Invocation& call) {
    const std::string& file = call.arguments[1];
    if (std::error_code error; std::filesystem::exists(file, error))
        confirm(call, fmt::format("Replace {}?", file));

    const api::ExportSnapshot command{call.arguments[0], std::filesystem::absolute(file),
                                      call.has("--with-secrets")};
    BlockingSession(call).execute(command,
                                  fmt::format("Exported the snapshot {} to {}.", command.name, file));
}

} // namespace

Commands snapshot_commands() {
    return {
        {"cluster snapshot create",
         "[NAME]",
         "Save the state of a local cluster at one instant",
         Target::local_cluster,
         snapshot_create,
         {output_option},
         "A snapshot has the layout, records, transactions, groups, schemas, users, ACLs and settings. "
         "It shares unchanged files with the cluster, which can be running or stopped.\n"
         "  ripariumctl cluster snapshot create before-test"},
        {"cluster snapshot list",
         "",
         "List the snapshots of a local cluster",
         Target::local_cluster,
         snapshot_list,
         {output_option},
         "SIZE counts all replicas, including the files that a snapshot shares.\n"
         "  ripariumctl cluster snapshot list"},
        {"cluster snapshot restore",
         "NAME",
         "Return a local cluster to a snapshot",
         Target::local_cluster,
         snapshot_restore,
         {yes_option},
         "The present state is saved as a snapshot first. A running cluster restarts at the same addresses.\n"
         "  ripariumctl cluster snapshot restore before-test --yes"},
        {"cluster snapshot delete",
         "NAME...",
         "Delete snapshots",
         Target::local_cluster,
         snapshot_delete,
         {yes_option},
         "  ripariumctl cluster snapshot delete before-test"},
        {"cluster snapshot export",
         "NAME FILE",
         "Write a snapshot to one file",
         Target::local_cluster,
         snapshot_export,
         {{"--with-secrets", "",
           "Include the private keys, and the settings and topics that can hold passwords"},
          yes_option},
         "`serve --snapshot FILE` and `run --snapshot FILE` open it as a new cluster. "
         "So does the window, if its name ends with .riparium-snapshot.\n"
         "  ripariumctl cluster snapshot export before-test bug.riparium-snapshot"},
    };
}

} // namespace ctl
