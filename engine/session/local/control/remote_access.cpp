#include "session/local/control/remote_access.h"

#include "base/json/members.h"
#include "base/log.h"
#include "platform/posix_disk.h"
#include "platform/private_files.h"
#include "session/ipc/codec.h"
#include "session/local/control/cluster_registry.h"
#include "session/local/control/control_socket.h"
#include "session/local/security/admin_connection.h"
#include "session/local/topology/address_registry.h"
#include "session/local/topology/node_list.h"

#include <fmt/format.h>
#include <fstream>

namespace local {

namespace fs = std::filesystem;

namespace {

// Any other request is an address of the cluster.
constexpr const char *describe_request = "describe", *session_request = "session";
constexpr const char* attached_marker = "attached";
/// The owner's tools read these files of the data folder. The CA's key is not among them.
constexpr const char* mirrored_files[] = {node_list_name, "security/ca.pem", "security/trusted.pem",
                                          "security/owner.pem", "security/owner.key"};

std::string build_name(const std::string& version) {
    return fmt::format("{} (protocol {:x})", version, ipc::fingerprint());
}

/// The listeners of the brokers, and the REST APIs of the schema registry, Connect and SQL. Empty unless the
/// brokers share one range 127.N.0.0/16.
std::set<net::Endpoint> attachable_endpoints(const NodeList& list) {
    constexpr std::uint16_t service_ports[] = {8081, 8083, 8088};

    std::set<net::Endpoint> all;
    std::set<std::int32_t> ranges;
    for (const NodeList::Node& node : list.nodes) {
        const auto place = net::address_parts_of(node.endpoint);
        if (!place || !list.layout) return {};
        ranges.insert(place->range);

        if (node.ref.kind != api::NodeKind::broker) continue;
        node::Config broker{.endpoint = node.endpoint};
        configure_listeners(broker, *list.layout);
        for (const node::Listener& listener : broker.listeners) all.insert(listener.endpoint);

        for (const std::uint16_t port : service_ports)
            all.emplace(fmt::format("127.{}.0.1", place->range), port);
    }

    return ranges.size() == 1 ? all : std::set<net::Endpoint>();
}

net::TunnelServer::Route route_remote_request(const fs::path& data_dir, const std::string& version,
                                              const std::string& request) {
    if (request == session_request) {
        const auto socket = connect_control_socket(data_dir);
        return {.socket = socket ? *socket : -1};
    }

    if (request == describe_request) {
        (void)load_admin_connection(data_dir); // Issues or renews the owner's certificate.

        base::JsonObject description{{"build", build_name(version)}};
        for (const char* name : mirrored_files) {
            if (std::ifstream file(data_dir / name); file)
                description[name] = std::string(std::istreambuf_iterator<char>(file), {});
        }
        return {base::json_text(description)};
    }
    platform::PosixDisk disk;
    const auto list = load_node_list(disk, data_dir);
    const auto target = net::Endpoint::parse(request);
    if (!list || !target || !attachable_endpoints(*list).contains(*target)) return {};
    return {.target = *target};
}

fs::path attachment_folder(const net::Endpoint& server) {
    std::string name = fmt::format("{}-{}", server.host, server.port);
    std::ranges::replace(name, '/', '_');
    return AddressRegistry::default_path().parent_path() / "attached" / name;
}

} // namespace

base::Result<std::unique_ptr<net::TunnelServer>>
open_remote_access(const fs::path& data_dir, const std::string& token, const std::string& version) {
    auto server = std::make_unique<net::TunnelServer>(token);
    const auto opened = server->listen({"0.0.0.0", remote_access_port},
                                       std::bind_front(route_remote_request, data_dir, version));
    if (!opened)
        return base::Error(opened.error(), opened.error().detail + " Free that port, or set no token.");
    return server;
}

base::Result<> check_not_attached(const fs::path& folder) {
    if (std::error_code error; folder.empty() || !fs::exists(folder / attached_marker, error)) return {};
    return base::Error(
        base::ErrorCategory::refused,
        fmt::format("This needs the cluster's files, but {} is only an attachment. Do it where the "
                    "cluster runs, for example with 'docker exec'.",
                    folder.string()));
}

Attachment::Attachment(const net::Endpoint& server, const std::string& token, std::string version)
    : version_(std::move(version)), folder_(attachment_folder(server)), tunnel_(server, token) {}

Attachment::~Attachment() {
    if (std::error_code ignored; lock_) fs::remove_all(folder_, ignored);
}

base::Result<> Attachment::refresh() {
    const auto text = tunnel_.request(describe_request);
    if (!text) {
        return base::Error(
            text.error(),
            text.error().detail +
                (text.error().is(base::ErrorCategory::network)
                     ? fmt::format(" Start the container with RIPARIUM_TOKEN, and publish its port {}.",
                                   remote_access_port)
                     : " Set RIPARIUM_TOKEN to the value that the container has."));
    }
    if (lock_ && *text == description_) return {};

    const base::JsonObject description = base::parse_object(*text).value_or(base::JsonObject());
    if (const std::string build = base::text_at(description, "build"); build != build_name(version_)) {
        return base::Error(
            base::ErrorCategory::not_supported,
            fmt::format("The cluster runs Riparium {:.60}, and this is {}. Use the same version for both.",
                        build, build_name(version_)));
    }

    base::Result<> done = lock_ ? base::Result<>() : create_folder();
    if (done && !lock_)
        return {}; // Another process serves the folder. This one takes over when that one ends.

    for (const char* name : mirrored_files) {
        if (const base::Json* content = description.if_contains(name);
            done && content && content->is_string())
            done = platform::write_private_file(folder_ / name, content->get_string());
    }
    if (done) done = forward_addresses();
    if (!done) return base::Error(base::ErrorCategory::aborted, done.error().detail);

    ClusterRegistry().add(folder_);
    description_ = *text;
    return {};
}

base::Result<> Attachment::create_folder() {
    if (!folder_.is_absolute())
        return base::Error(base::ErrorCategory::io, "There is no home folder. Set HOME.");

    std::error_code ignored;
    fs::create_directories(folder_.parent_path(), ignored);
    for (const fs::path& folder : {folder_, folder_ / "security"})
        if (auto made = platform::make_private_folder(folder); !made) return made;
    auto lock = platform::PosixDisk().lock(folder_ / ".lock");
    if (!lock) return exists(folder_ / attached_marker, ignored) ? base::Result<>() : lock.error();
    lock_ = std::move(*lock);
    if (auto marked = platform::write_private_file(folder_ / attached_marker, ""); !marked) return marked;
    fs::remove(folder_ / control_socket_name, ignored); // A killed process leaves it behind.
    return tunnel_.forward(fs::path(SocketPath(folder_).text), session_request);
}

base::Result<> Attachment::forward_addresses() {
    platform::PosixDisk disk;
    auto list = load_node_list(disk, folder_);
    const auto endpoints = list ? attachable_endpoints(*list) : std::set<net::Endpoint>();
    if (endpoints.empty()) {
        return base::Error(base::ErrorCategory::unavailable,
                           "The cluster has no addresses of its own. Read its log.");
    }

    list->document_file.clear(); // It is a path of another machine.
    if (auto saved = save_node_list(disk, folder_, *list); !saved) return saved;

    const std::int32_t range = net::address_parts_of(*endpoints.begin())->range;
    if (std::exchange(range_, range) != range) claim_ = net::RangeClaim(range);
    if (!claim_.is_acquired()) {
        return base::Error(
            base::ErrorCategory::unavailable,
            fmt::format(
                "A cluster on this machine already uses the addresses 127.{}.0.0/16. Stop it, or start "
                "one of the two with --new-addresses.",
                range));
    }

    for (const net::Endpoint& endpoint : endpoints) {
        if (forwarded_.insert(endpoint).second) {
            if (const auto opened = tunnel_.forward(endpoint, endpoint.text()); !opened) {
                base::log::warn("cluster",
                                "{} Clients of that address may reach another program. Stop that program, "
                                "and attach again.",
                                opened.error().detail);
            }
        }
    }
    return {};
}

} // namespace local
