// EC2: the default VPC, and the subnets and security groups that MSK requests have named. With an
// upstream, it gets all other requests (upstream/native_routes.h).
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/msk/catalogue.h"

#include <algorithm>
#include <fmt/format.h>
#include <ranges>
#include <set>

namespace gateway {
namespace {

constexpr const char* default_vpc = Ec2Store::default_vpc;

/// Whether a resource with these attributes passes the call's filters.
bool passes_filters(const Call& call, const char* ids, const std::string& id,
                    const std::map<std::string, std::string>& attributes) {
    if (call.in.contains(ids) && std::ranges::count(texts_at(call.in, ids), id) == 0) return false;
    return std::ranges::all_of(array_at(call.in, "Filter"), [&](const Json& filter) {
        const std::string name = text_at(filter.as_object(), "Name");
        const auto attribute = attributes.find(name);
        if (attribute == attributes.end() && !name.starts_with("tag")) // These resources have no tags.
            throw_api_error("InvalidParameterValue",
                            fmt::format("Riparium does not support the filter {}. Use one of these: {}.",
                                        name, fmt::join(std::views::keys(attributes), ", ")));
        const auto fits = [&](const std::string& wanted) { return iam::matches(wanted, attribute->second); };
        return attribute != attributes.end() &&
               std::ranges::any_of(texts_at(filter.as_object(), "Value"), fits);
    });
}

JsonObject describe_subnets(Call& call) {
    const auto known = call.store().ec2.all_subnet_azs();
    for (const std::string& id : texts_at(call.in, "SubnetId"))
        if (!known.contains(id))
            throw_api_error("InvalidSubnetID.NotFound", fmt::format("The subnet ID '{}' does not exist", id));
    JsonArray all;
    for (const auto& [id, az] : known) {
        const std::string zone = call.region + static_cast<char>('a' + az),
                          zone_id = msk::zone_id(call.region, static_cast<std::size_t>(az));
        const bool is_default = !call.store().ec2.subnet_azs.contains(id);
        if (passes_filters(call, "SubnetId", id,
                           {{"subnet-id", id},
                            {"vpc-id", default_vpc},
                            {"availability-zone", zone},
                            {"state", "available"},
                            {"availability-zone-id", zone_id},
                            {"default-for-az", is_default ? "true" : "false"}}))
            all.push_back(JsonObject{{"subnetId", id},
                                     {"vpcId", default_vpc},
                                     {"availabilityZone", zone},
                                     {"availabilityZoneId", zone_id},
                                     {"state", "available"},
                                     {"defaultForAz", is_default},
                                     {"ownerId", iam::account_id}});
    }
    return {{"subnetSet", all}};
}

JsonObject describe_security_groups(Call& call) {
    const std::set<std::string> known = call.store().ec2.all_security_groups();
    for (const std::string& id : texts_at(call.in, "GroupId"))
        if (!known.contains(id))
            throw_api_error("InvalidGroup.NotFound",
                            fmt::format("The security group '{}' does not exist", id));
    JsonArray all;
    for (const std::string& id : known) {
        const std::string name = id == Ec2Store::default_security_group ? "default" : id;
        if (passes_filters(call, "GroupId", id,
                           {{"group-id", id}, {"group-name", name}, {"vpc-id", default_vpc}}))
            all.push_back(JsonObject{{"groupId", id},
                                     {"groupName", name},
                                     {"vpcId", default_vpc},
                                     {"ownerId", iam::account_id},
                                     {"groupDescription", "This machine only"}});
    }
    return {{"securityGroupInfo", all}};
}

JsonObject describe_vpcs(Call& call) {
    JsonArray all;
    if (passes_filters(call, "VpcId", default_vpc,
                       {{"vpc-id", default_vpc},
                        {"is-default", "true"},
                        {"isDefault", "true"},
                        {"state", "available"},
                        {"cidr", "127.0.0.0/8"}}))
        all.push_back(JsonObject{{"vpcId", default_vpc},
                                 {"isDefault", true},
                                 {"state", "available"},
                                 {"cidrBlock", "127.0.0.0/8"}});
    return {{"vpcSet", all}};
}

} // namespace

Service ec2_service() {
    using enum Protocols;
    using enum Effect;
    return {
        "ec2",
        "InvalidParameterValue",
        {{"DescribeSubnets", ec2_query, reads, needs("ec2:DescribeSubnets", any_resource), describe_subnets},
         {"DescribeSecurityGroups", ec2_query, reads, needs("ec2:DescribeSecurityGroups", any_resource),
          describe_security_groups},
         {"DescribeVpcs", ec2_query, reads, needs("ec2:DescribeVpcs", any_resource), describe_vpcs}}};
}

} // namespace gateway
