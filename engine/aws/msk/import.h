// Imports a cluster from a DescribeCluster or DescribeClusterV2 response, a CloudFormation template (JSON or
// YAML) or Terraform. Parameters and variables take their defaults; nothing else is evaluated. Pure; any
// thread.
#pragma once

#include "aws/msk/export.h"
#include "aws/msk/source_lines.h"
#include "base/json/members.h"

namespace msk {

/// Not yet validated against MSK's rules. It has no users, because templates contain no passwords.
struct Imported : ExportModel {
    std::vector<std::string> warnings; ///< Warnings about what was assumed or left out, with their lines.
    SourceLines cluster_lines;
    int settings_line = 1;
    bool has_computed_authentication = false; ///< Some of the cluster's client authentication was left out.
    std::map<std::string, int> topic_lines;   ///< By name.

    void warn(int line, std::string_view message) { warnings.push_back(at_line(line, message)); }
};
/// Imports the first cluster in `text`. An error names the line, unless it is about the whole file.
base::Result<Imported> import_text(std::string_view text);

} // namespace msk
