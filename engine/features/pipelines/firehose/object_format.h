// The compression formats of Firehose's objects, built on the codecs of record batches. Pure; any thread.
// Source: RFC 1952, PKWARE's APPNOTE.TXT, Snappy's framing_format.txt and Hadoop's BlockCompressorStream.
#pragma once

#include "features/pipelines/firehose/settings.h"

namespace pipelines {

/// A ZIP archive has one file, `entry_name`. REQUIRES: `content` is smaller than 4 GiB.
std::string compress_object(Compression compression, std::string_view content, std::string_view entry_name);

} // namespace pipelines
