#include "platform/thread.h"

#include "platform/crash_handler.h"

#include <ctime>
#include <pthread.h>
#include <string>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace platform {
namespace {

std::chrono::nanoseconds read_cpu_clock(clockid_t id) {
    timespec used{};
    ::clock_gettime(id, &used);
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

} // namespace

void set_thread_name(std::string_view name) {
    install_signal_stack();
    ::pthread_setname_np(::pthread_self(), std::string(name.substr(0, 15)).c_str());
}

void set_thread_name(std::thread::native_handle_type thread, std::string_view name) {
    ::pthread_setname_np(thread, std::string(name.substr(0, 15)).c_str());
}

void set_niceness(int niceness) {
    ::setpriority(PRIO_PROCESS, static_cast<id_t>(::syscall(SYS_gettid)), niceness);
}

void use_batch_scheduling() {
    const sched_param unused{};
    ::pthread_setschedparam(::pthread_self(), SCHED_BATCH, &unused);
}

std::chrono::nanoseconds thread_cpu_time() {
    return read_cpu_clock(CLOCK_THREAD_CPUTIME_ID);
}

std::function<std::chrono::nanoseconds()> thread_cpu_clock() {
    clockid_t id{};
    ::pthread_getcpuclockid(::pthread_self(), &id);
    return [id] { return read_cpu_clock(id); };
}

} // namespace platform
