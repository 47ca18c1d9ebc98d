// Truncates and redacts frames for capture, and decodes them later. Pure, except that records sent from a
// file are read from it. Any thread.
#pragma once

#include "api/commands/wire_commands.h"
#include "base/uuid.h"
#include "kafka/wire/inspector.h"

#include <functional>

namespace capture {

/// Record batches are truncated in frames over max_untruncated_bytes. At most max_kept_bytes are kept.
inline constexpr std::size_t max_untruncated_bytes = 4 << 10, max_kept_bytes = 256 << 10;

/// A small frame is copied into `reusable_buffer` to avoid an allocation.
/// REQUIRES: the frame has an API key and a version.
api::Frame capture_request_frame(const base::Buffer& frame, std::vector<base::Byte> reusable_buffer = {});
/// `message` is the response that was encoded, or null if another node encoded it.
api::Frame capture_response_frame(const api::Exchange& exchange, const base::Buffers& frame,
                                  const wire::Message* message);

/// The result has the children "header" and, if decodable, "body". Positions are relative to the frame.
wire::Field inspect_request(const api::Exchange& exchange);
wire::Field inspect_response(const api::Exchange& exchange);
/// Returns null if there is no such child.
const wire::Field* child(const wire::Field& field, std::string_view name);

/// Resolves a topic ID. Returns an empty string for an unknown ID.
using TopicNames = std::function<std::string(const base::Uuid&)>;
/// Adds the distinct topics that a message names, up to `limit`.
void add_topics(const wire::Field& message, const TopicNames& names, std::size_t limit,
                std::vector<std::string>& topics);
/// Fills in topics, error and throttle.
void fill_summary(api::Exchange& exchange, const TopicNames& names);

} // namespace capture
