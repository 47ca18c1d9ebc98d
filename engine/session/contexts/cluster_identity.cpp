#include "session/contexts/cluster_identity.h"

#include "base/text.h"
#include "platform/private_files.h"
#include "session/contexts/context_store.h"
#include "session/contexts/files.h"

#include <algorithm>
#include <fmt/format.h>

namespace contexts {
namespace {

/// The file has three lines: the bootstrap servers, `accepted` and `refused`.
struct ClusterIdRecord {
    std::string accepted, refused;
    bool operator==(const ClusterIdRecord&) const = default;
};

/// A broker can send any bytes as its cluster ID.
std::string sanitized_cluster_id(const std::string& id) {
    constexpr std::size_t max_length = 256;
    std::string text = id.substr(0, max_length);
    std::ranges::replace_if(text, [](char c) { return c <= ' ' || c > '~'; }, '?');
    return text;
}

/// Returns an empty path unless the context is saved with these bootstrap servers.
std::filesystem::path cluster_id_file(const api::Context& context) {
    if (context.name.empty()) return {};
    const ContextStore store;
    const auto saved = store.list();
    if (!saved) return {};
    const auto found = std::ranges::find(*saved, context.name, &api::Context::name);
    if (found == saved->end() || found->bootstrap_servers != context.bootstrap_servers) return {};
    return store.state_folder(context.name) / "cluster-id";
}

ClusterIdRecord read_cluster_id(const std::filesystem::path& file, const api::Context& context) {
    const auto text = read_small_file(file);
    const std::string heading = context.bootstrap_servers + '\n';
    if (!text || !text->starts_with(heading)) return {};
    std::vector<std::string> lines = base::split(text->substr(heading.size()), '\n');
    lines.resize(2);
    return {sanitized_cluster_id(lines[0]), sanitized_cluster_id(lines[1])};
}

base::Result<> write_cluster_id(const std::filesystem::path& file, const api::Context& context,
                                const ClusterIdRecord& record) {
    std::error_code ignored; // make_private_folder() reports the failure.
    std::filesystem::create_directories(file.parent_path().parent_path(), ignored);
    if (const auto made = platform::make_private_folder(file.parent_path()); !made) return made;
    return platform::write_private_file(
        file, fmt::format("{}\n{}\n{}\n", context.bootstrap_servers, record.accepted, record.refused));
}

} // namespace

base::Result<> check_cluster_id(const api::Context& context, const std::string& cluster_id,
                                const std::string& previous_id) {
    if (cluster_id.empty()) return {};

    const std::string id = sanitized_cluster_id(cluster_id);
    const std::filesystem::path file = cluster_id_file(context);
    const ClusterIdRecord stored = file.empty() ? ClusterIdRecord() : read_cluster_id(file, context);

    ClusterIdRecord record = stored;
    if (record.accepted.empty())
        record.accepted = previous_id.empty() ? id : sanitized_cluster_id(previous_id);
    record.refused = id == record.accepted ? "" : id;

    // A full disk must not prevent the connection. The next one records the ID.
    if (!file.empty() && record != stored) (void)write_cluster_id(file, context, record);
    if (record.refused.empty()) return {};

    const std::string next_step =
        file.empty() ? "connect again."
                     : fmt::format("save the connection settings again in the window, or run: ripariumctl "
                                   "context set {} --accept-cluster-id",
                                   context.name);
    return base::Error(kafka::ErrorCode::inconsistent_cluster_id,
                       fmt::format("{} now leads to a different cluster: its ID is {}, but was {} "
                                   "(INCONSISTENT_CLUSTER_ID). Check the address. To use the new cluster, {}",
                                   context.bootstrap_servers, id, record.accepted, next_step));
}

std::string recorded_cluster_id(const api::Context& context) {
    const std::filesystem::path file = cluster_id_file(context);
    return file.empty() ? "" : read_cluster_id(file, context).accepted;
}

base::Result<std::string> accept_refused_cluster_id(const api::Context& context) {
    const std::filesystem::path file = cluster_id_file(context);
    const std::string id = file.empty() ? "" : read_cluster_id(file, context).refused;
    if (id.empty()) return id;
    if (const auto written = write_cluster_id(file, context, {id, ""}); !written) return written.error();
    return id;
}

} // namespace contexts
