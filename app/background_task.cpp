#include "app/background_task.h"

#include <QCoreApplication>
#include <QPointer>
#include <QThread>

namespace app {
namespace {

/// A child of the application, so that it outlives its owner and is joined before the program exits.
class TaskThread final : public QThread {
public:
    TaskThread(QObject* owner, std::function<void(const std::stop_token&, const PostToOwner&)> work)
        : QThread(QCoreApplication::instance()), owner_(owner), work_(std::move(work)) {
        setObjectName(QStringLiteral("background"));
        connect(owner, &QObject::destroyed, this, [this] { stop_.request_stop(); });
        connect(this, &QThread::finished, this, &QObject::deleteLater);
    }
    ~TaskThread() override {
        stop_.request_stop();
        wait();
    }

    std::stop_source stopSource() const { return stop_; }

private:
    void run() override {
        work_(stop_.get_token(), [this](std::function<void()> callback) {
            QMetaObject::invokeMethod(this, [this, callback = std::move(callback)] {
                if (owner_) callback();
            });
        });
    }

    const QPointer<QObject> owner_; ///< Read only on the UI thread.
    const std::function<void(const std::stop_token&, const PostToOwner&)> work_;
    std::stop_source stop_;
};

} // namespace

std::function<void()> runInBackground(QObject* owner,
                                      std::function<void(const std::stop_token&, const PostToOwner&)> work) {
    auto* thread = new TaskThread(owner, std::move(work));
    thread->start();
    return [stop = thread->stopSource()]() mutable { stop.request_stop(); };
}

} // namespace app
