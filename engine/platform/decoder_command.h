#pragma once
// The user's own program for decoding keys and values. It reads one line of base64 for each payload, and
// answers with one line. Any thread. resources/guide/records.md describes the protocol.

#include "base/bytes.h"
#include "base/clock.h"
#include "base/result.h"

#include <functional>
#include <string>

namespace platform {

/// Returns the answer for a payload, or a clause that says why there is none. The first call starts the
/// program, and destroying the last copy kills it. A program that has failed is not started again. Calls
/// block, and those of several threads take turns.
using DecoderCommand = std::function<base::Result<std::string>(base::Bytes)>;

/// A token bucket of waiting time. The defaults suit a caller that should not block, such as the window.
struct DecoderPatience {
    base::Duration longest_wait = std::chrono::seconds(5);
    base::Duration refill = std::chrono::milliseconds(25); ///< For each payload, and each 64 KiB of it.
};

/// `command_line` is for /bin/sh. REQUIRES: the user has typed it. It must never come from a shared file.
DecoderCommand make_decoder_command(std::string command_line, DecoderPatience patience = {});

/// The command line in the user's configuration folder, or an empty text.
std::string saved_decoder_command();
base::Result<> save_decoder_command(std::string_view command_line);
/// Callers share one process, until it fails or another command line is saved.
DecoderCommand open_saved_decoder_command();

} // namespace platform
