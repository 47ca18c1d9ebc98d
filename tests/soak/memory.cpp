#include "soak/memory.h"

#include <QFile>
#include <algorithm>
#include <malloc.h>
#include <unistd.h>

// Provided by AddressSanitizer, and null without it. GCC has no header for it.
extern "C" [[gnu::weak]] std::size_t __sanitizer_get_current_allocated_bytes();

namespace soak {

using namespace Qt::StringLiterals;

void Memory::poll(qint64 elapsedMs) {
    if (elapsedMs - measuredMs_ < 5'000) return;

    measuredMs_ = elapsedMs;
    malloc_trim(0); // Exclude freed memory.

    QFile file(u"/proc/self/statm"_s);
    if (!file.open(QIODevice::ReadOnly)) return;
    resident_ = file.readAll().split(' ').value(1).toLongLong() * sysconf(_SC_PAGESIZE);

    // Most resident memory under the sanitizer is its own, because it keeps every allocation stack trace.
    last_ = __sanitizer_get_current_allocated_bytes
                ? static_cast<qint64>(__sanitizer_get_current_allocated_bytes())
                : resident_;
    if (elapsedMs <= warmUpMs_) warm_ = std::max(warm_, last_);
    highest_ = std::max(highest_, last_);
}

QString Memory::report() const {
    return u"memory: %1 MiB at the end, peak %2, warm-up peak %3, limit %4 MiB: %5"_s.arg(last_ >> 20)
        .arg(highest_ >> 20)
        .arg(warm_ >> 20)
        .arg(bound() >> 20)
        .arg(isBounded() ? u"bounded"_s : u"UNBOUNDED"_s);
}

} // namespace soak
