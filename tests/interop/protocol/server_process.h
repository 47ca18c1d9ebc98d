#pragma once
// Starts a `ripariumctl serve` process and opens blocking connections to its brokers. Test code, used on the
// test's thread only.

#include "base/bytes.h"
#include "kafka/wire/message.h"
#include "support/json.h"

#include <QProcess>
#include <optional>
#include <string>
#include <vector>

namespace interop {

class ServerProcess {
public:
    /// Starts the server and waits until it is ready. Aborts the test run if it does not start.
    explicit ServerProcess(const QStringList& arguments);
    /// Stops the server cleanly.
    ~ServerProcess();

    struct Broker {
        int id = 0;
        std::string host;
        std::uint16_t port = 0;
    };
    const std::vector<Broker>& brokers() const { return brokers_; }

private:
    QProcess process_;
    std::vector<Broker> brokers_;
};

class Connection {
public:
    explicit Connection(const ServerProcess::Broker& broker);
    ~Connection();
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;

    /// Returns the response as JSON, or nothing if the connection was closed or decoding failed.
    std::optional<support::Json> call(const wire::Message& request, std::int16_t version);
    /// Sends a request without waiting for a response.
    void send(const wire::Message& request, std::int16_t version);

private:
    bool receive(base::Byte* to, std::size_t size);

    int socket_ = -1;
    std::int32_t correlation_ = 0;
};

/// Returns each difference between `actual` and `expected`, such as "topics[0].errorCode: 3, not 0". A
/// `<placeholder>` in `expected` marks a value that may differ. Array order is ignored.
std::vector<std::string> differences(const support::Json& expected, const support::Json& actual);

/// Builds the batch that a `@b:` value in answers.tsv describes, such as "n=2,pid=7,seq=0,epoch=1".
/// Timestamps increase with each call unless `ts` is given.
std::vector<base::Byte> described_batch(const std::string& description);

} // namespace interop
