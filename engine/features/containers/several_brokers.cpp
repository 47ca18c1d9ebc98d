#include "features/containers/several_brokers.h"

#include "base/json/members.h"
#include "base/text.h"
#include "features/containers/kafka_environment.h"
#include "kafka/metadata/configs/configs.h"
#include "session/contexts/properties_file.h"
#include "session/local/topology/node_plan.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace containers {
namespace {

bool names_any_container(std::string_view host) {
    return host.empty() || host == "localhost" || host == "0.0.0.0" || base::is_loopback_ipv4(host);
}

/// Whether a network alias can provide this name.
bool is_service_name(std::string_view host) {
    return !names_any_container(host) && host.find_first_not_of("0123456789.") != host.npos &&
           host.find_first_of(":{") == host.npos && !host.ends_with(".internal");
}

ImageSetting find_image_setting(const ImageSettings& settings, std::initializer_list<const char*> keys) {
    for (const char* key : keys)
        if (settings.by_key.contains(key)) return settings.by_key.at(key);
    return {};
}

/// Returns HOST:PORT of each item, such as "1@kafka:9093".
std::vector<std::string> servers_in_setting(std::string_view list) {
    std::vector<std::string> servers = setting_items(base::lower_case(list));
    for (std::string& server : servers) server.erase(0, server.rfind('@') + 1);
    return servers;
}

std::string host_of_server(const std::string& server) {
    return server.substr(0, server.rfind(':'));
}

std::string kubernetes_evidence(const ContainerInputs& inputs, const ImageSettings& settings) {
    const std::string ordinal = inputs.host_name.substr(inputs.host_name.rfind('-') + 1);
    if (ordinal.size() <= 2 && metadata::parse_integer(ordinal).value_or(0) > 0)
        return fmt::format("{}: This pod is not the first of its StatefulSet.", inputs.host_name);

    const ImageSetting id = find_image_setting(settings, {"broker.id"});
    const std::int64_t number = metadata::parse_integer(id.value).value_or(0);
    if (settings.by_key.contains("zookeeper.connect") && number >= 2 && number <= 9)
        return id.source + ": This pod is not the first broker of its ZooKeeper.";
    return "";
}

/// Keeps each port for the first that wants it. The others, and a 0, get one that nobody wants.
void make_ports_distinct(const std::vector<std::uint16_t*>& ports) {
    std::set<std::uint16_t> taken;
    for (std::uint16_t* port : ports)
        if (!taken.insert(*port).second) *port = 0;

    std::uint16_t spare = 10'201;
    for (std::uint16_t* port : ports) {
        for (; *port == 0; ++spare)
            if (!taken.contains(spare)) *port = spare;
    }
}

/// One listener of the replacing service, with a port for each broker.
struct MergedListener {
    std::string name, protocol, host;
    bool is_for_host = false; ///< Clients reach it through published ports.
    std::vector<std::uint16_t> bound{}, advertised{};
};

/// The first broker keeps the ports of this container.
std::vector<MergedListener> merge_listeners(const ContainerConfig& config, std::size_t count) {
    std::vector<MergedListener> merged;
    for (const local::PublishedListener& own : config.listeners) {
        MergedListener listener{own.advertised.name, local::listener_name(own.kind), own.advertised.host};
        listener.is_for_host = !is_service_name(listener.host) || own.advertised.port != own.bound.port;

        listener.advertised = {own.advertised.port};
        listener.advertised.resize(count);
        merged.push_back(std::move(listener));
    }

    // Only a published port can be mapped to another, so the listeners for containers choose first.
    std::ranges::stable_sort(merged, {}, &MergedListener::is_for_host);
    std::vector<std::uint16_t*> host_ports, container_ports;
    for (MergedListener& listener : merged) {
        for (std::uint16_t& port : listener.advertised)
            if (listener.is_for_host) host_ports.push_back(&port);
    }
    make_ports_distinct(host_ports);

    for (MergedListener& listener : merged) {
        listener.bound = listener.advertised;
        for (std::uint16_t& port : listener.bound) container_ports.push_back(&port);
    }
    make_ports_distinct(container_ports);
    return merged;
}

/// Returns the names under which the other services know the brokers. The first names the new service.
std::vector<std::string> broker_service_names(const ContainerConfig& config,

                                              const std::vector<MergedListener>& listeners) {
    std::vector<std::string> names;
    const auto add = [&](const std::string& host) {
        if (is_service_name(host) && std::ranges::count(names, host) == 0) names.push_back(host);
    };

    for (const MergedListener& listener : listeners)
        if (!listener.is_for_host) add(listener.host);
    for (const std::string& host : config.membership.voter_hosts) add(host);
    if (names.empty()) add("kafka");
    return names;
}

std::string compose_variable_line(const std::string& name, const std::string& value) {
    std::string quoted;
    for (const char c : base::json_text(base::Json(value))) quoted.append(c == '$' ? 2 : 1, c);
    return fmt::format("\n      {}: {}", name, quoted);
}

std::string carried_variable_lines(const ContainerConfig& config) {
    std::map<std::string, std::string> settings = config.broker_config;
    settings.emplace("min.insync.replicas", "1"); // Kafka's default. A preset has MSK's.
    settings.insert(config.image_config.begin(), config.image_config.end());

    std::string lines;
    std::set<std::string> secrets = config.user_sources;
    for (const auto& [key, value] : settings) {
        if (contexts::is_secret_property(key, value))
            secrets.insert(image_variable_of(key));
        else
            lines += compose_variable_line(image_variable_of(key), value);
    }

    if (config.cluster_id) lines += compose_variable_line("CLUSTER_ID", config.cluster_id->text());
    for (const std::string& source : secrets)
        lines += fmt::format("\n      # Copy {} from the old service.", source);
    return lines;
}

std::string replacing_service(const ContainerConfig& config) {
    const std::string preset = config.membership.voter_hosts.size() > 3 ? "ha6" : "ha";
    const auto listeners = merge_listeners(config, api::preset(preset)->broker_count());
    const auto names = broker_service_names(config, listeners);

    std::vector<std::string> bound, advertised, protocols, ports;
    for (const MergedListener& listener : listeners) {
        bound.push_back(fmt::format("{}://:{}", listener.name, fmt::join(listener.bound, "/")));
        protocols.push_back(listener.name + ':' + listener.protocol);
        if (!listener.is_for_host) {
            advertised.push_back(
                fmt::format("{}://{}:{}", listener.name, names.front(), fmt::join(listener.bound, "/")));
            continue;
        }

        advertised.push_back(
            fmt::format("{}://{}:{}", listener.name, listener.host, fmt::join(listener.advertised, "/")));
        const char* const address = names_any_container(listener.host) ? "127.0.0.1:" : "";
        for (std::size_t i = 0; i < listener.bound.size(); ++i)
            ports.push_back(fmt::format("{}{}:{}", address, listener.advertised[i], listener.bound[i]));
    }

    const auto list = [](const std::vector<std::string>& items) {
        return fmt::format("{}", fmt::join(items, ","));
    };
    std::string service = fmt::format("services:\n  {}:\n    image: localhost/riparium\n", names.front());
    service += fmt::format("    networks:\n      default:\n        aliases: {}\n", names);
    service += fmt::format("    ports: {}\n    environment:", ports);
    service += compose_variable_line("RIPARIUM_PRESET", preset);
    service += compose_variable_line("KAFKA_LISTENERS", list(bound));
    service += compose_variable_line("KAFKA_ADVERTISED_LISTENERS", list(advertised));
    service += compose_variable_line("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", list(protocols));

    // The volume may hold a cluster of one broker, from a container whose settings showed no other.
    service += compose_variable_line("KAFKA_LOG_DIRS", config.log_dir + '/' + preset);
    return service + carried_variable_lines(config);
}

} // namespace

