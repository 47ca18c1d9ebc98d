// Tells the thread sanitizer where Qt hands work to another thread. The distribution's Qt is not built for
// the sanitizer, which therefore cannot see its locks. A suppression of Qt's frames would hide every race of
// the UI thread, because each of its stacks begins in Qt.
//
// The linker's option --wrap sends our calls here. The symbols are those of Qt 6.4.
#include <QThreadPool>
#include <sanitizer/tsan_interface.h>

namespace {

using Slot = QtPrivate::QSlotObjectBase;

/// Orders its creation, its call and its destruction. Whichever thread drops the last reference destroys it.
class QueuedSlot final : public Slot {
public:
    explicit QueuedSlot(Slot* inner) : Slot(&dispatch), inner_(inner) { __tsan_release(this); }

private:
    static void dispatch(int operation, Slot* slot, QObject* receiver, void** arguments, bool*) {
        __tsan_acquire(slot);
        auto* queued = static_cast<QueuedSlot*>(slot);

        if (operation == Call) {
            queued->inner_->call(receiver, arguments);
            __tsan_release(slot);
        } else if (operation == Destroy) {
            queued->inner_->destroyIfLastRef();
            delete queued;
        }
    }

    Slot* inner_;
};

} // namespace

#define INVOKE_METHOD                                                                                        \
    "_ZN11QMetaObject16invokeMethodImplEP7QObjectPN9QtPrivate15QSlotObjectBaseEN2Qt14ConnectionTypeEPv"
#define START "_ZN11QThreadPool5startESt8functionIFvvEEi"
#define WAIT_FOR_DONE "_ZN11QThreadPool11waitForDoneEi"
#define DESTRUCTOR "_ZN11QThreadPoolD1Ev"
#define DEREF_RESULTS "_ZNK20QFutureInterfaceBase6derefTEv"
#define WRAP(symbol, result, name, parameters)                                                               \
    result real_##name parameters asm("__real_" symbol);                                                     \
    result name parameters asm("__wrap_" symbol);                                                            \
    result name parameters

WRAP(INVOKE_METHOD, bool, invoke_method,
     (QObject * object, Slot* slot, Qt::ConnectionType type, void* result)) {
    return real_invoke_method(object, new QueuedSlot(slot), type, result);
}

WRAP(START, void, start_task, (QThreadPool * pool, std::function<void()> task, int priority)) {
    auto* pending = new std::function<void()>(std::move(task));
    __tsan_release(pending);

    // The two pointers are read before the acquire.
    const auto run = [pool, pending]() __attribute__((no_sanitize("thread"))) {
        __tsan_acquire(pending);
        (*pending)();
        delete pending;
        __tsan_release(pool);
    };
    real_start_task(pool, run, priority);
}

WRAP(WAIT_FOR_DONE, bool, wait_for_done, (QThreadPool * pool, int timeout_ms)) {
    const bool is_done = real_wait_for_done(pool, timeout_ms);
    __tsan_acquire(pool);
    return is_done;
}

WRAP(DESTRUCTOR, void, destroy_pool, (QThreadPool * pool)) {
    wait_for_done(pool, -1);
    real_destroy_pool(pool);
}

/// The thread that drops the last reference to a future destroys its results.
WRAP(DEREF_RESULTS, bool, deref_results, (const void* future)) {
    static char all_futures;
    __tsan_release(&all_futures);
    const bool has_references = real_deref_results(future);
    __tsan_acquire(&all_futures);
    return has_references;
}
