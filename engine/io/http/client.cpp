// The only file that includes libcurl.
#include "io/http/client.h"

#include "base/assert.h"
#include "base/text.h"
#include "io/net/peer_user.h"
#include "platform/bundle.h"
#include "platform/descriptor.h"
#include "platform/lazy_library.h"
#include "platform/peers.h"
#include "platform/sockets.h"
#include "platform/thread.h"

#include <algorithm>
#include <charconv>
#include <curl/curl.h>
#include <fmt/format.h>
#include <mutex>
#include <thread>
#include <utility>

namespace http {
namespace {

constinit platform::LazyLibrary libcurl("libcurl.so.4", "libcurl4");
RIPARIUM_LAZY_SYMBOLS(libcurl, curl_easy_cleanup, curl_easy_getinfo, curl_easy_init, curl_easy_pause,
                      curl_easy_setopt, curl_easy_strerror, curl_free, curl_global_init,
                      curl_multi_add_handle, curl_multi_cleanup, curl_multi_info_read, curl_multi_init,
                      curl_multi_perform, curl_multi_poll, curl_multi_remove_handle, curl_multi_strerror,
                      curl_multi_wakeup, curl_slist_append, curl_slist_free_all, curl_url, curl_url_cleanup,
                      curl_url_get, curl_url_set)

constexpr std::size_t max_response_header_bytes = 64 << 10;

bool has_line_break(std::string_view text) {
    return text.find_first_of(std::string_view("\r\n\0", 3)) != text.npos;
}

/// Returns "http://host:port" as {"http", "host:port"}, or empty strings if the URL is malformed.
std::pair<std::string, std::string> scheme_and_authority(const std::string& url) {
    const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), curl_url_cleanup);
    if (has_line_break(url) || curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK)
        return {};

    const auto part = [&](CURLUPart which) {
        char* text = nullptr;
        curl_url_get(parsed.get(), which, &text, CURLU_DEFAULT_PORT);
        const std::string copy = text ? text : "";
        curl_free(text);
        return copy;
    };

    return {part(CURLUPART_SCHEME), part(CURLUPART_HOST) + ':' + part(CURLUPART_PORT)};
}

/// The buffers of a streamed transfer, between the loop and the thread that runs libcurl.
struct Pipe {
    /// A side pauses while the buffer that it fills has this size.
    static constexpr std::size_t capacity = 256 << 10;

    /// Makes the loop look at the pipe, unless it is already about to. REQUIRES: `mutex` is locked.
    void changed() {
        if (!std::exchange(is_notified, true)) notify();
    }

    // Constant during the transfer.
    std::function<void()> notify;
    bool has_upload = false;
    std::optional<std::uint64_t> upload_length;

    std::mutex mutex; ///< Guards the members below.
    std::string upload, download;
    bool upload_ended = false, upload_paused = false, download_paused = false, is_notified = false;
    std::optional<ClientResponse> header;
    std::optional<base::Result<>> outcome;
};

/// One request and its libcurl handle.
class Transfer {
public:
    /// With a pipe, the bodies and the outcome go through it.
    Transfer(ClientRequest request, std::shared_ptr<Pipe> pipe)
        : request_(std::move(request)), pipe_(std::move(pipe)) {}
    Transfer(const Transfer&) = delete;
    Transfer& operator=(const Transfer&) = delete;

    CURL* handle() const { return handle_.get(); }
    Pipe* pipe() const { return pipe_.get(); }

