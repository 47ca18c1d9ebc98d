// Exports a cluster as a template or script that creates it on AWS. The user supplies subnets, security
// groups, CAs and passwords, because the local ones mean nothing there. Pure; any thread.
#pragma once

#include "api/rows/security.h"
#include "aws/msk/catalogue.h"
#include "base/json/members.h"

#include <array>

namespace msk {

struct ExportModel {
    struct Topic {
        std::string name;
        std::int32_t partitions = 1, replication_factor = 1;
        Properties configs;
    };
    base::JsonObject request; ///< A CreateClusterV2 request.
    Properties settings;      ///< The MSK configuration.
    std::vector<Topic> topics;
    std::vector<std::string> users; ///< SCRAM users.
    std::vector<api::Acl> acls;
    std::vector<std::string> remarks = {}; ///< Written as comments.
};

enum class Tool { cloudformation, terraform, cli, boto3 };
inline constexpr std::array<std::string_view, 4> tool_names{"cloudformation", "terraform", "cli", "boto3"};

std::string export_text(Tool tool, const ExportModel& model);

} // namespace msk
