#include "session/local/faults/loss_list.h"
#include "session/local/topology/data_format.h"

#include <boost/json.hpp>

namespace local {

namespace json = boost::json;

namespace {

json::object loss_state_to_json(const PartitionLossState& entry) {
    json::object object{{"topic", entry.topic.text()},
                        {"partition", entry.partition},
                        {"epoch", entry.leader_epoch},
                        {"committed", entry.committed}};
    if (entry.lost != api::RecordLoss{}) {
        object["lost"] = {{"committed", entry.lost.committed},
                          {"uncommitted", entry.lost.uncommitted},
                          {"end", entry.lost.end},
                          {"at", entry.lost.at_ms}};
    }

    return object;
}

/// Throws on invalid JSON; the caller catches the exception.
PartitionLossState loss_state_from_json(const json::value& from) {
    PartitionLossState entry;
    const auto topic = base::Uuid::parse(json::value_to<std::string>(from.at("topic")));
    if (!topic) throw std::invalid_argument("invalid topic ID");

    entry.topic = *topic;
    entry.partition = from.at("partition").to_number<std::int32_t>();
    entry.leader_epoch = from.at("epoch").to_number<std::int32_t>();
    entry.committed = from.at("committed").to_number<std::int64_t>();

    if (const json::value* lost = from.as_object().if_contains("lost")) {
        entry.lost.committed = lost->at("committed").to_number<std::int64_t>();
        entry.lost.uncommitted = lost->at("uncommitted").to_number<std::int64_t>();
        entry.lost.end = lost->at("end").to_number<std::int64_t>();
        entry.lost.at_ms = lost->at("at").to_number<std::int64_t>();
    }
    return entry;
}

} // namespace

base::Result<> save_losses(platform::Disk& disk, const std::filesystem::path& data_dir,
                           const std::vector<PartitionLossState>& partitions) {
    json::array rows;
    for (const PartitionLossState& entry : partitions) rows.push_back(loss_state_to_json(entry));
    const json::object root{{"version", loss_list_version}, {"partitions", std::move(rows)}};
    const std::string text = json::serialize(root) + "\n";
    return platform::replace_file(disk, data_dir / loss_list_name, base::as_bytes(text), true);
}

base::Result<std::vector<PartitionLossState>> load_losses(platform::Disk& disk,
                                                          const std::filesystem::path& data_dir) {
    std::vector<PartitionLossState> partitions;
    const auto path = data_dir / loss_list_name;
    if (!disk.exists(path)) return partitions;
    const auto content = platform::read_file(disk, path);
    if (!content) return content.error();

    try {
        const json::value root = json::parse(base::as_text(*content));
        if (const auto supported =
                base::check_stored_version(path.string(), root.as_object(), loss_list_version);
            !supported)
            return supported.error();
        for (const json::value& entry : root.at("partitions").as_array())
            partitions.push_back(loss_state_from_json(entry));
    } catch (const std::exception& error) {
        return base::Error(base::ErrorCategory::corruption, error.what());
    }
    return partitions;
}

} // namespace local