    base::Result<> prepare(bool shares_connections) {
        const std::string scheme = scheme_and_authority(request_.url).first;
        if (scheme != "http" && scheme != "https")
            return base::Error(request_.unreachable_category, "the URL is not a valid http: or https: URL");
        if (has_line_break(request_.method) || std::ranges::any_of(request_.headers, [](const auto& header) {
                return has_line_break(header.first) || has_line_break(header.second);
            }))
            return failure("was not called: the method or a header contains a line break");

        set(CURLOPT_URL, request_.url.c_str());
        set(CURLOPT_PATH_AS_IS, 1L); // An S3 key can contain "/./".
        if (!request_.unix_socket.empty()) set(CURLOPT_UNIX_SOCKET_PATH, request_.unix_socket.c_str());
        // A paused HTTP/2 stream is buffered.
        if (pipe_) set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});

        set(CURLOPT_PROTOCOLS_STR, "http,https");
        set(CURLOPT_REDIR_PROTOCOLS_STR, scheme == "https" ? "https" : "http,https");
        set(CURLOPT_FOLLOWLOCATION, long{request_.max_redirects > 0});
        set(CURLOPT_MAXREDIRS, long{request_.max_redirects});

        set(CURLOPT_PROXY, request_.proxy.c_str());
        set(CURLOPT_NOPROXY, "");

        const long timeout_ms = std::chrono::ceil<std::chrono::milliseconds>(request_.timeout).count();
        set(CURLOPT_TIMEOUT_MS, std::max(1L, timeout_ms)); // 0 would mean no timeout.
        set(CURLOPT_NOSIGNAL, 1L);
        set(CURLOPT_QUICK_EXIT, 1L); // A timeout or cancellation does not wait for a hanging name lookup.

        set_authority(shares_connections);

        set(CURLOPT_HEADERFUNCTION, &on_header);
        set(CURLOPT_HEADERDATA, this);
        set(CURLOPT_WRITEFUNCTION, &on_body);
        set(CURLOPT_WRITEDATA, this);

        set_trusted_cas();
        set_client_certificate();
        set_message();

        if (option_error_ != CURLE_OK) return result(option_error_).error();
        return {};
    }

    base::Result<ClientResponse> result(CURLcode code) {
        if (too_large_) return failure("sent a response that exceeds the size limit");

        if (code == CURLE_OK || (code == CURLE_WRITE_ERROR && request_.discard_body)) {
            long status = 0;
            curl_easy_getinfo(handle(), CURLINFO_RESPONSE_CODE, &status);
            response_.status = static_cast<int>(status);
            return std::move(response_);
        }

        if (code == CURLE_OPERATION_TIMEDOUT)
            return base::Error(base::ErrorCategory::timed_out, failure("did not respond in time").detail);
        if (code == CURLE_ABORTED_BY_CALLBACK)
            return failure("was not called: it closed the connection, or is another user's program");
        if (code == CURLE_PEER_FAILED_VERIFICATION)
            return failure("has a TLS certificate that is not trusted, or is for another host");
        if (code == CURLE_UNSUPPORTED_PROTOCOL || code == CURLE_WEIRD_SERVER_REPLY)
            return failure("did not respond with HTTP, or redirected to a protocol that is not allowed");

        const base::Error error = failure(fmt::format("could not be called: {}", curl_easy_strerror(code)));
        const bool is_unreachable = code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_HOST;
        return is_unreachable ? base::Error(request_.unreachable_category, error.detail) : error;
    }

    base::Error failure(std::string_view what) const {
        return {base::ErrorCategory::network, fmt::format("{} {}", host_and_port(request_.url), what)};
    }

