#pragma once
// Functions that the implementations and users of ObjectStore share. Any thread.

#include "kafka/remote_storage/object_store.h"

namespace remote_storage {

/// Fails unless the key is at most 1,024 bytes of printable ASCII, and none of its parts is empty, "." or
/// "..", or starts with "~". Such a key cannot name anything outside its store.
base::Result<> check_object_key(std::string_view key);

/// The error of a call whose stop token was triggered.
base::Error cancellation_error(std::string_view location);

/// Uploads `content`, which must outlive the source.
ObjectSource memory_source(base::Bytes content);

} // namespace remote_storage
