#include "aws/gateway/upstream/cluster_resources.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/gateway/upstream/upstream.h"
#include "services/aws_sdk/service_call.h"

#include <charconv>
#include <fmt/format.h>

namespace gateway {
namespace {

struct ResourceLookup {
    std::set<std::string> subnets, security_groups;
    std::string bucket;
};

struct FoundResources {
    Ec2Store ec2;
    bool lacks_bucket = false;
    std::string failure; ///< Why the upstream could not be asked.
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
    for (const char* key : {"brokerLogs.s3", "workerLogDelivery.s3"})
        if (const JsonObject& s3 = object_at(object, key); flag_at(s3, "enabled"))
            ids.bucket = text_at(s3, "bucket");
    for (const auto& member : object)
        if (member.key() != "tags" && member.key() != "connectorConfiguration")
            collect_resource_ids(member.value(), ids);
}

/// Returns the zero-based index of a subnet's AZ from its ID, such as "use1-az4", or else from its name.
std::int64_t subnet_az_index(std::string_view xml) {
    const std::string id = aws_sdk::xml_text(xml, "availabilityZoneId"),
                      name = aws_sdk::xml_text(xml, "availabilityZone");
    std::int64_t number = 0;
    if (const std::size_t at = id.rfind("-az"); at != id.npos)
        std::from_chars(id.data() + at + 3, id.data() + id.size(), number);
    if (number == 0 && !name.empty()) number = name.back() - 'a' + 1;
    return std::clamp<std::int64_t>(number - 1, 0, 25);
}

FoundResources look_up_resources(const pipelines::AwsClient& aws, const ResourceLookup& ids,
                                 const std::stop_token& stop) {
    FoundResources found;
    // Returns the response's body, or nothing if the resource does not exist.
    const auto ask = [&](const char* service, http::ClientRequest request) -> std::optional<std::string> {
        if (!found.failure.empty()) return std::nullopt;
        auto response = aws.send(service, std::move(request), stop);
        if (response) return std::move(response->body);
        if (response.error().status / 100 != 4) found.failure = response.error().message;
        return std::nullopt;
    };
    // One ID per request, because an unknown one fails the whole request.
    const auto describe = [&](const char* action, const char* parameter, const std::string& id) {
        return ask("ec2", {.method = "POST",
                           .url = "/",
                           .headers = {{"content-type", "application/x-www-form-urlencoded"}},
                           .body = aws_sdk::query_string(
                               {{"Action", action}, {"Version", "2016-11-15"}, {parameter, id}})})
            .value_or("");
    };
    for (const std::string& id : ids.subnets)
        if (const std::string xml = describe("DescribeSubnets", "SubnetId.1", id);
            !id.empty() && aws_sdk::xml_text(xml, "subnetId") == id)
            found.ec2.subnet_azs[id] = subnet_az_index(xml);
    for (const std::string& id : ids.security_groups)
        if (describe("DescribeSecurityGroups", "GroupId.1", id).find('>' + id + "</groupId>") !=
            std::string::npos)
            found.ec2.security_groups.insert(id);
    if (!ids.bucket.empty())
        found.lacks_bucket = !ask("s3", {.method = "HEAD", .url = '/' + iam::percent_encoded(ids.bucket)});
    return found;
}

void apply_found_resources(const Call& call, const ResourceLookup& ids, const FoundResources& found) {
    if (!found.failure.empty())
        throw ApiError{503,
                       "ServiceUnavailableException",
                       "The request's subnets, security groups and bucket could not be looked up. " +
                           found.failure,
                       {}};
    Ec2Store& ec2 = call.store().ec2;
    for (const auto& [id, az] : found.ec2.subnet_azs) {
        ec2.subnet_azs[id] = az;
        ec2.upstream_ids.insert(id);
    }
    for (const std::string& id : found.ec2.security_groups) {
        ec2.security_groups.insert(id);
        ec2.upstream_ids.insert(id);
    }
    if (!found.lacks_bucket) return;
    if (call.is_strict()) throw_bad_request("bucket", fmt::format("The ID '{}' does not exist.", ids.bucket));
    call.add_note(fmt::format(
        "The bucket {} does not exist, so it is created when the first logs are delivered.", ids.bucket));
}

} // namespace

void run_with_upstream_resources(const std::shared_ptr<Call>& call) {
    constexpr std::size_t max_lookups = 100;
    Upstream& upstream = call->gateway.upstream();
    ResourceLookup ids;
    if (call->service->name.starts_with("kafka") && !call->operation->is_read_only())
        collect_resource_ids(call->in, ids);
    // A component that this account has never used has no subnets, so it is not started for them.
    const auto needs_no_lookup = [&](const std::string& id) {
        return call->store().ec2.is_own(id) || !upstream.may_have_resources();
    };
    std::erase_if(ids.subnets, needs_no_lookup);
    std::erase_if(ids.security_groups, needs_no_lookup);
    const std::size_t count = ids.subnets.size() + ids.security_groups.size() +
                              (!ids.bucket.empty() && upstream.is_available() ? 1 : 0);
    if (count == 0 || count > max_lookups) return call->gateway.run(call, call->operation->run);
    upstream.run_in_background([call, ids, aws = upstream.client(call->region)](
                                   const std::stop_token& stop) -> Upstream::Continuation {
        return [call, ids, found = look_up_resources(aws, ids, stop)] {
            call->gateway.run(call, [&](Call& again) {
                apply_found_resources(again, ids, found);
                return again.operation->run(again);
            });
        };
    });
}

} // namespace gateway
