// Reports or refuses the parameters that the gateway does not implement. Thread: gateway. Private to
// engine/aws/gateway. Source: decision 0061.
#pragma once

#include "aws/gateway/service.h"

namespace gateway {

/// Adds a note to `call` for each parameter in `given` that has no effect. Throws the invalid-parameter error
/// of the call's service if ignoring one would lose data, give a wrong result or skip an access check.
/// REQUIRES: validate_input() accepts `given` for the operation.
void check_unsupported_parameters(const Call& call, const Service& service, const Operation& operation,
                                  const JsonObject& given);

} // namespace gateway
