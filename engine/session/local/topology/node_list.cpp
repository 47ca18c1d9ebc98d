#include "session/local/topology/node_list.h"

#include "base/text.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/local/document/layout_section.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/document.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/format.h>
#include <stdexcept>

namespace local {

namespace json = boost::json;
using base::Error;
using base::ErrorCategory;
using base::Result;

namespace {

constexpr std::size_t max_node_list_bytes = 1U << 20U;
constexpr const char* reset_key = "reset";

NodeList::Node node_of(api::NodeKind kind, const node::Config& config) {
    NodeList::Node node;
    node.ref = {kind, config.id.value};
    node.name = config.name;
    node.az = config.rack;
    node.endpoint = config.endpoint;
    return node;
}

/// A layout has the format of a document. Throws if it is missing or invalid.
api::ClusterLayout read_layout(const json::value& from, const char* key) {
    const json::value* found = from.as_object().if_contains(key);
    if (!found || !found->is_object() || !found->get_object().contains("azs"))
        throw std::invalid_argument(fmt::format("the member {} is missing or incomplete", key));

    auto layout = parse_document(json::serialize(*found));
    if (!layout) throw std::invalid_argument(fmt::format("{}: {}", key, layout.error().detail));
    return std::move(*layout);
}

/// Returns an empty object if the file cannot be read.
json::object read_node_list_object(platform::Disk& disk, const std::filesystem::path& path) {
    const auto content = platform::read_file(disk, path, max_node_list_bytes);
    return base::parse_object(content ? base::as_text(*content) : "").value_or(json::object());
}

/// An added IAM listener does not count, because --aws opens it without the user's choice of listeners.
bool has_chosen_listeners(const api::ListenerPlan& running, api::ListenerPlan declared) {
    declared.iam |= running.iam;
    return std::ranges::any_of(api::listener_kinds, [&](api::ListenerKind kind) {
        return running.is_open(kind) != declared.is_open(kind);
    });
}

/// Throws on invalid JSON; the caller catches the exception.
NodeList read(const json::value& from) {
    NodeList list;
    list.cluster = json::value_to<std::string>(from.at("cluster"));

    for (const json::value& entry : from.at("nodes").as_array()) {
        NodeList::Node& node = list.nodes.emplace_back();
        const bool broker = entry.at("kind").as_string() == "broker";
        node.ref.kind = broker ? api::NodeKind::broker : api::NodeKind::controller;
        node.ref.id = entry.at("id").to_number<std::int32_t>();
        node.name = json::value_to<std::string>(entry.at("name"));
        node.az = json::value_to<std::string>(entry.at("az"));
        node.endpoint.host = json::value_to<std::string>(entry.at("host"));
        node.endpoint.port = entry.at("port").to_number<std::uint16_t>();

        // Validate both values, because the name becomes part of file names and the node listens on the host.
        if (node.name != fmt::format("{}-{}", broker ? "broker" : "controller", node.ref.id))
            throw std::invalid_argument("a node's name does not match its id");
        if (!base::is_loopback_ipv4(node.endpoint.host) ||
            node.endpoint.host.find_first_not_of("0123456789.") != std::string::npos)
            throw std::invalid_argument("a node's host is not a loopback address");
    }

    for (const auto& [key, value] : from.at("settings").as_object())
        list.settings[std::string(key)] = json::value_to<std::string>(value);
    if (const json::value* id = from.as_object().if_contains("cluster_id"))
        list.cluster_id = json::value_to<std::string>(*id);

    if (const json::value* time = from.as_object().if_contains("restored_ms"))
        list.restored_ms = time->to_number<std::int64_t>();
    list.layout = read_layout(from, "layout");
    list.document = read_layout(from, "document");
    if (const json::value* file = from.as_object().if_contains("document_file"))
        list.document_file = json::value_to<std::string>(*file);
    if (const json::value* keys = from.as_object().if_contains("document_keys"))
        for (const json::value& key : keys->as_array()) list.document_keys.emplace(key.as_string());

    // The stored document spells out the defaults of its time. Today's default counts as an edit of the file,
    // and so closes plaintext, unless the user has chosen other listeners since.
    if (has_chosen_listeners(list.layout->listeners, list.document->listeners))
        list.document = declared_layout(list);
    return list;
}

} // namespace

api::ClusterLayout declared_layout(const NodeList& list) {
    api::ClusterLayout layout = *list.document;
    if (!list.document_keys.empty() && !list.document_keys.contains("listeners.plaintext"))
        apply_plaintext_default(layout.listeners);
    return layout;
}

NodeList node_list_of(const api::ClusterLayout& layout, const NodePlan& plan) {
    NodeList list;
    list.cluster = layout.name;
    list.layout = layout;

    for (const auto& config : plan.brokers) list.nodes.push_back(node_of(api::NodeKind::broker, config));
    for (const auto& config : plan.controllers)
        list.nodes.push_back(node_of(api::NodeKind::controller, config));

    if (!plan.brokers.empty()) list.settings = plan.brokers.front().settings;
    if (!plan.brokers.empty()) list.cluster_id = plan.brokers.front().cluster_id.text();
    return list;
}

KnownAddresses addresses_of(const NodeList& list) {
    KnownAddresses known;
    for (const NodeList::Node& node : list.nodes) known.emplace(node.ref, node.endpoint);
    return known;
}

Result<> save_node_list(platform::Disk& disk, const std::filesystem::path& data_dir, const NodeList& list) {
    json::array nodes;
    for (const NodeList::Node& node : list.nodes) {
        nodes.push_back({{"kind", node.ref.kind == api::NodeKind::broker ? "broker" : "controller"},
                         {"id", node.ref.id},
                         {"name", node.name},
                         {"az", node.az},
                         {"host", node.endpoint.host},
                         {"port", node.endpoint.port}});
    }

    json::object settings;
    for (const auto& [key, value] : list.settings) settings[key] = value;

    json::object root{{"version", data_folder_version},
                      {"cluster", list.cluster},
                      {"nodes", std::move(nodes)},
                      {"settings", std::move(settings)}};
    root["cluster_id"] = list.cluster_id;
    if (list.restored_ms > 0) root["restored_ms"] = list.restored_ms;
    if (list.layout) root["layout"] = json::parse(print_document(*list.layout));
    if (list.document) root["document"] = json::parse(print_document(*list.document));
    if (!list.document_file.empty()) root["document_file"] = list.document_file;
    if (!list.document_keys.empty()) root["document_keys"] = json::value_from(list.document_keys);

    const auto path = data_dir / node_list_name;
    const json::object before = disk.exists(path) ? read_node_list_object(disk, path) : json::object();
    for (const auto& [key, value] : before) {
        const bool is_unknown = key != "document_file" && key != "document_keys" && key != reset_key;
        if (is_unknown) root.emplace(key, value);
    }
    // Most starts change nothing, and reading the file is faster than syncing it.
    if (root == before) return {};

    const std::string text = json::serialize(root) + "\n";
    if ((list.layout && has_secret(*list.layout)) || (list.document && has_secret(*list.document)))
        return platform::write_private_file(path, text);
    return platform::replace_file(disk, path, base::as_bytes(text), true);
}

Error lost_node_list_error(const std::filesystem::path& data_dir, std::string_view cause) {
    return {ErrorCategory::io,
            fmt::format("{} {}, so the cluster's listeners and access rules are unknown. Restore it from a "
                        "backup. To start with those of a cluster file or a preset, which may be wider, "
                        "write {{\"{}\": true}} to it.",
                        (data_dir / node_list_name).string(), cause, reset_key)};
}

bool asks_for_reset(platform::Disk& disk, const std::filesystem::path& data_dir) {
    return base::flag_at(read_node_list_object(disk, data_dir / node_list_name), reset_key);
}

Result<NodeList> load_node_list(platform::Disk& disk, const std::filesystem::path& data_dir) {
    const auto path = data_dir / node_list_name;
    if (!disk.exists(path)) {
        return Error(
            ErrorCategory::invalid_argument,
            fmt::format("{} is not the data folder of a cluster that was ever started.", data_dir.string()));
    }
    const auto content = platform::read_file(disk, path, max_node_list_bytes);
    if (!content) return content.error();

    try {
        const json::value root = json::parse(base::as_text(*content));
        if (const auto supported =
                base::check_stored_version(path.string(), root.as_object(), data_folder_version);
            !supported)
            return supported.error();
        return read(root);
    } catch (const std::exception& error) {
        const std::string_view cause = error.what(); // Boost appends its own source location in brackets.
        return lost_node_list_error(data_dir,
                                    fmt::format("cannot be read ({})", cause.substr(0, cause.find(" ["))));
    }
}

Result<api::ClusterLayout> load_stored_layout(const std::filesystem::path& data_dir) {
    if (const auto supported = check_folder_format(data_dir); !supported) return supported.error();

    platform::PosixDisk disk;
    auto list = load_node_list(disk, data_dir);
    if (list) return declared_layout(*list);
    if (disk.exists(data_dir / node_list_name) && !asks_for_reset(disk, data_dir)) return list.error();

    return Error(ErrorCategory::invalid_argument,
                 data_dir.string() +
                     " does not record the layout of a cluster. Also specify a cluster file or --preset.");
}

} // namespace local