private:
    template <class Value>
    void set(CURLoption option, Value value) {
        if (option_error_ == CURLE_OK) option_error_ = curl_easy_setopt(handle(), option, value);
    }

    void set_authority(bool shares_connections) {
        set(CURLOPT_OPENSOCKETFUNCTION, &open_socket);
        set(CURLOPT_OPENSOCKETDATA, this);
        set(CURLOPT_FRESH_CONNECT, long{!shares_connections});
        set(CURLOPT_FORBID_REUSE, long{!shares_connections});
        if (request_.authority == Authority::owner_to_helper) set(CURLOPT_PREREQFUNCTION, &check_server);
    }

    void set_pem(CURLoption option, std::string pem) {
        curl_blob blob{pem.data(), pem.size(), CURL_BLOB_COPY};
        set(option, &blob);
    }

    void set_client_certificate() {
        if (request_.certificate_pem.empty()) return;
        set_pem(CURLOPT_SSLCERT_BLOB, request_.certificate_pem);
        set_pem(CURLOPT_SSLKEY_BLOB, request_.key_pem);
        set(CURLOPT_KEYPASSWD, request_.key_password.c_str()); // Without one, OpenSSL would prompt.
    }

    /// libcurl does not read OpenSSL's variables by itself.
    void set_trusted_cas() {
        if (!request_.ca_pem.empty()) {
            set_pem(CURLOPT_CAINFO_BLOB, request_.ca_pem);
            return set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
        }

        if (!request_.ca_file.empty()) {
            set(CURLOPT_CAINFO, request_.ca_file.c_str());
            return set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
        }
        if (const auto file = platform::ca_file_for_bundle()) set(CURLOPT_CAINFO, file->c_str());
        if (const char* file = std::getenv("SSL_CERT_FILE"); file && *file) set(CURLOPT_CAINFO, file);
        if (const char* folder = std::getenv("SSL_CERT_DIR"); folder && *folder) set(CURLOPT_CAPATH, folder);
    }

    void set_message() {
        if (request_.method == "HEAD") {
            set(CURLOPT_NOBODY, 1L);
        } else if (pipe_ && pipe_->has_upload) {
            set(CURLOPT_UPLOAD, 1L);
            set(CURLOPT_CUSTOMREQUEST, request_.method.c_str());
            set(CURLOPT_INFILESIZE_LARGE,
                pipe_->upload_length ? static_cast<curl_off_t>(*pipe_->upload_length) : curl_off_t{-1});
            set(CURLOPT_READFUNCTION, &on_upload);
            set(CURLOPT_READDATA, pipe_.get());
        } else if (request_.method != "GET" || !request_.body.empty()) {
            set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request_.body.size()));
            set(CURLOPT_POSTFIELDS, request_.body.data());
            if (request_.method != "POST") set(CURLOPT_CUSTOMREQUEST, request_.method.c_str());
        }

        // "Name:" removes a header that libcurl would add, and "Name;" sends an empty value.
        const auto add = [this](const std::string& line) {
            headers_.reset(curl_slist_append(headers_.release(), line.c_str()));
        };

        for (const auto& [name, value] : request_.headers)
            add(value.empty() ? name + ';' : name + ": " + value);
        add("Expect:");
        add("Content-Type:");
        set(CURLOPT_HTTPHEADER, headers_.get());
    }

    /// Child processes must not inherit the socket.
    static curl_socket_t open_socket(void* transfer, curlsocktype, curl_sockaddr* address) {
        const int socket =
            platform::open_native_socket(address->family, address->socktype, address->protocol);
        const bool is_proxy = static_cast<Transfer*>(transfer)->request_.authority == Authority::proxy;
        if (socket < 0 || !is_proxy || platform::mark_as_proxy(socket)) return socket;
        platform::close_descriptor(socket);
        return CURL_SOCKET_BAD;
    }

    /// Runs before each request is sent, also on a reused connection.
    static int check_server(void*, char* remote_host, char* local_host, int remote_port, int local_port) {
        return net::is_own_server({local_host, static_cast<std::uint16_t>(local_port)},
                                  {remote_host, static_cast<std::uint16_t>(remote_port)})
                   ? CURL_PREREQFUNC_OK
                   : CURL_PREREQFUNC_ABORT;
    }

    static std::size_t on_upload(char* data, std::size_t, std::size_t room, void* shared) {
        Pipe& pipe = *static_cast<Pipe*>(shared);
        const std::lock_guard lock(pipe.mutex);
        pipe.upload_paused = pipe.upload.empty() && !pipe.upload_ended;
        if (pipe.upload_paused) return CURL_READFUNC_PAUSE;
        const std::size_t size = pipe.upload.copy(data, room);
        pipe.upload.erase(0, size);
        pipe.changed();
        return size;
    }

    static std::size_t on_download(Pipe& pipe, std::string_view data) {
        const std::lock_guard lock(pipe.mutex);
        pipe.download_paused = pipe.download.size() >= Pipe::capacity;
        if (pipe.download_paused) return CURL_WRITEFUNC_PAUSE;
        pipe.download += data;
        pipe.changed();
        return data.size();
    }

    // In these two callbacks, returning less than `size` ends the transfer.
    static std::size_t on_header(char* data, std::size_t, std::size_t size, void* transfer) {
        Transfer& self = *static_cast<Transfer*>(transfer);

        self.header_bytes_ += size;
        self.too_large_ = self.header_bytes_ > max_response_header_bytes;

        const std::string_view line(data, size);
        if (line.starts_with("HTTP/")) {
            self.response_.headers.clear(); // They belonged to a redirect or a 1xx response.
        } else if (const std::size_t colon = line.find(':'); colon != line.npos) {
            self.response_.headers.emplace_back(base::lower_case(line.substr(0, colon)),
                                                base::trimmed(line.substr(colon + 1)));
        }

        long status = 0;
        curl_easy_getinfo(self.handle(), CURLINFO_RESPONSE_CODE, &status);
        const bool is_final = status >= 200 && (status / 100 != 3 || self.request_.max_redirects == 0);
        if (self.pipe_ && is_final && base::trimmed(line).empty()) {
            const std::lock_guard lock(self.pipe_->mutex);
            self.pipe_->header = ClientResponse{static_cast<int>(status), self.response_.headers, {}};
            self.pipe_->changed();
        }

        return self.too_large_ || (self.request_.discard_body && is_final && base::trimmed(line).empty())
                   ? 0
                   : size;
    }
    static std::size_t on_body(char* data, std::size_t, std::size_t size, void* transfer) {
        Transfer& self = *static_cast<Transfer*>(transfer);
        if (self.request_.discard_body) return 0;
        if (self.pipe_) return on_download(*self.pipe_, {data, size});
        self.too_large_ = self.response_.body.size() + size > self.request_.max_response_bytes;
        if (self.too_large_) return 0;
        self.response_.body.append(data, size);
        return size;
    }

    const ClientRequest request_;
    const std::shared_ptr<Pipe> pipe_;
    ClientResponse response_;
    std::size_t header_bytes_ = 0;
    bool too_large_ = false;
    CURLcode option_error_ = CURLE_OK;
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers_{nullptr, curl_slist_free_all};
    std::unique_ptr<CURL, void (*)(CURL*)> handle_{curl_easy_init(), curl_easy_cleanup};
};

