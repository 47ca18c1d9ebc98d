// Measures the server's CPU cost of TLS without sockets: per handshake, with and without a client
// certificate, and per gigabyte in each direction. Its argument is an empty folder for the certificates.

#include "io/crypto/certificates.h"
#include "io/net/tls/tls_session.h"

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fstream>

namespace {

using Session = net::TlsSession;
using Context = std::shared_ptr<net::TlsContext>;

double cpu() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) + 1e-9 * static_cast<double>(time.tv_nsec);
}

/// Adds the CPU time used during its lifetime to a sum.
class CpuTimer {
public:
    explicit CpuTimer(double& sum) : sum_(sum), begun_(cpu()) {}
    ~CpuTimer() { sum_ += cpu() - begun_; }
    CpuTimer(const CpuTimer&) = delete;
    CpuTimer& operator=(const CpuTimer&) = delete;

private:
    double& sum_;
    double begun_;
};

base::Buffer sent_by(Session& session) {
    std::vector<base::Byte> all;
    for (const base::Buffer& part : session.take_unsent())
        all.insert(all.end(), part.bytes().begin(), part.bytes().end());
    return all.empty() ? base::Buffer() : base::Buffer::copy_of(all);
}

/// Performs one handshake and returns the server's CPU time.
double handshake(Session& client, Session& server) {
    double spent = 0;
    while (!client.established() || !server.established()) {
        client.do_handshake();
        const base::Buffer there = sent_by(client);
        {
            const CpuTimer here(spent);
            server.feed(there.bytes());
            server.do_handshake();
        }

        const base::Buffer back = sent_by(server);
        client.feed(back.bytes());
        client.do_handshake();
        client.copy_unread_input();

        if (client.problem() != net::TlsProblem::none || server.problem() != net::TlsProblem::none)
            std::abort();
    }
    return spent;
}

double per_handshake(const Context& client, const Context& server) {
    constexpr int times = 500;
    double spent = 0;
    for (int i = 0; i < times; ++i) {
        Session one(client, "127.0.0.1"), other(server);
        spent += handshake(one, other);
    }
    return spent / times;
}

/// Returns the CPU seconds per gigabyte for `from` to encrypt and for `to` to decrypt.
std::pair<double, double> per_gigabyte(Session& from, Session& to) {
    constexpr std::size_t piece = 256 << 10, pieces = 2000;
    const std::vector<base::Byte> content(piece, 'x');
    std::vector<base::Byte> buffer(64 << 10);
    to.read(buffer); // Consume the session ticket.

    double out = 0, in = 0;
    for (std::size_t i = 0; i < pieces; ++i) {
        {
            const CpuTimer here(out);
            from.write(content);
        }

        const base::Buffer sealed = sent_by(from);
        const CpuTimer there(in);
        to.feed(sealed.bytes());
        while (to.read(buffer) != 0) {
        }
    }

    if (to.problem() != net::TlsProblem::none) std::abort();

    constexpr double gigabytes = static_cast<double>(piece * pieces) / 1e9;
    return {out / gigabytes, in / gigabytes};
}

net::TlsFiles files(const std::string& folder, const crypto::Identity& ca, crypto::Usage usage,
                    crypto::Period period) {
    crypto::CertificateSpec spec;
    spec.subject = "CN=bench";
    spec.names = {"127.0.0.1"};
    spec.usage = usage;
    spec.period = period;

    const auto issued = crypto::issue(ca, spec).value();

    const std::string name = folder + (usage == crypto::Usage::node ? "/node" : "/client");
    std::ofstream(name + ".pem") << issued.certificates;
    std::ofstream(name + ".key") << issued.key;
    std::ofstream(folder + "/ca.pem") << ca.certificates;
    return {name + ".pem", name + ".key", folder + "/ca.pem", {}};
}

} // namespace

int main(int argc, char** argv) {
    if (argc != 2) return std::fputs("usage: riparium_tls_bench FOLDER\n", stderr), 2;

    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const auto period =
        crypto::validity_period(std::chrono::duration_cast<std::chrono::milliseconds>(now).count(), 1);
    const auto ca = crypto::create_ca("CN=Bench", period).value();
    const net::TlsFiles node = files(argv[1], ca, crypto::Usage::node, period);
    const net::TlsFiles app = files(argv[1], ca, crypto::Usage::client, period);

    const Context client = net::TlsContext::client(app).value();
    const Context open = net::TlsContext::server(node, net::ClientCertificate::none).value();
    const Context strict = net::TlsContext::server(node, net::ClientCertificate::required).value();

    std::printf("handshakes per second and core: %.0f, with a client's certificate %.0f\n",
                1 / per_handshake(client, open), 1 / per_handshake(client, strict));

    Session one(client, "127.0.0.1"), other(open);
    handshake(one, other);
    const auto [sealing, opening] = per_gigabyte(other, one);
    std::printf("CPU seconds per gigabyte: %.3f to encrypt, %.3f to decrypt\n", sealing, opening);
    return 0;
}
