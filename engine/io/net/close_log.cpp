#include "io/net/close_log.h"

#include "base/log.h"

#include <string>

namespace net {

void CloseLog::write(std::string_view listener, const Endpoint& remote, std::string_view reason,
                     base::Instant now) {
    if (now >= window_end_) {
        window_end_ = now + window;
        written_ = 0;
    }

    if (written_ == max_lines_per_window) {
        ++suppressed_;
        return;
    }

    const std::string skipped =
        suppressed_ == 0 ? ""
                         : fmt::format(" ({} earlier closes were logged at debug level only)", suppressed_);
    base::log::info("net", "{}: closing the connection from {}: {}{}", listener, remote.text(), reason,
                    skipped);

    ++written_;
    suppressed_ = 0;
}

} // namespace net
