// Imports a cluster from a DescribeCluster or DescribeClusterV2 response, a CloudFormation template (JSON or
// YAML) or Terraform. Parameters and variables take their defaults; nothing else is evaluated. Pure; any
// thread.
#pragma once

#include "aws/msk/export.h"
#include "base/json/members.h"

namespace msk {

/// Not yet validated against MSK's rules. It has no users, because templates contain no passwords.
struct Imported : ExportModel {
    std::vector<std::string> warnings; ///< Warnings about what was assumed or left out.
};
/// Imports the first cluster in `text`. An error names the line where possible.
base::Result<Imported> import_text(std::string_view text);

} // namespace msk
