#include "app/background_task.h"

#include <QCoreApplication>
#include <QPointer>
#include <chrono>
#include <future>
#include <mutex>
#include <thread>

namespace app {
namespace {

/// A child of the application, so that it outlives its owner and can finish before the program exits.
class BackgroundTask final : public QObject {
public:
    BackgroundTask(QObject* owner, std::function<void(const std::stop_token&, const PostToOwner&)> work)
        : QObject(QCoreApplication::instance()), owner_(owner), mailbox_(std::make_shared<Mailbox>()) {
        setObjectName(QStringLiteral("backgroundTask"));
        mailbox_->task = this;

        std::promise<void> finished;
        finished_ = finished.get_future();
        thread_ = std::jthread([mailbox = mailbox_, work = std::move(work),
                                finished = std::move(finished)](const std::stop_token& stop) mutable {
            work(stop, [&mailbox](std::function<void()> callback) {
                mailbox->post([callback = std::move(callback)](BackgroundTask& task) {
                    if (task.owner_) callback();
                });
            });

            finished.set_value();
            mailbox->post([](BackgroundTask& task) { task.deleteLater(); });
        });

        connect(owner, &QObject::destroyed, this, [this] { thread_.request_stop(); });
    }
    /// A keyring prompt or a name lookup cannot be interrupted, so the thread is abandoned after a while.
    ~BackgroundTask() override {
        constexpr auto maxWait = std::chrono::seconds(2);
        thread_.request_stop();
        if (finished_.wait_for(maxWait) != std::future_status::ready) thread_.detach();
        const std::lock_guard lock(mailbox_->mutex);
        mailbox_->task = nullptr;
    }

    std::stop_source stopSource() { return thread_.get_stop_source(); }

private:
    /// Passes calls from the thread to the UI thread for as long as the task exists.
    struct Mailbox {
        std::mutex mutex;
        BackgroundTask* task = nullptr;

        void post(std::function<void(BackgroundTask&)> call) {
            const std::lock_guard lock(mutex);
            if (task) {
                QMetaObject::invokeMethod(
                    task, [receiver = task, call = std::move(call)] { call(*receiver); },
                    Qt::QueuedConnection);
            }
        }
    };

    const QPointer<QObject> owner_; ///< Read only on the UI thread.
    const std::shared_ptr<Mailbox> mailbox_;
    std::future<void> finished_;
    std::jthread thread_;
};

} // namespace

std::function<void()> runInBackground(QObject* owner,
                                      std::function<void(const std::stop_token&, const PostToOwner&)> work) {
    auto* task = new BackgroundTask(owner, std::move(work));
    return [stop = task->stopSource()]() mutable { stop.request_stop(); };
}

} // namespace app