/// Concurrent transfers that share connections. One thread, except for wake().
class TransferSet {
public:
    using Id = Client::TransferId;
    using Finished = std::function<void(Id, base::Result<ClientResponse>)>;

    explicit TransferSet(Finished finished) : finished_(std::move(finished)) {
        [[maybe_unused]] static const CURLcode initialized = curl_global_init(CURL_GLOBAL_DEFAULT);
        multi_ = curl_multi_init();
        RIPARIUM_ASSERT(multi_, "libcurl could not be initialized");
    }
    ~TransferSet() {
        while (!transfers_.empty()) remove(transfers_.begin()->first);
        curl_multi_cleanup(multi_);
    }
    TransferSet(const TransferSet&) = delete;
    TransferSet& operator=(const TransferSet&) = delete;

    void add(Id id, ClientRequest request, std::shared_ptr<Pipe> pipe = nullptr) {
        if (!pool_authority_) pool_authority_ = request.authority;
        // If a reused connection closes without a response, libcurl sends the request again.
        const bool may_repeat = !pipe || request.method == "GET" || request.method == "HEAD";
        const bool shares_connections = may_repeat && request.authority == pool_authority_;

        Transfer& transfer =
            *(transfers_[id] = std::make_unique<Transfer>(std::move(request), std::move(pipe)));
        if (const auto prepared = transfer.prepare(shares_connections); !prepared)
            return finish(id, prepared.error());
        if (const CURLMcode code = curl_multi_add_handle(multi_, transfer.handle()); code != CURLM_OK)
            finish(id, transfer.failure(fmt::format("could not be called: {}", curl_multi_strerror(code))));
    }

