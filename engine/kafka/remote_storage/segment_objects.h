#pragma once
// Copies a log segment to an ObjectStore, fetches its indexes and deletes it, like Kafka's
// RemoteStorageManager (KIP-405). segment_reader.h reads its records.
//
// Thread: any thread except an event loop, because every call blocks.
// Errors: those of ObjectStore. The message names the object.

#include "kafka/remote_storage/object_store.h"
#include "kafka/remote_storage/segment_keys.h"

namespace remote_storage {

/// The content of a closed local segment, in Kafka's file formats.
struct SegmentSource {
    std::string path; ///< The local log file, for messages.
    ObjectSource log;
    std::vector<base::Byte> offset_index, time_index;
    std::vector<base::Byte> transaction_index; ///< Empty if no transaction was aborted in the segment.
    std::vector<base::Byte> producer_snapshot; ///< The producer state after the segment's last offset.
    std::vector<base::Byte> leader_epochs;     ///< A leader-epoch-checkpoint file.
};

/// Uploads every part durably, and returns the custom metadata for COPY_SEGMENT_FINISHED. Fails with
/// CORRUPT_MESSAGE if a local batch is damaged or contradicts `segment`. A failed copy may leave objects.
base::Result<std::vector<base::Byte>> copy_segment(ObjectStore& store,
                                                   const tiering::SegmentMetadata& segment,
                                                   const SegmentSource& source, std::stop_token stop);

/// Removes all objects of a segment, whether or not its copy finished.
base::Result<> delete_segment(ObjectStore& store, const tiering::SegmentMetadata& segment,
                              std::stop_token stop);

/// Returns any part except the log, verified against the custom metadata. An empty part needs no request.
base::Result<std::vector<base::Byte>> fetch_index(ObjectStore& store, const tiering::SegmentMetadata& segment,
                                                  SegmentPart part, std::stop_token stop);

/// Returns a CORRUPT_MESSAGE error that names the object.
base::Error corrupt_object(const ObjectStore& store, const std::string& key, std::string_view reason);

/// Whether an error means a missing or corrupt object, rather than a failing store.
inline bool is_damage(const base::Error& error) {
    return error.code == kafka::ErrorCode::resource_not_found ||
           error.code == kafka::ErrorCode::corrupt_message;
}

} // namespace remote_storage
