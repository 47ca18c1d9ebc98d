#pragma once
// Entries of the fuzzers for data that users import, and for what Riparium stores. Each ends the program when
// an invariant is broken. Test code only.

#include <cstddef>
#include <cstdint>

namespace fuzz {

/// The input is read as a record file of each form, whole and in small pieces, which must agree.
void read_record_file(const std::uint8_t* data, std::size_t size);
/// Each line of the input is the value of a record. Their fields and a summary are computed.
void profile_records(const std::uint8_t* data, std::size_t size);
/// The input is a client.properties file.
void read_client_properties(const std::uint8_t* data, std::size_t size);
/// The input is a changes.jsonl, which must still take a change.
void read_change_log(const std::uint8_t* data, std::size_t size);
/// Form feeds separate the entries of a snapshot file, each a line with its path and then its content. The
/// input is also tried as the file itself. An import writes only into its folder, and a failed one leaves
/// nothing.
void import_snapshot(const std::uint8_t* data, std::size_t size);

} // namespace fuzz
