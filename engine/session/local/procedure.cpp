#include "session/local/procedure.h"

namespace local {
namespace {

/// Owns a coroutine while it waits. The copies of its callback share this.
struct SuspendedCoroutine {
    std::coroutine_handle<> handle;

    ~SuspendedCoroutine() {
        if (handle) handle.destroy();
    }
};

} // namespace

bool AsyncStep::await_suspend(std::coroutine_handle<> coroutine) {
    const auto suspended = std::make_shared<SuspendedCoroutine>();
    start_([this, suspended](const base::Result<>& result) {
        result_ = result;
        if (suspended->handle) std::exchange(suspended->handle, nullptr).resume();
    });
    if (result_.has_value()) return false; // The operation completed at once.

    suspended->handle = coroutine;
    return true;
}

Procedure::~Procedure() {
    if (unstarted_) unstarted_.destroy();
}

void Procedure::start(AsyncStep::Done done) && {
    unstarted_.promise().done_ = std::move(done);
    std::exchange(unstarted_, nullptr).resume();
}

AsyncStep Procedure::operator co_await() && {
    const auto procedure = std::make_shared<Procedure>(std::move(*this));
    return AsyncStep([procedure](AsyncStep::Done done) { std::move(*procedure).start(std::move(done)); });
}

} // namespace local
