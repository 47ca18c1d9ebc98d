#pragma once
// Connects an api::Session to Qt. It drains the session, stores the rows, signals changes to models and
// routes responses to their callbacks. It lives on the UI thread and drains from one single-shot timer (see
// Pace).

#include "analysis/reach.h"
#include "api/rows/row_store.h"
#include "api/session.h"
#include "ui/core/bridge/reply.h"

#include <QObject>
#include <QPointer>
#include <QTimer>
#include <functional>
#include <map>
#include <memory>
#include <unordered_map>

namespace ui {

class SessionBridge : public QObject {
    Q_OBJECT
public:
    explicit SessionBridge(std::unique_ptr<api::Session> session, QObject* parent = nullptr);
    ~SessionBridge() override;

    /// Submits `request` and calls `onReply` on the UI thread, if `context` still exists. A scan or a
    /// profile has many replies, and the callback is released after the last one. `isConfirmed` says that
    /// the user has already confirmed the request's impact.
    template <class Request, ReplyCallback<Request> Callback>
    api::RequestId ask(Request request, QObject* context, Callback onReply, bool isConfirmed = false) {
        return submit(std::move(request), context, std::move(onReply), isConfirmed);
    }
    /// Submits a command and ignores its responses.
    api::RequestId submit(api::Command command);
    /// The untyped form of ask(), for code that only passes responses on.
    using ResponseCallback = std::function<void(const api::ResponseBody&)>;
    api::RequestId submit(api::Command command, QObject* context, ResponseCallback onResponse,
                          bool isConfirmed = false);

    /// On a production cluster, submit() holds back a destructive command that is not confirmed, returns 0
    /// and calls the prompt. If the user declines, the response is Failed with `aborted`.
    using ConfirmationPrompt =
        std::function<void(const api::Impact&, QObject* context, std::function<void(bool confirmed)> reply)>;
    void setConfirmationPrompt(ConfirmationPrompt prompt) { prompt_ = std::move(prompt); }
    bool needsConfirmation(const api::Impact& impact) const;
    /// Calls `action`, for which the user has just typed a name. The commands that it submits before it
    /// returns count as confirmed.
    void runConfirmed(const std::function<void()>& action);
    /// True inside runConfirmed(). A job that submits its commands later must remember this.
    bool isConfirmed() const { return isConfirmed_; }

    /// All rows, for the pure functions of engine/analysis and engine/planner.
    const api::RowStore& rows() const { return rows_; }
    const api::ClusterRow& cluster() const { return rows_.cluster; }
    const std::map<std::string, api::AzRow>& azs() const { return rows_.azs; }
    const std::map<api::BrokerKey, api::BrokerRow>& brokers() const { return rows_.brokers; }
    const std::map<api::ControllerKey, api::ControllerRow>& controllers() const { return rows_.controllers; }
    const std::map<api::TopicKey, api::TopicRow>& topics() const { return rows_.topics; }
    const std::map<api::PartitionKey, api::PartitionRow>& partitions() const { return rows_.partitions; }
    const std::map<api::LinkKey, api::LinkRow>& links() const { return rows_.links; }
    /// The active faults.
    const std::map<api::FaultKey, api::FaultRow>& faults() const { return rows_.faults; }

    const std::map<api::LoadGeneratorKey, api::LoadGeneratorRow>& applications() const {
        return rows_.load_generators;
    }

    /// The committed offsets of each consumer group.
    const std::map<api::GroupKey, api::GroupRow>& groups() const { return rows_.groups; }

    /// Which brokers can reach each other.
    const api::Reach& reach() const { return reach_; }

    /// Whether the last batch replaced all rows. Its events may precede this session.
    bool isFullBatch() const { return fullBatch_; }

    /// Drains now instead of at the next tick; for tests, starting and shutting down.
    void drainNow();
    /// The drain interval, by window state: active 33 ms, inactive 100 ms, minimized 500 ms. A minimized
    /// window still drains, because history must continue and some desktops keep it visible.
    enum class Pace { active, inactive, minimised };
    void setPace(Pace pace);

signals:
    void clusterChanged();
    void azsChanged();
    void brokersChanged();
    void controllersChanged();
    /// Keys whose rows are new or changed, and keys that are gone.
    void topicsChanged(const std::vector<api::TopicKey>& changed, const std::vector<api::TopicKey>& gone);
    void partitionsChanged(const std::vector<api::PartitionKey>& changed,
                           const std::vector<api::PartitionKey>& gone);
    void linksChanged();
    void faultsChanged();
    void applicationsChanged();
    void groupsChanged();
    /// Emitted before the row signals. Even an unchanged partition may now be in a different state.
    void reachChanged();
    void eventsArrived(const std::vector<api::Event>& events, quint64 dropped);
    /// Emitted after the row and event signals of a batch, and before its responses are delivered.
    void drained();
    /// All previous rows are invalid, and models must reset.
    void reset();

private:
    struct PendingRequest {
        QPointer<QObject> context;
        ResponseCallback onResponse;
    };

    void submitIfConfirmed(const api::Command& command, const PendingRequest& request);
    void wake();
    void deliver(const api::Response& response);

    std::unique_ptr<api::Session> session_;
    ConfirmationPrompt prompt_;
    bool isConfirmed_ = false;
    QTimer timer_;
    Pace pace_ = Pace::active;
    bool fullBatch_ = false;
    api::RowStore rows_;
    api::Reach reach_;
    std::unordered_map<api::RequestId, PendingRequest> pendingRequests_;
};

} // namespace ui
