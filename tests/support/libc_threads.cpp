// Replaces the functions of glibc that the thread sanitizer cannot follow, in every program of that build.
//
// C11 threads run on top of POSIX threads. The sanitizer does not intercept glibc's versions, and crashes in
// a thread that it has not seen start. librdkafka uses them. glibc's C11 types have the layout of the POSIX
// ones.
//
// mtx_destroy stays hidden: librdkafka orders it with reference counts, which the sanitizer cannot see.
#include <cerrno>
#include <cstdarg>
#include <cstdint>
#include <pthread.h>
#include <threads.h>

namespace {

int result_of(int error) {
    if (error == 0) return thrd_success;
    return error == ETIMEDOUT ? thrd_timedout : thrd_error;
}

pthread_mutex_t* posix(mtx_t* mutex) {
    return reinterpret_cast<pthread_mutex_t*>(mutex);
}

pthread_cond_t* posix(cnd_t* condition) {
    return reinterpret_cast<pthread_cond_t*>(condition);
}

struct ThreadStart {
    thrd_start_t function;
    void* argument;
};

void* run_thread(void* pointer) {
    const ThreadStart start = *static_cast<ThreadStart*>(pointer);
    delete static_cast<ThreadStart*>(pointer);
    return reinterpret_cast<void*>(std::intptr_t{start.function(start.argument)});
}

} // namespace

extern "C" {

int thrd_create(thrd_t* thread, thrd_start_t function, void* argument) {
    auto* start = new ThreadStart{function, argument};
    const int error = pthread_create(thread, nullptr, run_thread, start);
    if (error != 0) delete start;
    return result_of(error);
}

int thrd_join(thrd_t thread, int* result) {
    void* returned = nullptr;
    const int error = pthread_join(thread, &returned);
    if (result) *result = static_cast<int>(reinterpret_cast<std::intptr_t>(returned));
    return result_of(error);
}

int thrd_detach(thrd_t thread) {
    return result_of(pthread_detach(thread));
}

int mtx_lock(mtx_t* mutex) {
    return result_of(pthread_mutex_lock(posix(mutex)));
}

int mtx_unlock(mtx_t* mutex) {
    return result_of(pthread_mutex_unlock(posix(mutex)));
}

int cnd_wait(cnd_t* condition, mtx_t* mutex) {
    return result_of(pthread_cond_wait(posix(condition), posix(mutex)));
}

int cnd_timedwait(cnd_t* condition, mtx_t* mutex, const timespec* deadline) {
    return result_of(pthread_cond_timedwait(posix(condition), posix(mutex), deadline));
}

// QProcess starts a child that shares our memory. The sanitizer's interceptor would treat that as a fork, and
// thereby mark this process as the child.
int __clone(int (*run)(void*), void* stack, int flags, void* argument, ...);

int clone(int (*run)(void*), void* stack, int flags, void* argument, ...) noexcept {
    std::va_list rest;
    va_start(rest, argument);
    int* const pid_fd = va_arg(rest, int*);
    va_end(rest);
    return __clone(run, stack, flags, argument, pid_fd);
}

} // extern "C"
