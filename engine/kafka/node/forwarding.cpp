#include "kafka/node/forwarding.h"

#include "kafka/wire/codec.h"
#include "kafka/wire/messages/control_records.h"
#include "platform/addresses.h"

#include <array>

namespace node {
namespace {

constexpr std::int16_t version = 0;
constexpr std::size_t version_size = 2; // A big-endian prefix before the fields.
/// The principal type of cluster nodes. Only nodes send Envelopes, and no login yields this type.
constexpr std::string_view node_type = "Node";
/// Unless the client is a stranger, its principal type ends with this and the digit of its net::PeerKind.
constexpr char peer_separator = '/';

} // namespace

void encode_caller(const base::Caller& caller, wire::EnvelopeRequest& envelope, net::PeerKind peer) {
    wire::DefaultPrincipal principal;
    principal.type = caller.node ? node_type : std::string_view(caller.principal.type);
    if (peer != net::PeerKind::stranger)
        principal.type += peer_separator + std::to_string(static_cast<int>(peer));
    principal.name = caller.principal.name;
    auto& bytes = envelope.request_principal.emplace(version_size, base::Byte{0});
    for (const base::Buffer& part : wire::encode(principal, version))
        bytes.insert(bytes.end(), part.bytes().begin(), part.bytes().end());

    const auto address = platform::parse_ip(caller.host);
    envelope.client_host_address.assign(address.begin(), address.end());
}

base::Result<base::Caller> decode_caller(const wire::EnvelopeRequest& envelope, net::PeerKind* peer) {
    const auto unreadable = [] {
        return base::Error(kafka::ErrorCode::principal_deserialization_failure,
                           "the principal or address of the forwarded request cannot be decoded");
    };
    const auto& bytes = envelope.request_principal;
    if (!bytes || bytes->size() < version_size || (*bytes)[0] != 0 || (*bytes)[1] != version)
        return unreadable();
    wire::DefaultPrincipal principal;
    const std::vector<base::Byte> fields(bytes->begin() + version_size, bytes->end());
    if (!wire::decode(base::Buffer::of(fields), version, principal)) return unreadable();
    if (std::string& type = principal.type; type.size() > 2 && type[type.size() - 2] == peer_separator) {
        if (peer) *peer = static_cast<net::PeerKind>(type.back() - '0');
        type.resize(type.size() - 2);
    }
    base::Caller caller;
    caller.node = principal.type == node_type;
    caller.principal.name = std::move(principal.name);
    if (!caller.node) caller.principal.type = std::move(principal.type);

    const auto host = platform::format_ip(envelope.client_host_address);
    if (!host) return unreadable();
    caller.host = *host;
    return caller;
}

} // namespace node
