#pragma once
// An executor that runs a node's coroutines through its Gate. Private to engine/io/net.

#include "base/log.h"
#include "io/net/faults/gate.h"

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>

namespace net {

/// Wraps an io_context's executor so that work passes through the gate. Loop thread, or before it starts.
template <class Inner>
class GateExecutor {
public:
    GateExecutor(Inner inner, std::shared_ptr<Gate> gate)
        : inner_(std::move(inner)), gate_(std::move(gate)) {}

    bool operator==(const GateExecutor& other) const noexcept {
        return inner_ == other.inner_ && gate_ == other.gate_;
    }
    bool operator!=(const GateExecutor& other) const noexcept { return !(*this == other); }

    template <class Property>
        requires boost::asio::can_query<const Inner&, Property>::value
    auto query(const Property& property) const noexcept ->
        typename boost::asio::query_result<const Inner&, Property>::type {
        return boost::asio::query(inner_, property);
    }
    template <class Property>
        requires boost::asio::can_require<const Inner&, Property>::value
    auto require(const Property& property) const {
        return with_executor(boost::asio::require(inner_, property));
    }
    template <class Property>
        requires boost::asio::can_prefer<const Inner&, Property>::value
    auto prefer(const Property& property) const {
        return with_executor(boost::asio::prefer(inner_, property));
    }

    template <class Function>
    void execute(Function&& function) const {
        using Handler = std::decay_t<Function>;
        inner_.execute([gate = gate_, handler = Handler(std::forward<Function>(function))]() mutable {
            const base::log::NodeScope node(gate->node());
            if (gate->is_open()) return handler();
            if (gate->state() == Gate::State::dead) return;
            // Asio's handlers are move-only, but std::function must be copyable.
            gate->enqueue([waiting = std::make_shared<Handler>(std::move(handler))] { (*waiting)(); });
        });
    }

private:
    template <class Other>
    GateExecutor<Other> with_executor(Other executor) const {
        return GateExecutor<Other>(std::move(executor), gate_);
    }

    Inner inner_;
    std::shared_ptr<Gate> gate_;
};

} // namespace net