    /// Continues a transfer that its pipe has paused.
    void resume(Id id) {
        const auto found = transfers_.find(id);
        if (found == transfers_.end()) return;
        if (const CURLcode code = curl_easy_pause(found->second->handle(), CURLPAUSE_CONT); code != CURLE_OK)
            finish(id, found->second->result(code));
    }

    void remove(Id id) {
        if (const auto node = transfers_.extract(id))
            curl_multi_remove_handle(multi_, node.mapped()->handle());
    }

    /// Waits for the sockets, a timeout or wake(), and then advances the transfers.
    void poll() {
        // wake() has no effect if libcurl could not create its socket pair, so the wait is limited.
        curl_multi_poll(multi_, nullptr, 0, 10'000, nullptr);

        int count = 0;
        curl_multi_perform(multi_, &count);

        while (const CURLMsg* message = curl_multi_info_read(multi_, &count)) {
            const auto found = std::ranges::find(transfers_, message->easy_handle,
                                                 [](const auto& entry) { return entry.second->handle(); });
            finish(found->first, found->second->result(message->data.result));
        }
    }

    void wake() { curl_multi_wakeup(multi_); }

private:
    void finish(Id id, base::Result<ClientResponse> result) {
        Pipe* const pipe = transfers_.at(id)->pipe();
        if (pipe) {
            const std::lock_guard lock(pipe->mutex);
            pipe->outcome = result ? base::Result<>() : base::Result<>(result.error());
            pipe->changed();
        }
        remove(id);
        if (!pipe) finished_(id, std::move(result));
    }

    Finished finished_;
    CURLM* multi_;
    /// Servers identify a connection, not a request, so only requests like the first one share connections.
    std::optional<Authority> pool_authority_;
    std::map<Id, std::unique_ptr<Transfer>> transfers_;
};

/// Runs one transfer at a time on the calling thread, and keeps its connections.
class BlockingClient {
public:
    base::Result<ClientResponse> run(const ClientRequest& request, const std::stop_token& stop) {
        const std::stop_callback on_stop(stop, [this] { transfers_.wake(); });
        transfers_.add(0, request);
        while (!result_ && !stop.stop_requested()) transfers_.poll();
        if (result_) return *std::exchange(result_, std::nullopt);
        transfers_.remove(0);
        return base::Error(base::ErrorCategory::network,
                           fmt::format("the request to {} was cancelled", host_and_port(request.url)));
    }

private:
    std::optional<base::Result<ClientResponse>> result_;
    TransferSet transfers_{
        [this](TransferSet::Id, base::Result<ClientResponse> it) { result_ = std::move(it); }};
};

/// Returns a function that passes a result to its callback on the loop, unless the transfer is cancelled.
TransferSet::Finished post_to_callback(net::Loop& loop,
                                       std::weak_ptr<std::map<Client::TransferId, Client::Callback>> weak) {
    return [&loop, weak = std::move(weak)](Client::TransferId id, base::Result<ClientResponse> result) {
        loop.post([weak, id, response = std::move(result)]() mutable {
            if (const auto callbacks = weak.lock())
                if (const auto node = callbacks->extract(id)) node.mapped()(std::move(response));
        });
    };
}

/// Moves the framing headers into the members of a Response.
Response response_of(ClientResponse header) {
    Response response{.status = header.status};
    const bool is_chunked = !header_value(header.headers, "transfer-encoding").empty();

    for (auto& [name, value] : header.headers) {
        if (name == "content-type")
            response.content_type = value;
        else if (name == "content-length" && !is_chunked)
            std::from_chars(value.data(), value.data() + value.size(), response.content_length.emplace());
        else if (name != "content-length" && name != "transfer-encoding" && name != "connection" &&
                 name != "keep-alive")
            response.headers.emplace_back(std::move(name), std::move(value));
    }

    return response;
}

} // namespace

