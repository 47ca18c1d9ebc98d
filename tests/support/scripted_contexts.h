#pragma once
// Saved contexts in memory, and scripted external clusters for them. UI thread.

#include "api/commands/context_commands.h"
#include "support/scripted_session.h"
#include "ui/core/bridge/context_port.h"

#include <QPointer>

namespace support {

/// Presents a scripted cluster as an external one. It has no links, clients, bytes-out rates or disk sizes.
class ScriptedExternalSession : public api::Session {
public:
    ScriptedExternalSession(const api::Context& context, const api::ClusterLayout& layout);

    api::RequestId submit(api::Command command) override;
    api::Batch drain() override;
    void set_wake(std::function<void()> fn) override { cluster.set_wake(std::move(fn)); }

    /// Finishes connecting, and reports all polled data as read just now.
    void connect();
    /// Publishes the changes to `external`.
    void publish() { cluster.feed().put(row_); }

    ScriptedSession cluster; ///< Starting it connects, and a failed start is a failed connection.
    api::ExternalRow external;
    api::SetPollingFocus focus;
    bool combined_controllers = false; ///< Gives the controllers the IDs of brokers.

private:
    std::string bootstrap_;
    api::ClusterRow row_;
};

class ScriptedContexts {
public:
    ScriptedContexts();
    ui::ContextPort port();

    /// The most recently opened session. REQUIRES: it still exists.
    ScriptedExternalSession& session() { return *session_; }
    /// Reports a step of the running connection test. Returns false if the test was cancelled.
    bool report(const api::ConnectionStepResult& result);

    std::map<std::string, api::Context> saved; ///< With their secrets.
    api::Context importable;                   ///< The contents of every imported file.
    api::Context tested;
    std::vector<api::MskListing> msk_clusters;
    api::ClusterLayout layout; ///< The racks and brokers of the clusters that are opened.
    std::string save_failure;
    QStringList damaged; ///< The errors of files that the list leaves out.
    int sessions_opened = 0;

private:
    ScriptedExternalSession* session_ = nullptr;
    QPointer<QObject> test_owner_;
    ui::ContextPort::StepCallback on_step_;
};

/// A SCRAM context as imported from a client.properties file.
api::Context sample_context(const std::string& name);

} // namespace support