ClusterMembership read_cluster_membership(const ContainerInputs& inputs, const ImageSettings& settings) {
    ClusterMembership membership;
    if (inputs.variable("RIPARIUM_STANDALONE") == "true") return membership;

    const ImageSetting voters =
        find_image_setting(settings, {"controller.quorum.voters", "controller.quorum.bootstrap.servers"});
    const ImageSetting roles = find_image_setting(settings, {"process.roles"});
    const ImageSetting replicas = find_image_setting(settings, {"offsets.topic.replication.factor"});
    for (const std::string& server : servers_in_setting(voters.value))
        membership.voter_hosts.push_back(host_of_server(server));

    const bool is_pod = inputs.variables.contains("KUBERNETES_SERVICE_HOST");
    const bool has_separate_controller =
        base::lower_case(roles.value) == "broker" && !membership.voter_hosts.empty();

    if (membership.voter_hosts.size() > 1)
        membership.evidence = voters.source + ": The quorum has several nodes.";
    else if (has_separate_controller && (is_pod || !is_service_name(membership.voter_hosts.front())))
        membership.evidence = roles.source + ": The controller is another node.";
    else if (!inputs.has_layout && metadata::parse_integer(replicas.value).value_or(1) > 1)
        membership.evidence = replicas.source + ": A value above 1 needs several brokers.";
    else if (is_pod)
        membership.evidence = kubernetes_evidence(inputs, settings);

    // Such brokers do not name each other.
    const ImageSetting shared =
        has_separate_controller ? voters : find_image_setting(settings, {"zookeeper.connect"});
    if (membership.evidence.empty() && !shared.value.empty()) {
        membership.warning =
            shared.source +
            ": This container is a whole cluster, and shares no records with other brokers that have this "
            "setting. For three brokers, run one container with RIPARIUM_PRESET=ha.";
    }
    return membership;
}

std::string several_brokers_error(const ContainerConfig& config) {
    std::string text = config.membership.evidence;
    text += " Riparium runs all brokers in one container, so each of these would be a separate cluster. "
            "If that is intended, set RIPARIUM_STANDALONE=true.\n";
    if (config.has_layout)
        return text + "Otherwise keep one container, and remove its settings for a quorum.";

    text +=
        "Otherwise replace all brokers and controllers with the service below, and name it in each "
        "depends_on. "
        "Give it the first broker's networks and volumes. In Kubernetes, run one pod with these variables.\n";
    text += "Add the other brokers' names to its aliases, and use their ports if your clients need them.\n";
    return text + '\n' + replacing_service(config);
}

} // namespace containers
