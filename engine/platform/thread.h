#pragma once
// Thread scheduling priority. On Linux each thread has its own nice value.

namespace platform {

/// Applies to the calling thread and to threads that it starts later. 0 is normal; higher is lower priority.
void set_niceness(int niceness);

} // namespace platform
