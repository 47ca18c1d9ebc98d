// MSK access control: SCRAM secrets, the cluster policy and VPC connections.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/msk/description.h"
#include "kafka/iam/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

std::string scram_username_of(const Secret* secret) {
    const auto login = secret ? secret->scram_credentials() : std::nullopt;
    return login && !login->password.empty() ? login->username : "";
}

/// Returns why the secret cannot be associated, or an empty string if it can.
std::string secret_error(const Call& call, const std::string& arn,
                         const std::vector<std::string>& associated) {
    const auto& secrets = call.store().secrets_manager.secrets;
    const Secret* secret = find_in(secrets, arn);
    if (!secret || secret->deleted) return "The secret does not exist.";
    if (std::ranges::count(associated, arn) > 0)
        return "The provided secret is already associated with this cluster.";
    if (!secret->name.starts_with("AmazonMSK_")) return "The name of the secret must begin with AmazonMSK_.";
    const KmsKey* key = call.store().kms.find(secret->kms_key);
    if (secret->kms_key.empty() || (key && key->aws_managed))
        return "The secret must be encrypted with a customer managed key.";
    // A secret without a value is accepted. Terraform sets the value in parallel, which on AWS happens long
    // before the cluster is ready.
    const std::string username = scram_username_of(secret);
    if (username.empty() && !secret->current.id.empty())
        return R"(The secret must be JSON: {"username": "...", "password": "..."}.)";
    for (const std::string& other : associated)
        if (!username.empty() && scram_username_of(find_in(secrets, other)) == username)
            return "Another secret of this cluster has this username.";
    return associated.size() < 1000 ? "" : "A cluster can have at most 1000 users.";
}

template <bool associate>
JsonObject batch_update_scram_secrets(Call& call) {
    Cluster& cluster = cluster_of(call);
    running_reconciler(call, cluster);
    const auto provisioned = live_cluster_info(call.gateway, cluster).provisioned;
    const auto secret_arns = texts_at(call.in, "secretArnList");
    if (secret_arns.empty() || secret_arns.size() > 10)
        throw_bad_request("secretArnList", "Specify 1 to 10 secrets.");
    if (associate && !(provisioned && msk::listeners_of(*provisioned).scram))
        throw_bad_request("clusterArn", "SASL/SCRAM is not turned on for this cluster.");
    if (associate) check_partitions(call, cluster, provisioned->instance_type);
    std::vector<std::string>& secrets = cluster.secret_arns;
    JsonArray unprocessed;
    for (const std::string& arn : secret_arns) {
        const std::string problem = associate ? secret_error(call, arn, secrets)
                                    : std::erase(secrets, arn) > 0
                                        ? ""
                                        : "The provided secret is not associated with this cluster.";
        if (!problem.empty())
            unprocessed.push_back(
                JsonObject{{"secretArn", arn}, {"errorCode", "InvalidSecretArn"}, {"errorMessage", problem}});
        else if (associate)
            secrets.push_back(arn);
    }
    return {{"clusterArn", call.text("clusterArn")}, {"unprocessedScramSecrets", unprocessed}};
}

JsonObject put_cluster_policy(Call& call) {
    Cluster& cluster = cluster_of(call, false);
    if (call.text("currentVersion") != cluster.policy_version)
        throw_bad_request(
            "currentVersion",
            "The version of the cluster policy isn't current. Check the current version and try again.");
    if (const auto policy = iam::Policy::parse(call.text("policy"), iam::Policy::Kind::resource); !policy)
        throw_bad_request("policy", policy.error().detail);
    cluster.policy = call.text("policy");
    cluster.policy_version = 'K' + random_id(13);
    return {{"currentVersion", cluster.policy_version}};
}

JsonObject get_cluster_policy(Call& call) {
    const Cluster& cluster = cluster_of(call);
    if (cluster.policy.empty()) throw_not_found("clusterArn", "The cluster has no policy.");
    return {{"currentVersion", cluster.policy_version}, {"policy", cluster.policy}};
}

JsonObject delete_cluster_policy(Call& call) {
    get_cluster_policy(call);
    Cluster& cluster = cluster_of(call);
    cluster.policy.clear();
    cluster.policy_version.clear();
    return {};
}

// There are no VPCs locally, so connections are only stored and listed.

const VpcConnection& connection_of(const Call& call) {
    const VpcConnection* found = find_in(call.store().msk.connections, call.text("arn"));
    if (!found) throw_not_found("arn", "The VPC connection does not exist.");
    return *found;
}

