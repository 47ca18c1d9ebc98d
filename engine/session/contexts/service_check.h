#pragma once
// The extension point for a service that a context names beside its brokers (base/extensions.h). Both
// functions may block, need the context's secrets, and succeed if the context does not name the service.

#include "api/contexts/context.h"
#include "base/result.h"

namespace contexts {

struct ServiceCheck {
    std::string_view title;                          ///< Precedes the error of `test`.
    base::Result<> (*validate)(const api::Context&); ///< Checks the settings, without using the network.
    base::Result<> (*test)(const api::Context&);     ///< Sends the service a request.
};

} // namespace contexts
