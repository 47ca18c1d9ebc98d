#pragma once
// The name, priority and CPU time of the calling thread. Failures are ignored.

#include <chrono>
#include <functional>
#include <string_view>
#include <thread>

namespace platform {

/// Debuggers and `top` show the first 15 bytes of the name.
void set_thread_name(std::string_view name);

/// Names another thread.
void set_thread_name(std::thread::native_handle_type thread, std::string_view name);

/// Applies to the calling thread and to threads that it starts later. 0 is normal; higher is lower priority.
void set_niceness(int niceness);

/// Keeps the thread from preempting others when it wakes up.
void use_batch_scheduling();

/// Unlike wall time, this does not grow while a busy machine runs other threads.
std::chrono::nanoseconds thread_cpu_time();

/// Returns a function with which any thread can read the calling thread's CPU time, while that runs.
std::function<std::chrono::nanoseconds()> thread_cpu_clock();

} // namespace platform
