#pragma once
// The window on the reference cluster of tests/reference/cluster.py. The cluster, its services and the AWS
// account run in this process, as they do for a user. It needs the components connect, sql and aws-emulator
// in build/registries, and the account's default port. UI thread.

#include "ui/shell/main_window.h"

#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>

namespace support {

class ReferenceWindow {
public:
    /// Returns when the cluster and its clients run. Points the XDG variables and the settings of this
    /// process at a temporary folder. Throws std::runtime_error with the script's output if it fails.
    /// Without components, the cluster lacks Connect, SQL and Firehose, and needs no download.
    explicit ReferenceWindow(bool withComponents = true);
    ~ReferenceWindow();

    ui::MainWindow& window() { return *window_; }
    ui::ClusterContext& cluster() { return *cluster_; }
    /// Sends "counts", "pause" or "resume" to the clients, and returns their counts by client ID.
    QJsonObject commandClients(const QByteArray& command);

private:
    QJsonObject readAnswer();

    QTemporaryDir home_;
    std::unique_ptr<ui::MainWindow> window_;
    ui::ClusterContext* cluster_ = nullptr;
    QProcess script_;
};

} // namespace support
