// The window's client for the local AWS account (engine/aws/gateway). It makes the same calls as scripts do,
// as the account owner. The account is opened on first use. Its HTTP endpoint stays closed until the user
// enables it. UI thread.
#pragma once

#include "aws/types/request.h"

#include <QObject>
#include <functional>
#include <utility>

namespace ui {

/// A request from the account that the window run or close one of the account's clusters.
struct AccountHostRequest {
    bool start = true; ///< If false, close the cluster because it is being deleted.
    QString document, masterKey;
};

/// app/ connects this to the engine; tests supply a fake.
struct AccountPort {
    using ResponseCallback = std::function<void(bool done, std::string json)>;
    /// Keeps the account alive. `then` is called on another thread.
    using Call = std::function<void(std::string service, std::string operation, std::string json,
                                    ResponseCallback then)>;
    /// `host` is called on another thread. Null if there is no account.
    std::function<base::Result<Call>(std::function<void(const AccountHostRequest&)> host)> open;
    /// The user has enabled the AWS endpoint. The account is then opened at once, and listens.
    bool endpointEnabled = false;
    /// Stores that choice for the next launch. May be empty.
    std::function<void(bool enabled)> storeEndpointEnabled;
    /// Whether the saved account lists the cluster in `dataDir`. Does not open the account. May be empty.
    std::function<bool(const QString& dataDir)> listsCluster;
};

class AccountLink : public QObject {
    Q_OBJECT
public:
    explicit AccountLink(AccountPort port, QObject* parent = nullptr);
    ~AccountLink() override;

    bool isOpen() const { return bool(call_); }

    using Failed = std::function<void(const QString& message)>;
    /// Sends a request of aws/types. One callback runs asynchronously if `context` still exists. Without a
    /// `region`, an ARN in the request decides.
    template <class Request>
    void call(const Request& request, QObject* context,
              std::function<void(const typename Request::Response&)> done, const Failed& failed = {},
              const std::string& region = {}) {
        aws::AnyRequest erased(request);
        if (!region.empty()) erased.region = region;

        const auto read = [done = std::move(done), failed](const base::JsonObject& json) {
            const auto response = aws::read_response<typename Request::Response>(json);
            if (response && done) done(*response);
            if (!response && failed) failed(QString::fromStdString(response.error().detail));
        };

        send(std::move(erased), context, read, failed);
    }
    /// Adds the cluster to the account unless it is already there. `done` receives its ARN.
    void adopt(const QString& document, const QString& dataDir, QObject* context,
               std::function<void(const QString& clusterArn)> done, Failed failed = {});

    bool isEndpointEnabled() const { return port_.endpointEnabled; }
    /// Opens or closes the HTTP endpoint and stores the choice.
    void setEndpointEnabled(bool enabled, QObject* context, std::function<void(const QString& url)> done,
                            Failed failed);

    /// Marks the next requested cluster as created by the user rather than a script, so the window shows it.
    void expectCluster() { expectsCluster_ = true; }
    bool takeClusterExpected() { return std::exchange(expectsCluster_, false); }

signals:
    void opened();
    void hostRequested(const ui::AccountHostRequest& request);

private:
    /// Returns an error message, which is empty if the account is open.
    QString open();
    void send(aws::AnyRequest request, QObject* context, std::function<void(const base::JsonObject&)> done,
              Failed failed);

    AccountPort port_;
    AccountPort::Call call_;
    bool expectsCluster_ = false;
};

} // namespace ui