std::string host_and_port(const std::string& url) {
    if (!libcurl.load()) return "the server"; // The URL may be valid. A request reports the missing library.
    const std::string authority = scheme_and_authority(url).second;
    return authority.empty() ? "the URL" : authority;
}

base::Result<ClientResponse> fetch(const ClientRequest& request, const std::stop_token& stop) {
    if (const auto loaded = libcurl.load(); !loaded) return loaded.error();
    if (!request.keep_connection) return BlockingClient().run(request, stop);
    thread_local std::map<Authority, BlockingClient> of_thread;
    return of_thread[request.authority].run(request, stop);
}

class Client::Worker {
public:
    struct Task {
        enum Kind { start, resume, cancel };
        Kind kind = start;
        TransferId id = 0;
        ClientRequest request;
        std::shared_ptr<Pipe> pipe;
    };

    explicit Worker(TransferSet::Finished finished)
        : transfers_(std::move(finished)), thread_([this](const std::stop_token& stop) { run(stop); }) {}

    /// Any thread.
    void submit(Task task) {
        const std::lock_guard lock(mutex_);
        queue_.push_back(std::move(task));
        transfers_.wake();
    }

private:
    std::vector<Task> take_queue() {
        const std::lock_guard lock(mutex_);
        return std::exchange(queue_, {});
    }

    void run(const std::stop_token& stop) {
        platform::set_thread_name("http-client");
        const std::stop_callback on_stop(stop, [this] { transfers_.wake(); });

        while (!stop.stop_requested()) {
            for (Task& task : take_queue()) {
                if (task.kind == Task::start)
                    transfers_.add(task.id, std::move(task.request), std::move(task.pipe));
                else if (task.kind == Task::resume)
                    transfers_.resume(task.id);
                else
                    transfers_.remove(task.id);
            }
            transfers_.poll();
        }
    }

    TransferSet transfers_;
    std::mutex mutex_;
    std::vector<Task> queue_;
    std::jthread thread_; // Declared last, so that it is joined first.
};

/// The loop's side of a streamed transfer. Its client owns it until the response's header has arrived, and
/// then the response's stream does. Every event calls advance().
class Client::Stream : public std::enable_shared_from_this<Stream> {
public:
    Stream(Client& client, TransferId id, BodyStream body,
           std::function<void(base::Result<Response>)> callback)
        : client_(client), worker_(client.worker_), id_(id), body_(std::move(body)),
          callback_(std::move(callback)) {}
    ~Stream() {
        if (!outcome_) submit(Worker::Task::cancel);
    }

    void advance() {
        const auto self = shared_from_this();
        must_step_ = true;
        if (std::exchange(advancing_, true)) return; // A stream called back synchronously.
        while (!worker_.expired() && std::exchange(must_step_, false)) step();
        advancing_ = false;
    }

    const std::shared_ptr<Pipe> pipe = std::make_shared<Pipe>();

private:
    void submit(Worker::Task::Kind kind) {
        if (const auto worker = worker_.lock()) worker->submit({kind, id_, {}, nullptr});
    }

    void step() {
        std::unique_lock lock(pipe->mutex);
        pipe->is_notified = false;
        if (!outcome_) outcome_ = pipe->outcome;
        std::optional<ClientResponse> header = std::exchange(pipe->header, std::nullopt);
        std::string chunk = reader_ ? std::exchange(pipe->download, {}) : std::string();
        const bool must_resume = !chunk.empty() && std::exchange(pipe->download_paused, false);
        const bool has_room = pipe->upload.size() < Pipe::capacity;
        lock.unlock();

        if (must_resume) submit(Worker::Task::resume);
        if (reader_ && (!chunk.empty() || outcome_)) {
            const ChunkCallback reader = std::exchange(reader_, {});
            chunk.empty() && !*outcome_ ? reader(outcome_->error()) : reader(std::move(chunk));
        } else if (callback_ && (header || outcome_)) {
            respond(std::move(header));
        }
        if (!body_ || outcome_ || !has_room || std::exchange(awaits_body_, true)) return;
        const BodyStream body = body_; // on_body() may reset the member during the call.
        body([weak = weak_from_this()](base::Result<std::string> next) {
            if (const auto self = weak.lock()) self->on_body(std::move(next));
        });
    }

