// EC2: the default VPC, and the subnets and security groups that MSK requests have named. With an
// upstream, it gets all other requests (upstream/native_routes.h).
#include "aws/types/ec2.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/msk/catalogue.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <ranges>
#include <set>

namespace gateway {
namespace {

constexpr const char* default_vpc = Ec2Store::default_vpc;

/// Whether a resource with these attributes passes the request's filters and list of IDs.
bool passes_filters(const std::vector<aws::ec2::Filter>& filters,
                    const aws::Member<std::vector<std::string>>& ids, const std::string& id,
                    const std::map<std::string, std::string>& attributes) {
    if (ids.is_set() && std::ranges::count(*ids, id) == 0) return false;

    return std::ranges::all_of(filters, [&](const aws::ec2::Filter& filter) {
        const std::string& name = *filter.name;
        const auto attribute = attributes.find(name);
        if (attribute == attributes.end() && !name.starts_with("tag")) { // These resources have no tags.
            throw_api_error("InvalidParameterValue",
                            fmt::format("Riparium does not support the filter {}. Use one of these: {}.",
                                        name, fmt::join(std::views::keys(attributes), ", ")));
        }

        const auto fits = [&](const std::string& wanted) { return iam::matches(wanted, attribute->second); };
        return attribute != attributes.end() && std::ranges::any_of(*filter.value, fits);
    });
}

aws::ec2::DescribeSubnets::Response describe_subnets(Call& call, const aws::ec2::DescribeSubnets& in) {
    const auto known = call.store().ec2.all_subnet_azs();
    for (const std::string& id : *in.subnet_id) {
        if (!known.contains(id))
            throw_api_error("InvalidSubnetID.NotFound", fmt::format("The subnet ID '{}' does not exist", id));
    }

    std::vector<aws::ec2::Subnet> all;
    for (const auto& [id, az] : known) {
        const std::string zone = call.region + static_cast<char>('a' + az),
                          zone_id = msk::zone_id(call.region, static_cast<std::size_t>(az));
        const bool is_default = !call.store().ec2.subnet_azs.contains(id);
        if (passes_filters(*in.filter, in.subnet_id, id,
                           {{"subnet-id", id},
                            {"vpc-id", default_vpc},
                            {"availability-zone", zone},
                            {"state", "available"},
                            {"availability-zone-id", zone_id},
                            {"default-for-az", is_default ? "true" : "false"}})) {
            all.push_back({.subnet_id = id,
                           .vpc_id = default_vpc,
                           .availability_zone = zone,
                           .availability_zone_id = zone_id,
                           .state = "available",
                           .default_for_az = is_default,
                           .owner_id = iam::account_id});
        }
    }

    return {.subnet_set = all};
}

aws::ec2::DescribeSecurityGroups::Response
describe_security_groups(Call& call, const aws::ec2::DescribeSecurityGroups& in) {
    const std::set<std::string> known = call.store().ec2.all_security_groups();
    for (const std::string& id : *in.group_id) {
        if (!known.contains(id)) {
            throw_api_error("InvalidGroup.NotFound",
                            fmt::format("The security group '{}' does not exist", id));
        }
    }

    std::vector<aws::ec2::SecurityGroup> all;
    for (const std::string& id : known) {
        const std::string name = id == Ec2Store::default_security_group ? "default" : id;
        if (passes_filters(*in.filter, in.group_id, id,
                           {{"group-id", id}, {"group-name", name}, {"vpc-id", default_vpc}})) {
            all.push_back({.group_id = id,
                           .group_name = name,
                           .vpc_id = default_vpc,
                           .owner_id = iam::account_id,
                           .group_description = "This machine only"});
        }
    }

    return {.security_group_info = all};
}

aws::ec2::DescribeVpcs::Response describe_vpcs(Call&, const aws::ec2::DescribeVpcs& in) {
    std::vector<aws::ec2::Vpc> all;
    if (passes_filters(*in.filter, in.vpc_id, default_vpc,
                       {{"vpc-id", default_vpc},
                        {"is-default", "true"},
                        {"isDefault", "true"},
                        {"state", "available"},
                        {"cidr", "127.0.0.0/8"}})) {
        all.push_back(
            {.vpc_id = default_vpc, .is_default = true, .state = "available", .cidr_block = "127.0.0.0/8"});
    }

    return {.vpc_set = all};
}

} // namespace

Service ec2_service() {
    using enum Effect;
    return {"ec2",
            "InvalidParameterValue",
            {{reads, needs("ec2:DescribeSubnets", any_resource), describe_subnets},
             {reads, needs("ec2:DescribeSecurityGroups", any_resource), describe_security_groups},
             {reads, needs("ec2:DescribeVpcs", any_resource), describe_vpcs}}};
}

} // namespace gateway
