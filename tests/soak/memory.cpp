#include "soak/memory.h"

#include <QFile>
#include <algorithm>
#include <malloc.h>
#include <unistd.h>

// The address sanitizer's, null without it. GCC has no header for it.
extern "C" [[gnu::weak]] std::size_t __sanitizer_get_current_allocated_bytes();

namespace soak {

using namespace Qt::StringLiterals;

void Memory::look(qint64 elapsedMs) {
    if (elapsedMs - measuredMs_ < 5'000) return;
    measuredMs_ = elapsedMs;
    malloc_trim(0); // what is free is not used
    QFile file(u"/proc/self/statm"_s);
    if (!file.open(QIODevice::ReadOnly)) return;
    resident_ = file.readAll().split(' ').value(1).toLongLong() * sysconf(_SC_PAGESIZE);
    // Most of what is resident under the sanitizer is its own: it keeps every stack that ever allocated.
    last_ = __sanitizer_get_current_allocated_bytes
                ? static_cast<qint64>(__sanitizer_get_current_allocated_bytes())
                : resident_;
    if (elapsedMs <= warmUpMs_) warm_ = std::max(warm_, last_);
    highest_ = std::max(highest_, last_);
}

QString Memory::verdict() const {
    return u"memory: %1 MiB at the end, %2 at most, %3 at most while it warmed up; %4 MiB are allowed: %5"_s
        .arg(last_ >> 20)
        .arg(highest_ >> 20)
        .arg(warm_ >> 20)
        .arg(bound() >> 20)
        .arg(isBounded() ? u"bounded"_s : u"IT GROWS"_s);
}

} // namespace soak
