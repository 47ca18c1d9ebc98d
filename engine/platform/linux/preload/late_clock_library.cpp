// The library that platform::LateClock preloads into other programs. It adds a clock's offset to each
// reading, and subtracts it from each deadline. It needs only the C library. Any thread.
//
// A clock only ever jumps forward. A wait that races with that therefore ends early, and never late.

#include "platform/linux/preload/late_clock_file.h"

#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <ctime>
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <threads.h>
#include <unistd.h>

namespace {

using platform::LateClockFile;

constexpr long long one_second = 1'000'000'000; ///< In nanoseconds.

const volatile LateClockFile* shared_file = nullptr;

[[gnu::constructor]] void map_shared_file() {
    const char* path = std::getenv(platform::late_clock_variable);
    struct stat status{};
    if (!path || ::stat(path, &status) != 0 || status.st_size != sizeof(LateClockFile)) return;

    const int file = ::open(path, O_RDONLY | O_CLOEXEC);
    void* memory = ::mmap(nullptr, sizeof(LateClockFile), PROT_READ, MAP_SHARED, file, 0);
    ::close(file);

    const auto* mapped = static_cast<const LateClockFile*>(memory);
    if (memory != MAP_FAILED && mapped->magic == LateClockFile().magic) shared_file = mapped;
}

time_t lag() {
    return shared_file ? shared_file->lag_seconds : 0;
}

time_t offset_of(clockid_t clock) {
    if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) return -lag();

    const bool is_monotonic = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE;
    return is_monotonic && shared_file ? shared_file->lead_seconds : 0;
}

/// Returns the C library's function that `Replacement` hides.
template <auto Replacement>
auto original(const char* name) {
    static std::atomic<void*> address = nullptr;
    // Before glibc 2.36, dlsym() can return the obsolete version of a condition variable's function.
    if (!address) address = ::dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2");
    if (!address) address = ::dlsym(RTLD_NEXT, name);
    return reinterpret_cast<decltype(Replacement)>(address.load());
}

/// A condition variable does not reveal its clock. The value does, because no machine has been up for 30
/// years.
timespec real_deadline(timespec deadline) {
    constexpr time_t year_2001 = 1'000'000'000, year_2286 = 10'000'000'000;
    if (deadline.tv_sec < 0 || deadline.tv_sec > year_2286) return deadline;

    deadline.tv_sec -= offset_of(deadline.tv_sec > year_2001 ? CLOCK_REALTIME : CLOCK_MONOTONIC);
    return deadline.tv_sec < 0 ? timespec() : deadline;
}

/// Waits a second at a time, so that a jump ends a wait that has begun. `times_out` takes a real deadline.
void wait_in_slices(clockid_t clock, timespec deadline, const auto& times_out) {
    for (;;) {
        timespec slice_end{};
        const bool is_last = ::clock_gettime(clock, &slice_end) != 0 || ++slice_end.tv_sec >= deadline.tv_sec;
        if (!times_out(real_deadline(is_last ? deadline : slice_end)) || is_last) return;
    }
}

/// Shorter sleeps are left alone, because they end soon after a jump anyway.
bool is_long_sleep(const timespec& length) {
    constexpr time_t century = 3'000'000'000;
    return length.tv_sec > 1 && length.tv_sec < century && length.tv_nsec >= 0 && length.tv_nsec < one_second;
}

/// Sleeps until a deadline on the monotonic clock, so that a jump of that clock ends the sleep. Returns an
/// error number, and then sets `rest` unless it is null.
int sleep_to_deadline(timespec length, timespec* rest) {
    const auto now = [] {
        timespec time{};
        ::clock_gettime(CLOCK_MONOTONIC, &time);
        return time.tv_sec * one_second + time.tv_nsec;
    };
    const auto to_timespec = [](long long time) { return timespec{time / one_second, time % one_second}; };

    const long long end = now() + length.tv_sec * one_second + length.tv_nsec;
    const timespec deadline = to_timespec(end);
    const int error = ::clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &deadline, nullptr);

    const long long left = end - now();
    if (error != 0 && rest) *rest = to_timespec(left > 0 ? left : 0);
    return error;
}

} // namespace

extern "C" {

int clock_gettime(clockid_t clock, timespec* now) noexcept {
    const int result = original<clock_gettime>(__func__)(clock, now);
    if (result == 0) now->tv_sec += offset_of(clock);
    return result;
}

int timespec_get(timespec* now, int base) noexcept {
    const int result = original<timespec_get>(__func__)(now, base);
    if (result == TIME_UTC) now->tv_sec -= lag();
    return result;
}

int gettimeofday(timeval* now, void* zone) noexcept {
    const int result = original<gettimeofday>(__func__)(now, zone);
    if (result == 0) now->tv_sec -= lag();
    return result;
}

time_t time(time_t* copy) noexcept {
    const time_t now = original<time>(__func__)(nullptr) - lag();
    if (copy) *copy = now;
    return now;
}

int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const timespec* deadline) {
    const timespec real = real_deadline(*deadline);
    return original<cnd_timedwait>(__func__)(condition, mutex, &real);
}

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex, const timespec* deadline) {
    const timespec real = real_deadline(*deadline);
    return original<pthread_cond_timedwait>(__func__)(condition, mutex, &real);
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const timespec* deadline) {
    const timespec real = real_deadline(*deadline);
    return original<pthread_cond_clockwait>(__func__)(condition, mutex, clock, &real);
}

int sem_clockwait(sem_t* semaphore, clockid_t clock, const timespec* deadline) {
    const auto wait = original<sem_clockwait>(__func__);
    int result = 0;
    wait_in_slices(clock, *deadline, [&](timespec real) {
        result = wait(semaphore, clock, &real);
        return result != 0 && errno == ETIMEDOUT;
    });
    return result;
}

int sem_timedwait(sem_t* semaphore, const timespec* deadline) {
    return sem_clockwait(semaphore, CLOCK_REALTIME, deadline);
}

int clock_nanosleep(clockid_t clock, int flags, const timespec* until, timespec* rest) {
    const auto wait = original<clock_nanosleep>(__func__);
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC) return wait(clock, flags, until, rest);
    if (flags != TIMER_ABSTIME)
        return is_long_sleep(*until) ? sleep_to_deadline(*until, rest) : wait(clock, flags, until, rest);

    int result = 0;
    wait_in_slices(clock, *until, [&](timespec real) {
        result = wait(clock, flags, &real, nullptr);
        return result == 0;
    });
    return result;
}

int nanosleep(const timespec* length, timespec* rest) {
    const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, length, rest);
    if (error != 0) errno = error;
    return error == 0 ? 0 : -1;
}

unsigned sleep(unsigned seconds) {
    timespec rest{seconds, 0};
    return nanosleep(&rest, &rest) == 0 ? 0 : static_cast<unsigned>(rest.tv_sec);
}

/// Python before 3.11 sleeps with a select() that has no descriptors.
int select(int count, fd_set* reads, fd_set* writes, fd_set* errors, timeval* timeout) {
    timespec rest{timeout ? timeout->tv_sec : 0, timeout ? timeout->tv_usec * 1000 : 0};
    if (count != 0 || !is_long_sleep(rest))
        return original<select>(__func__)(count, reads, writes, errors, timeout);

    const int result = nanosleep(&rest, &rest);
    *timeout = result == 0 ? timeval() : timeval{rest.tv_sec, rest.tv_nsec / 1000};
    return result;
}

} // extern "C"
