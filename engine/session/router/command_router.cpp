#include "session/router/command_router.h"

#include "base/assert.h"

namespace router {

void CommandRouter::add(const std::type_info& command, Precondition precondition, Handler handler) {
    RIPARIUM_ASSERT(!handles(command), "a command has only one handler");
    handlers_[command] = [this, precondition = std::move(precondition),
                          handler = std::move(handler)](api::RequestId request_id, api::Command value) {
        if (const auto allowed = precondition ? precondition() : base::Result<>(); !allowed)
            return responder_.respond(request_id, allowed);
        handler(request_id, std::move(value));
    };
}

CommandRouter::Handler CommandRouter::remove(const std::type_info& command) {
    RIPARIUM_ASSERT(handles(command), "only a registered command can be decorated");
    return std::move(handlers_.extract(command).mapped());
}

void CommandRouter::dispatch(api::RequestId request_id, api::Command command) {
    const auto found = handlers_.find(command.type());
    if (found == handlers_.end()) {
        return responder_.fail(request_id, base::ErrorCategory::not_supported,
                               "This cluster does not support the command.");
    }
    found->second(request_id, std::move(command));
}

} // namespace router
