#pragma once
// CommandRouter maps each command type to its handler. Handlers are registered while the session is
// constructed. After that, handles() may be called from any thread, and dispatch() on the control thread.
// Source: decision 0059.

#include "session/router/responder.h"

#include <typeindex>
#include <unordered_map>

namespace router {

/// Checked before a handler runs. An error is sent as the command's response.
using Precondition = std::function<base::Result<>()>;

/// The error of a command that needs a running cluster.
inline base::Error not_running() {
    return {base::ErrorCategory::unavailable, "The cluster is not running. Start it first."};
}

class CommandRouter {
public:
    /// A handler must send a final response for the request, now or later.
    using Handler = std::function<void(api::RequestId, api::Command)>;

    explicit CommandRouter(Responder& responder) : responder_(responder) {}

    /// Registers `handler(request_id, C)`. `precondition` may be empty. REQUIRES: C has no handler yet.
    template <class C, class F>
    void add(Precondition precondition, F handler) {
        add(typeid(C), std::move(precondition), [handler](api::RequestId request_id, api::Command command) {
            handler(request_id, std::move(command.get<C>()));
        });
    }
    /// Registers `handler(C)`, whose return value is the response: a ResponseBody or a base::Result<>.
    template <class C, class F>
    void add_immediate(Precondition precondition, F handler) {
        add(typeid(C), std::move(precondition),
            [this, handler](api::RequestId request_id, api::Command command) {
                responder_.respond(request_id, handler(std::move(command.get<C>())));
            });
    }
    /// Registers one handler for several command types.
    template <class... C>
    void add_all(base::TypeList<C...>, const Precondition& precondition, const Handler& handler) {
        (add(typeid(C), precondition, handler), ...);
    }
    /// Puts `handler(request_id, C, next)` in front of the existing handler of C, which `next` calls. A local
    /// cluster uses this to extend admin commands. REQUIRES: C has a handler.
    template <class C, class F>
    void decorate(Precondition precondition, F handler) {
        add<C>(std::move(precondition),
               [handler, next = remove(typeid(C))](api::RequestId request_id, C command) {
                   handler(request_id, std::move(command), next);
               });
    }

    bool handles(const std::type_info& command) const { return handlers_.contains(command); }
    template <class C>
    bool handles() const {
        return handles(typeid(C));
    }

    /// Runs the command's handler. A command without one fails with `not_supported`.
    void dispatch(api::RequestId request_id, api::Command command);

private:
    void add(const std::type_info& command, Precondition precondition, Handler handler);
    Handler remove(const std::type_info& command);

    Responder& responder_;
    std::unordered_map<std::type_index, Handler> handlers_;
};

} // namespace router
