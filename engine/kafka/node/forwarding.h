#pragma once
// Encodes and decodes the client's principal and address in an Envelope request. Thread: any. Source:
// KIP-590; the encoding is that of Kafka's DefaultKafkaPrincipalBuilder.

#include "base/caller.h"
#include "base/result.h"
#include "io/net/peer_user.h"
#include "kafka/wire/messages/admin/cluster.h"

namespace node {

/// Sets the principal and client address fields of `envelope`.
void encode_caller(const base::Caller& caller, wire::EnvelopeRequest& envelope,
                   net::PeerKind peer = net::PeerKind::stranger);

/// Returns PRINCIPAL_DESERIALIZATION_FAILURE if the principal cannot be decoded.
base::Result<base::Caller> decode_caller(const wire::EnvelopeRequest& envelope,
                                         net::PeerKind* peer = nullptr);

} // namespace node
