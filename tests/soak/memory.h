#pragma once
// The memory of this process, and whether it is bounded: after a warm-up it may move, not grow. Judged is
// what is resident; under the address sanitizer, what is allocated.

#include <QString>

namespace soak {

class Memory {
public:
    explicit Memory(qint64 warmUpMs) : warmUpMs_(warmUpMs) {}

    /// Measures now and then; `elapsedMs` since the beginning.
    void look(qint64 elapsedMs);
    qint64 now() const { return last_; }
    qint64 resident() const { return resident_; }
    /// What may still be added to the highest of the warm-up: caches that fill late, a heap in pieces.
    qint64 bound() const { return warm_ + warm_ / 4 + (64LL << 20); }
    bool isBounded() const { return highest_ <= bound(); }
    QString verdict() const;

private:
    qint64 warmUpMs_;
    qint64 measuredMs_ = -1'000'000;
    qint64 resident_ = 0, last_ = 0, warm_ = 0, highest_ = 0;
};

} // namespace soak