    void respond(std::optional<ClientResponse> header) {
        client_.streams_.erase(id_);
        const auto callback = std::exchange(callback_, {});
        if (!header) {
            return callback(*outcome_
                                ? base::Error(base::ErrorCategory::network, "the response has no header")
                                : outcome_->error());
        }

        Response response = response_of(std::move(*header));
        response.stream = [self = shared_from_this()](ChunkCallback reader) {
            self->reader_ = std::move(reader);
            self->advance();
        };

        callback(std::move(response));
    }

    void on_body(base::Result<std::string> chunk) {
        awaits_body_ = false;
        if (!chunk || chunk->empty()) body_ = nullptr;

        if (chunk) {
            std::unique_lock lock(pipe->mutex);
            pipe->upload += *chunk;
            pipe->upload_ended = chunk->empty();
            const bool must_resume = std::exchange(pipe->upload_paused, false);
            lock.unlock();

            if (must_resume) submit(Worker::Task::resume);
        } else if (!outcome_) {
            outcome_ = base::Result<>(chunk.error());
            submit(Worker::Task::cancel);
        }

        advance();
    }

    Client& client_; ///< Valid while `worker_` is.
    const std::weak_ptr<Worker> worker_;
    const TransferId id_;
    BodyStream body_; ///< Empty once the request's body has ended.
    std::function<void(base::Result<Response>)> callback_;
    ChunkCallback reader_;
    std::optional<base::Result<>> outcome_;
    bool awaits_body_ = false, advancing_ = false, must_step_ = false;
};

Client::Client(net::Loop& loop)
    : loop_(loop), callbacks_(std::make_shared<std::map<TransferId, Callback>>()) {}

Client::~Client() = default;

Client::Worker& Client::worker() {
    if (!worker_) worker_ = std::make_shared<Worker>(post_to_callback(loop_, callbacks_));
    return *worker_;
}

Client::TransferId Client::send(ClientRequest request, Callback callback) {
    (*callbacks_)[++last_id_] = std::move(callback);
    if (const auto loaded = libcurl.load())
        worker().submit({Worker::Task::start, last_id_, std::move(request), nullptr});
    else
        post_to_callback(loop_, callbacks_)(last_id_, loaded.error());
    return last_id_;
}

void Client::cancel(TransferId id) {
    if (callbacks_->erase(id) > 0 && worker_) worker_->submit({Worker::Task::cancel, id, {}, nullptr});
}

void Client::send_streamed(ClientRequest request, StreamedBody body,
                           std::function<void(base::Result<Response>)> callback) {
    if (const auto loaded = libcurl.load(); !loaded) {
        (*callbacks_)[++last_id_] = [callback](const auto& failed) { callback(failed.error()); };
        return post_to_callback(loop_, callbacks_)(last_id_, loaded.error());
    }

    Worker& started = worker();
    const TransferId id = ++last_id_;
    const bool has_upload = body.stream != nullptr;
    const auto stream = std::make_shared<Stream>(*this, id, std::move(body.stream), std::move(callback));
    streams_[id] = stream;

    Pipe& pipe = *stream->pipe;
    pipe.has_upload = has_upload;
    pipe.upload_length = body.length;
    pipe.notify = [&loop = loop_, weak = std::weak_ptr(stream)] {
        loop.post([weak] {
            if (const auto self = weak.lock()) self->advance();
        });
    };

    if (has_upload) pipe.notify();
    started.submit({Worker::Task::start, id, std::move(request), stream->pipe});
}

} // namespace http
