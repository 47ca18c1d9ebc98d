#pragma once
// Entries of the fuzzers for texts that users write, or get from others. Each ends the program when an
// invariant is broken. Test code only.

#include <cstddef>
#include <cstdint>

namespace fuzz {

/// The input is a record filter, which is then matched.
void match_filter(const std::uint8_t* data, std::size_t size);
/// The input is the value of a record template, which is rendered in each format.
void render_template(const std::uint8_t* data, std::size_t size);
/// The input is a reassignment plan, which must be the same after it is written and read again.
void read_plan_file(const std::uint8_t* data, std::size_t size);
/// The input is lines of NAME=VALUE. Form feeds may then start a server.properties and a JAAS file.
void read_container_settings(const std::uint8_t* data, std::size_t size);
/// The input is read as a cluster file and as a scenario.
void read_cluster_file(const std::uint8_t* data, std::size_t size);

} // namespace fuzz
