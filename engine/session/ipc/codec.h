// Serialises commands and batches between two processes on one machine. Structs are encoded member by member
// with Boost.PFR, so a new row or command needs no code here. Pure. Source: decision 0063.
#pragma once

#include "api/session.h"

namespace ipc {

struct IpcRequest {
    api::RequestId request_id = 0;
    api::Command command;
};

/// A hash of the structure of all serialised types. Both processes must have the same value.
std::uint32_t fingerprint();

std::string encode(IpcRequest request);
std::string encode(api::Batch batch);
/// Returns false if the bytes are invalid. The members decoded before the error are set.
bool decode(std::string_view bytes, IpcRequest& request);
bool decode(std::string_view bytes, api::Batch& batch);

} // namespace ipc
