#include "node/request_limits.h"

namespace node {

wire::DecodeLimits request_limits(std::int16_t) {
    return wire::client_limits;
}

} // namespace node
