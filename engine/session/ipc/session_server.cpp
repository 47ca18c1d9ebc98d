#include "session/ipc/session_server.h"

#include "api/commands/all_commands.h"
#include "api/commands/profile_commands.h"
#include "session/ipc/codec.h"
#include "session/ipc/pipe.h"

#include <set>

namespace ipc {

struct SessionServer::RemoteSession {
    api::Feed feed;
    std::optional<Pipe> pipe;
    std::set<api::RequestId> streaming_requests; ///< Scans and repeating produces in progress.
    std::int64_t unread = 0;                     ///< The approximate size in bytes of its queued responses.
};

SessionServer::SessionServer(net::Loop& loop, Host host) : loop_(loop), host_(std::move(host)) {}

SessionServer::~SessionServer() {
    for (const auto& [number, remote] : sessions_) host_.feed.drop_mirror(remote->feed);
}

void SessionServer::add_session(int socket, bool with_rows) {
    const std::uint64_t number = ++last_session_number_;
    RemoteSession& remote = *(sessions_[number] = std::make_unique<RemoteSession>());
    remote.pipe.emplace(
        loop_, socket,
        Pipe::Callbacks{[this, number](std::string_view message) { on_message(number, message); },
                        [this, number] { flush(number); }, [this, number] { close_session(number); }});

    (void)remote.feed.drain(); // Discard the first batch, which is marked as full.
    remote.feed.set_wake([this, number] { loop_.post([this, number] { flush(number); }); });
    remote.pipe->send(std::to_string(fingerprint()));

    if (!with_rows) return;
    // Mirror before taking the snapshot, so that concurrent changes are duplicated rather than lost.
    host_.feed.mirror_to(remote.feed);
    remote.pipe->send(encode(host_.rows()));
}

void SessionServer::on_message(std::uint64_t number, std::string_view message) {
    const auto global_id = [number](api::RequestId request_id) {
        return number << request_id_bits | request_id % (1ULL << request_id_bits);
    };

    IpcRequest request;
    if (!decode(message, request)) {
        return respond(
            global_id(request.request_id),
            api::Failed{
                base::ErrorCategory::invalid_argument,
                "The process that serves the cluster cannot read this request, or a schema that it names."});
    }

    if (auto* cancel = request.command.get_if<api::CancelScan>()) cancel->scan = global_id(cancel->scan);
    if (auto* pause = request.command.get_if<api::PauseScan>()) pause->scan = global_id(pause->scan);
    if (auto* page = request.command.get_if<api::AcknowledgePage>()) page->scan = global_id(page->scan);
    if (request.command.is<api::ScanRecords>() || request.command.is<api::ProfileTopic>())
        sessions_.at(number)->streaming_requests.insert(global_id(request.request_id));

    host_.run(global_id(request.request_id), std::move(request.command));
}

void SessionServer::respond(api::RequestId request_id, api::ResponseBody body) {
    const auto found = sessions_.find(request_id >> request_id_bits);
    if (found == sessions_.end()) return;

    RemoteSession& remote = *found->second;
    if (api::is_last(body)) remote.streaming_requests.erase(request_id);

    remote.unread += static_cast<std::int64_t>(sizeof(api::Response) + body.value_size());
    if (const auto* page = body.get_if<api::RecordsResponse>()) {
        for (const api::Record& record : page->records)
            remote.unread += record.size + std::int64_t{sizeof record};
    }
    if (const auto* profile = body.get_if<api::ProfileResponse>(); profile && profile->result) {
        constexpr std::size_t field_bytes = 2000;
        const profile::Result& result = *profile->result;
        remote.unread +=
            static_cast<std::int64_t>(result.summary.rows.bytes() + result.fields.size() * field_bytes);
    }
    remote.feed.respond(request_id % (1ULL << request_id_bits), std::move(body));

    constexpr std::int64_t max_unread = 512 << 20;
    if (remote.unread > max_unread) loop_.post([this, number = found->first] { close_session(number); });
}

void SessionServer::flush(std::uint64_t number) {
    const auto found = sessions_.find(number);
    if (found == sessions_.end() || found->second->pipe->is_sending()) return;
    RemoteSession& remote = *found->second;
    remote.unread = 0;
    if (api::Batch batch = remote.feed.drain(); !batch.empty()) remote.pipe->send(encode(std::move(batch)));
}

void SessionServer::close_session(std::uint64_t number) {
    const auto gone = sessions_.extract(number);
    if (!gone) return;
    host_.feed.drop_mirror(gone.mapped()->feed);
    for (const api::RequestId request_id : gone.mapped()->streaming_requests)
        host_.run(number << request_id_bits, api::CancelScan{request_id});
}

void SessionServer::close_all_sessions() {
    while (!sessions_.empty()) {
        flush(sessions_.begin()->first);
        close_session(sessions_.begin()->first);
    }
}

} // namespace ipc
