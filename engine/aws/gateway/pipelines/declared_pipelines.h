// Dumps, plans and applies the sections functions, mappings and firehose of a cluster document. Thread:
// gateway. Private to engine/aws/gateway. Source: decision 0071.
#pragma once

#include "session/local/account_link.h"

namespace gateway {

class AwsGateway;

/// Responds once, now or later. It grants no approval, so a document's function is blocked at first.
void serve_declared_pipelines(AwsGateway& gateway, const local::AccountRequest& request);

} // namespace gateway
