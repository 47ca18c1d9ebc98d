#pragma once
// Runs a computation, or work on local files, outside the UI thread. The application waits for it before it
// exits, so it must not wait for the network or the user. Call on the UI thread.

#include <QFutureWatcher>
#include <QPromise>
#include <QThreadPool>
#include <memory>

namespace ui {

/// Runs `work` on a pool thread, and passes its result to `done` if `context` still exists.
template <typename Work, typename Done>
void runInPool(Work work, QObject* context, Done done) {
    using Result = std::invoke_result_t<Work>;
    const auto promise = std::make_shared<QPromise<Result>>();
    auto* watcher = new QFutureWatcher<Result>(context);

    QObject::connect(watcher, &QFutureWatcherBase::finished, context, [watcher, done = std::move(done)] {
        watcher->deleteLater();
        done(watcher->result());
    });
    watcher->setFuture(promise->future());

    promise->start();
    QThreadPool::globalInstance()->start([promise, work = std::move(work)] {
        promise->addResult(work());
        promise->finish();
    });
}

} // namespace ui
