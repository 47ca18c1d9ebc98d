// The progress and the errors of an installation. Values only; any thread.
#pragma once

#include "base/result.h"

#include <functional>

namespace components {

struct InstallProgress {
    std::string step;    ///< Such as "Downloading botocore".
    double fraction = 0; ///< From 0 to 1.
};
/// Called on the installing thread.
using ProgressCallback = std::function<void(const InstallProgress&)>;

/// Returns a callback for a part of the work, whose fractions lie between `from` and `to` of the whole.
/// `whole` may be empty.
inline ProgressCallback progress_range(const ProgressCallback& whole, double from, double to) {
    return [=](const InstallProgress& part) {
        if (whole) whole({part.step, from + (to - from) * part.fraction});
    };
}

inline base::Error install_error(std::string message) {
    return {base::ErrorCategory::other, std::move(message)};
}

} // namespace components
