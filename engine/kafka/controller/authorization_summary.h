#pragma once
// Summarises the ACLs, users and login settings of the metadata log for api::access_of(). Pure; any thread.

#include "api/rows/access.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/image.h"

namespace controller {

/// `settings` is the nodes' static configuration. Takes time in proportion to the number of ACLs.
api::AuthorizationSummary summarize_authorization(const metadata::ClusterImage& image,
                                                  const metadata::StaticConfig& settings);

} // namespace controller
