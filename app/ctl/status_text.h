#pragma once
// Formats the human-readable output of `ripariumctl status`. Pure function.

#include <boost/json/object.hpp>
#include <string>

namespace ctl {

/// `status` is the result of local::status_json(). For an external cluster, it also has the member
/// "external" from external_status_json().
std::string status_text(const boost::json::object& status);
/// Describes a problem of the remote store. Returns an empty string for any other problem.
std::string remote_problem_text(const boost::json::object& problem);

} // namespace ctl