JsonObject create_connection(Call& call) {
    const std::string name = cluster_by_arn(call, call.text("targetClusterArn"), false).info.name;
    VpcConnection connection;
    call.read(connection);
    call.read("clientSubnets", connection.subnets);
    check_tags(connection.tags);
    resolve_network(call, connection.subnets, connection.security_groups);
    connection.arn =
        call.arn("kafka", fmt::format("vpc-connection/{}/{}/{}-1", iam::account_id, name, random_uuid()));
    connection.creation_time = iam::iso_time(call.now);
    call.store().msk.connections[connection.arn] = connection;
    JsonObject out = only(call.in, {"authentication", "vpcId", "clientSubnets", "securityGroups", "tags"});
    base::merge(out, {{"vpcConnectionArn", connection.arn},
                      {"creationTime", connection.creation_time},
                      {"state", "CREATING"}});
    return out;
}

JsonObject delete_connection(Call& call) {
    connection_of(call);
    call.store().msk.connections.erase(call.text("arn"));
    return {{"vpcConnectionArn", call.text("arn")}, {"state", "DELETING"}};
}

JsonObject reject_connection(Call& call) {
    const Cluster& cluster = cluster_of(call, false);
    VpcConnection* connection = find_in(call.store().msk.connections, call.text("vpcConnectionArn"));
    if (!connection || connection->cluster_arn != cluster.info.arn)
        throw_bad_request("vpcConnectionArn", "The cluster has no such VPC connection.");
    connection->state = VpcConnectionState::rejected;
    return {};
}

JsonObject list_connections(Call& call) {
    JsonArray all;
    for (const auto& [arn, connection] : call.store().msk.connections)
        all.push_back(only(to_json(connection), {"vpcConnectionArn", "targetClusterArn", "creationTime",
                                                 "authentication", "vpcId", "state"}));
    return call.page("vpcConnections", all);
}

JsonObject list_client_connections(Call& call) {
    const Cluster& cluster = cluster_of(call, false);
    JsonArray all;
    for (const auto& [arn, connection] : call.store().msk.connections)
        if (connection.cluster_arn == cluster.info.arn)
            all.push_back(JsonObject{{"vpcConnectionArn", arn},
                                     {"creationTime", connection.creation_time},
                                     {"authentication", connection.authentication},
                                     {"state", base::enum_name(connection.state)},
                                     {"owner", iam::account_id}});
    return call.page("clientVpcConnections", all);
}

} // namespace

std::vector<Operation> access_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource connection{Resource::Type::arn, "arn"};
    return {
        {"BatchAssociateScramSecret", rest_json, writes,
         needs("kafka:BatchAssociateScramSecret", cluster_resource), batch_update_scram_secrets<true>},
        {"BatchDisassociateScramSecret", rest_json, writes,
         needs("kafka:BatchDisassociateScramSecret", cluster_resource), batch_update_scram_secrets<false>},
        {"ListScramSecrets", rest_json, reads, needs("kafka:ListScramSecrets", cluster_resource),
         [](Call& call) { return call.page("secretArnList", base::array_of(cluster_of(call).secret_arns)); }},
        {"PutClusterPolicy", rest_json, writes, needs_on_cluster_policy("kafka:PutClusterPolicy"),
         put_cluster_policy},
        {"GetClusterPolicy", rest_json, reads, needs_on_cluster_policy("kafka:GetClusterPolicy"),
         get_cluster_policy},
        {"DeleteClusterPolicy", rest_json, writes, needs_on_cluster_policy("kafka:DeleteClusterPolicy"),
         delete_cluster_policy},
        {"CreateVpcConnection", rest_json, writes, needs("kafka:CreateVpcConnection", any_resource),
         create_connection},
        {"DescribeVpcConnection", rest_json, reads, needs("kafka:DescribeVpcConnection", connection),
         [](Call& call) { return to_json(connection_of(call)); }},
        {"DeleteVpcConnection", rest_json, writes, needs("kafka:DeleteVpcConnection", connection),
         delete_connection},
        {"ListVpcConnections", rest_json, reads, needs("kafka:ListVpcConnections", any_resource),
         list_connections},
        {"ListClientVpcConnections", rest_json, reads,
         needs("kafka:ListClientVpcConnections", cluster_resource), list_client_connections},
        {"RejectClientVpcConnection", rest_json, writes,
         needs("kafka:RejectClientVpcConnection", cluster_resource), reject_connection},
    };
}

} // namespace gateway
