// Exports captured requests and responses for other tools. Pure functions.
#pragma once

#include "api/commands/wire_commands.h"

namespace capture {

/// One JSON line with the request and response, in the format of Kafka's request log.
std::string json_line(const api::Exchange& exchange);

/// A pcap file that Wireshark decodes as plaintext Kafka: the captured frames in synthetic TCP segments to
/// port 9092. Source: draft-ietf-opsawg-pcap, LINKTYPE_RAW.
std::string pcap(const std::vector<api::Exchange>& exchanges);

} // namespace capture
