#include "net/http_server.h"

#include "net/descriptor.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <fmt/format.h>
#include <utility>

namespace net {

namespace http = boost::beast::http;
using boost::asio::ip::tcp;

struct HttpServer::State : std::enable_shared_from_this<State> {
    State(Loop& loop, Pages p) : acceptor(loop.context()), retry(loop), pages(std::move(p)) {}
    void accept();

    tcp::acceptor acceptor;
    Timer retry;
    Pages pages;
    std::array<std::weak_ptr<Call>, 64> calls; ///< a new one takes the place of the oldest
    std::size_t accepted = 0;
};

struct HttpServer::Call : std::enable_shared_from_this<Call> {
    Call(tcp::socket s, std::weak_ptr<State> of)
        : socket(std::move(s)), server(std::move(of)),
          patience(socket.get_executor(), std::chrono::seconds(30)) {}

    void close() {
        boost::system::error_code ignored;
        socket.close(ignored);
    }
    void read() {
        socket.async_read_some(boost::asio::buffer(incoming) + filled,
                               [self = shared_from_this()](boost::system::error_code error, std::size_t n) {
                                   if (error || n == 0) return;
                                   self->filled += n;
                                   http::request_parser<http::empty_body> parser;
                                   parser.put(boost::asio::buffer(self->incoming, self->filled), error);
                                   if (error == http::error::need_more) return self->read();
                                   if (error) return self->answer({400, "text/plain", "This is no HTTP.\n"});
                                   if (parser.get().method() != http::verb::get)
                                       return self->answer({405, "text/plain", "Only GET.\n"});
                                   const std::string_view target = parser.get().target();
                                   const auto state = self->server.lock();
                                   if (!state || !state->pages) return;
                                   if (auto page = state->pages(target.substr(0, target.find('?'))))
                                       self->answer(std::move(*page));
                               });
    }
    void answer(Page page) {
        const std::string_view reason = http::obsolete_reason(static_cast<http::status>(page.status));
        head = fmt::format(
            "HTTP/1.1 {} {}\r\nContent-Type: {}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
            page.status, reason, page.content_type, page.body.size());
        body = std::move(page.body);
        boost::asio::async_write(socket, std::array{boost::asio::buffer(head), boost::asio::buffer(body)},
                                 [self = shared_from_this()](boost::system::error_code, std::size_t) {});
    }

    tcp::socket socket;
    std::weak_ptr<State> server;
    boost::asio::steady_timer patience;
    std::array<char, 8192> incoming{};
    std::size_t filled = 0;
    std::string head, body;
};

void HttpServer::State::accept() {
    acceptor.async_accept([self = shared_from_this()](boost::system::error_code error, tcp::socket socket) {
        if (!self->pages) return;
        if (error)
            return self->retry.set_after(std::chrono::seconds(1), [state = self.get()] { state->accept(); });
        close_on_exec(socket.native_handle());
        const auto call = std::make_shared<Call>(std::move(socket), self);
        if (const auto oldest =
                std::exchange(self->calls[self->accepted++ % self->calls.size()], call).lock())
            oldest->close();
        call->patience.async_wait([weak = call->weak_from_this()](boost::system::error_code) {
            if (const auto late = weak.lock()) late->close();
        });
        call->read();
        self->accept();
    });
}

base::Result<std::unique_ptr<HttpServer>> HttpServer::open(Loop& loop, const Endpoint& at, Pages pages) {
    std::unique_ptr<HttpServer> server(new HttpServer);
    server->state_ = std::make_shared<State>(loop, std::move(pages));
    tcp::acceptor& acceptor = server->state_->acceptor;
    boost::system::error_code error;
    const tcp::endpoint place(boost::asio::ip::make_address(at.host, error), at.port);
    if (!error) acceptor.open(place.protocol(), error);
    if (!error) close_on_exec(acceptor.native_handle());
    if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor.bind(place, error);
    if (!error) acceptor.listen(tcp::acceptor::max_listen_connections, error);
    if (error)
        return base::Error(kafka::ErrorCode::network_exception,
                           fmt::format("{} cannot be opened: {}.", at.text(), error.message()));
    server->state_->accept();
    return server;
}

HttpServer::~HttpServer() {
    boost::system::error_code ignored;
    state_->pages = nullptr;
    state_->retry.cancel();
    state_->acceptor.close(ignored);
    for (const auto& weak : state_->calls)
        if (const auto call = weak.lock()) call->close();
}

} // namespace net
