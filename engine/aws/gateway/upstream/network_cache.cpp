#include "aws/gateway/upstream/network_cache.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/call.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/upstream/upstream.h"
#include "io/net/network_rules.h"
#include "services/aws_sdk/service_call.h"

#include <charconv>
#include <fmt/format.h>
#include <pugixml.hpp>

namespace gateway {
namespace {

/// Returns the zero-based index of a subnet's AZ from its ID, such as "use1-az4", or else from its name.
std::int64_t subnet_az_index(std::string_view id, std::string_view name) {
    std::int64_t number = 0;
    if (const std::size_t at = id.rfind("-az"); at != id.npos)
        std::from_chars(id.data() + at + 3, id.data() + id.size(), number);
    if (number == 0 && !name.empty()) number = name.back() - 'a' + 1;
    return std::clamp<std::int64_t>(number - 1, 0, 25);
}

/// Brokers have only IPv4 addresses, and no client is in a prefix list, so other sources allow nobody.
std::vector<net::IngressRule> tcp_rules_of(pugi::xml_node group) {
    std::vector<net::IngressRule> rules;
    for (const pugi::xml_node permission : group.child("ipPermissions")) {
        const std::string_view protocol = permission.child_value("ipProtocol");
        const bool is_tcp = protocol == "tcp" || protocol == "6";
        if (!is_tcp && protocol != "-1") continue;

        const auto port = [&](const char* name, int otherwise) {
            const int number = is_tcp ? permission.child(name).text().as_int(-1) : -1;
            return static_cast<std::uint16_t>(number < 0 ? otherwise : std::min(number, 65535));
        };
        for (const auto& [list, member] : {std::pair{"ipRanges", "cidrIp"}, {"groups", "groupId"}}) {
            for (const pugi::xml_node source : permission.child(list))
                rules.push_back({source.child_value(member), port("fromPort", 0), port("toPort", 65535)});
        }
    }

    return rules;
}

/// Returns whether the emulator lacks EC2 or the operation. After any other error, the rules are unknown.
bool is_missing_ec2_operation(const pipelines::AwsError& error) {
    if (error.status != 400 && error.status != 404 && error.status != 405) return false;

    // A response without an error code is named after its status.
    for (const char* code :
         {"InvalidAction", "UnknownOperation", "UnknownOperationException", "UnknownService",
          "UnsupportedOperation", "NotImplemented", "MethodNotAllowed", "HTTP 404", "HTTP 405"}) {
        if (error.code == code) return true;
    }
    return false;
}

/// Returns why the upstream could not be asked, or an empty string.
std::string read_upstream_network(const pipelines::AwsClient& aws, const std::stop_token& stop,
                                  UpstreamNetwork& network) {
    pugi::xml_document subnets, groups;
    for (const auto& [action, document] :
         {std::pair{"DescribeSubnets", &subnets}, {"DescribeSecurityGroups", &groups}}) {
        const auto response =
            aws.send("ec2",
                     {.method = "POST",
                      .url = "/",
                      .headers = {{"content-type", "application/x-www-form-urlencoded"}},
                      .body = aws_sdk::query_string({{"Action", action}, {"Version", "2016-11-15"}})},
                     stop);
        if (!response && is_missing_ec2_operation(response.error())) continue;
        if (!response && response.error().status / 100 == 4) {
            return fmt::format("The emulator refused {} with {}: {} Check that it allows this call for the "
                               "access key 'test', and try again.",
                               action, response.error().code, response.error().message);
        }
        if (!response) return response.error().message;
        if (!document->load_buffer(response->body.data(), response->body.size()))
            return fmt::format("The emulator's response to {} is not valid XML.", action);
    }

    for (const pugi::xml_node item : subnets.document_element().child("subnetSet")) {
        network.subnets[item.child_value("subnetId")] = {
            item.child_value("vpcId"), item.child_value("cidrBlock"),
            subnet_az_index(item.child_value("availabilityZoneId"), item.child_value("availabilityZone"))};
    }
    for (const pugi::xml_node item : groups.document_element().child("securityGroupInfo")) {
        network.groups[item.child_value("groupId")] = {
            item.child_value("vpcId"), item.child_value("groupName") == std::string_view("default"),
            tcp_rules_of(item)};
    }
    return {};
}

/// On AWS, a default group begins with a rule for its own members. The user's own emulator may omit it.
void allow_members_of_default_groups(UpstreamNetwork& network) {
    for (auto& [id, group] : network.groups)
        if (group.is_default) group.rules.push_back({id});
}

/// An emulator deletes a group that a cluster uses, or forgets everything when it restarts. The cluster then
/// keeps its last rules. Returns whether the store has changed.
bool update_network(Ec2Store& ec2, const std::string& region, UpstreamNetwork network) {
    UpstreamNetwork& stored = ec2.upstream_networks[region];
    for (const auto& subnet : stored.subnets)
        if (ec2.upstream_ids.contains(subnet.first)) network.subnets.insert(subnet);

    for (const auto& [id, group] : stored.groups) {
        const auto shares_vpc = [&vpc = group.vpc](const auto& subnet) { return subnet.second.vpc == vpc; };
        if (ec2.upstream_ids.contains(id) ||
            (group.is_default && std::ranges::any_of(network.subnets, shares_vpc)))
            network.groups.emplace(id, group);
        if (!network.groups.contains(id)) ec2.lost_groups.insert(id);
    }

    return std::exchange(stored, network) != network;
}

/// Returns the subnets and the security groups that were named when the cluster was created.
std::pair<std::vector<std::string>, std::vector<std::string>>
network_ids_of(const msk::ClusterInfo& cluster) {
    if (cluster.provisioned) return {cluster.provisioned->subnets, cluster.provisioned->security_groups};
    if (!cluster.serverless || cluster.serverless->vpc_configs.empty()) return {};
    std::vector<std::string> groups;
    for (const msk::VpcConfig& vpc : cluster.serverless->vpc_configs) {
        if (vpc.security_groups)
            groups.insert(groups.end(), vpc.security_groups->begin(), vpc.security_groups->end());
    }
    return {cluster.serverless->vpc_configs.front().subnets, groups};
}

} // namespace

net::IngressPolicy ingress_policy(const Ec2Store& ec2, const msk::ClusterInfo& cluster, bool strict) {
    static const UpstreamNetwork unknown;
    const UpstreamNetwork* known = find_in(ec2.upstream_networks, std::string(iam::region_of(cluster.arn)));
    const UpstreamNetwork& network = known ? *known : unknown;
    const auto [subnets, groups] = network_ids_of(cluster);
    if (subnets.empty()) return {};
    net::IngressPolicy policy{.groups = groups, .local_client = {subnets.front(), {}}};
    std::string default_group = Ec2Store::default_security_group;
    if (const UpstreamNetwork::Subnet* first = find_in(network.subnets, subnets.front())) {
        for (const auto& [id, subnet] : network.subnets)
            if (subnet.vpc == first->vpc) policy.subnets[id] = subnet.cidr;
        for (const auto& [id, group] : network.groups)
            if (group.vpc == first->vpc && group.is_default) default_group = id;
    }
    policy.local_client.groups = {default_group};
    if (groups.empty()) policy.groups = {default_group};

    const auto has_existed = [&](const std::string& id) {
        return network.groups.contains(id) || ec2.upstream_ids.contains(id) || ec2.lost_groups.contains(id);
    };
    if (!strict && std::ranges::none_of(policy.groups, has_existed)) {
        net::IngressPolicy open;
        open.placeholders = groups;
        std::erase(open.placeholders, std::string(Ec2Store::default_security_group));
        return open;
    }

    for (const std::string& id : policy.groups) {
        const UpstreamNetwork::Group* group = find_in(network.groups, id);
        if (group) policy.rules.insert(policy.rules.end(), group->rules.begin(), group->rules.end());
        if (!group && id == Ec2Store::default_security_group) policy.rules.push_back({id});
        if (!group && id == Ec2Store::default_security_group && id != default_group)
            policy.local_client.groups.push_back(id);
    }
    return policy;
}

base::Result<> check_service_ingress(AwsGateway& gateway, const std::string& cluster_arn,
                                     const ServiceRoute& route, std::uint16_t port) {
    const AccountStore& store = gateway.store();
    const Cluster& cluster = store.msk.clusters.at(cluster_arn);
    if (cluster.adopted) return {}; // It has no security groups.

    const net::IngressPolicy policy = ingress_policy(store.ec2, cluster.info, store.settings.strict);
    if (route.kind == ServiceRoute::Kind::private_link && !policy.is_closed(port)) return {};

    net::Placement client{policy.local_client.subnet, policy.groups};
    if (route.kind == ServiceRoute::Kind::own_interfaces) client = route.placement;
    if (client.groups.empty() && !client.subnet.empty()) client.groups = policy.local_client.groups;

    const std::string missing = policy.missing_rule("127.0.0.1", client, port);
    if (missing.empty()) return {};
    return base::Error(base::ErrorCategory::permission_denied,
                       fmt::format("The cluster's security groups block the connection: {}. Add the rule "
                                   "with 'aws ec2 authorize-security-group-ingress'.",
                                   missing));
}

void check_network_change(AwsGateway& gateway, const std::string& operation,
                          const base::JsonObject& parameters) {
    for (const auto& [name, value] : parameters) {
        if (!std::string_view(name).ends_with("CidrIp") || !value.is_string()) continue;
        const std::string cidr(value.get_string());
        if (cidr.find('/') == cidr.npos || !net::NetworkRules().set({{net::NetworkRule(cidr, 0, 65535)}}))
            throw_api_error("InvalidParameterValue", fmt::format("CIDR block {} is malformed", cidr));
    }

    if (operation != "DeleteSecurityGroup" && operation != "DeleteSubnet") return;
    const std::string id = base::text_at(parameters, operation == "DeleteSubnet" ? "SubnetId" : "GroupId");
    for (const auto& [arn, cluster] : gateway.store().msk.clusters) {
        const auto [subnets, groups] = network_ids_of(cluster.info);
        if (std::ranges::count(subnets, id) + std::ranges::count(groups, id) > 0) {
            throw_api_error(
                "DependencyViolation",
                fmt::format("resource {} has a dependent object. Delete its MSK cluster first.", id));
        }
    }
}

void NetworkCache::refresh(const std::string& region, Callback then) {
    ++regions_[region].in_flight;

    const auto apply = [this, region, then = std::move(then), number = ++regions_[region].started](
                           const UpstreamNetwork& network, const std::string& failure) {
        Region& state = regions_[region];
        --state.in_flight;
        if (number > state.applied) state.failed = !failure.empty();
        if (!failure.empty()) return then(failure);

        if (number > state.applied) {
            state.applied = number;
            if (update_network(gateway_.store().ec2, region, network)) gateway_.save_progress();
        }

        const std::shared_ptr<void> applied(nullptr, [loop = &gateway_.loop(), then](void*) {
            if (loop->on_loop()) loop->post([then] { then({}); });
        });
        for (const auto& [arn, cluster] : gateway_.store().msk.clusters) {
            if (ClusterReconciler* reconciler = gateway_.reconciler(arn))
                reconciler->push_account_state(applied);
        }
    };

    gateway_.upstream().run_in_background(
        [apply, is_component = gateway_.upstream().url().empty(),
         aws = gateway_.upstream().client(region)](const std::stop_token& stop) -> Upstream::Continuation {
            UpstreamNetwork network;
            const std::string failure = read_upstream_network(aws, stop, network);
            if (!is_component) allow_members_of_default_groups(network);
            return [apply, network, failure] { apply(network, failure); };
        });
}

void NetworkCache::on_tick() {
    constexpr std::int64_t poll_seconds = 5;
    if (ticks_++ % poll_seconds != 0) return;

    const Ec2Store& ec2 = gateway_.store().ec2;
    for (const auto& [arn, cluster] : gateway_.store().msk.clusters) {
        const auto [subnets, groups] = network_ids_of(cluster.info);
        const auto is_upstream = [&](const std::string& id) { return ec2.upstream_ids.contains(id); };
        if (std::ranges::none_of(groups, is_upstream) && std::ranges::none_of(subnets, is_upstream)) continue;

        const std::string region(iam::region_of(arn));
        // The user's own emulator can be changed without the gateway.
        const bool may_be_stale = !gateway_.upstream().url().empty() || regions_[region].failed ||
                                  !ec2.upstream_networks.contains(region);
        if (may_be_stale && regions_[region].in_flight == 0 && gateway_.upstream().may_have_resources())
            refresh(region, [](const std::string&) {});
    }
}

} // namespace gateway
