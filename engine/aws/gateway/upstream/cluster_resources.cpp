#include "aws/gateway/upstream/cluster_resources.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/network_cache.h"
#include "aws/gateway/upstream/upstream.h"
#include "base/text.h"
#include "kafka/iam/sigv4.h"

#include <fmt/format.h>

namespace gateway {
namespace {

struct ResourceLookup {
    std::set<std::string> subnets, security_groups, buckets;
};

/// The operations keep these members at different depths.
void collect_resource_ids(const Json& value, ResourceLookup& ids) {
    if (value.is_array())
        for (const Json& item : value.get_array()) collect_resource_ids(item, ids);
    if (!value.is_object()) return;

    const JsonObject& object = value.get_object();
    for (const char* key : {"clientSubnets", "subnetIds", "subnets"})
        for (std::string& id : texts_at(object, key)) ids.subnets.insert(std::move(id));
    for (const char* key : {"securityGroups", "securityGroupIds"})
        for (std::string& id : texts_at(object, key)) ids.security_groups.insert(std::move(id));
    for (const char* key : {"brokerLogs.s3", "authorizerLogs.s3", "workerLogDelivery.s3"}) {
        if (const JsonObject& s3 = object_at(object, key); flag_at(s3, "enabled"))
            ids.buckets.insert(text_at(s3, "bucket"));
    }

    for (const auto& member : object) {
        if (member.key() != "tags" && member.key() != "connectorConfiguration")
            collect_resource_ids(member.value(), ids);
    }
}

/// What the upstream said. `failure` is why it could not be asked.
struct LookupResult {
    std::string failure;
    std::vector<std::string> missing_buckets;
};

void apply_lookup(const Call& call, const ResourceLookup& ids, const LookupResult& found) {
    if (!found.failure.empty()) {
        throw ApiError{503,
                       "ServiceUnavailableException",
                       "The request's subnets, security groups and bucket could not be looked up. " +
                           found.failure,
                       {}};
    }

    Ec2Store& ec2 = call.store().ec2;
    if (const UpstreamNetwork* network = find_in(ec2.upstream_networks, call.region)) {
        for (const std::string& id : ids.subnets) {
            if (const UpstreamNetwork::Subnet* subnet = find_in(network->subnets, id)) {
                ec2.subnet_azs[id] = subnet->az;
                ec2.upstream_ids.insert(id);
            }
        }
        for (const std::string& id : ids.security_groups) {
            if (network->groups.contains(id)) {
                ec2.security_groups.insert(id);
                ec2.upstream_ids.insert(id);
            }
        }
    }

    for (const std::string& id : ids.subnets) {
        if (const auto error = missing_subnet_error(call, id)) throw *error;
    }
    if (!found.missing_buckets.empty()) {
        throw_bad_request("bucket", fmt::format("The bucket '{}' does not exist. Create it first.",
                                                found.missing_buckets[0]));
    }
}

void run_after_lookup(const std::shared_ptr<Call>& call, const ResourceLookup& ids,
                      const LookupResult& found) {
    call->gateway.run(call, [&](Call& again) {
        apply_lookup(again, ids, found);
        return again.operation->run(again);
    });
}

void look_up_buckets(const std::shared_ptr<Call>& call, const ResourceLookup& ids) {
    Upstream& upstream = call->gateway.upstream();
    if (ids.buckets.empty() || !upstream.is_available()) return run_after_lookup(call, ids, {});

    upstream.run_in_background([call, ids, aws = upstream.client(call->region)](
                                   const std::stop_token& stop) -> Upstream::Continuation {
        LookupResult found;
        for (const std::string& bucket : ids.buckets) {
            const auto response =
                aws.send("s3", {.method = "HEAD", .url = '/' + base::percent_encoded(bucket)}, stop);
            if (response) continue;
            found.missing_buckets.push_back(bucket);
            if (response.error().status / 100 != 4) found.failure = response.error().message;
        }

        return [call, ids, found] { run_after_lookup(call, ids, found); };
    });
}

} // namespace

std::optional<ApiError> missing_subnet_error(const Call& call, const std::string& id) {
    const Ec2Store& ec2 = call.store().ec2;
    const UpstreamNetwork* network = find_in(ec2.upstream_networks, call.region);
    if (ec2.is_own(id) || (network && network->subnets.contains(id))) return std::nullopt;

    return ApiError{
        400,
        std::string(call.service->invalid),
        fmt::format(
            "The subnet '{}' does not exist. Create it, or choose one from `aws ec2 describe-subnets`.", id),
        {}};
}

void run_with_upstream_resources(const std::shared_ptr<Call>& call) {
    ResourceLookup ids;
    if (call->service->name.starts_with("kafka") && !call->operation->is_read_only())
        collect_resource_ids(call->in, ids);

    // Without an emulator, nobody can create a subnet, so resolve_network() accepts any ID.
    const auto needs_no_lookup = [&](const std::string& id) {
        return call->store().ec2.is_own(id) || !call->gateway.upstream().is_available();
    };
    std::erase_if(ids.subnets, needs_no_lookup);
    std::erase_if(ids.security_groups, needs_no_lookup);
    ids.buckets.erase("");

    // A component that this account has never used has no subnets, so it is not started for them.
    if ((ids.subnets.empty() && ids.security_groups.empty()) ||
        !call->gateway.upstream().may_have_resources())
        return look_up_buckets(call, ids);
    call->gateway.network_cache().refresh(call->region, [call, ids](const std::string& failure) {
        failure.empty() ? look_up_buckets(call, ids) : run_after_lookup(call, ids, {failure});
    });
}

} // namespace gateway
