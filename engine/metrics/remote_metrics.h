// The tiered storage metrics (KIP-405) that exist per broker and per topic. Constant; any thread. The names
// are those of Kafka's RemoteStorageMetrics, which MSK also uses.
#pragma once

#include "metrics/sample.h"

#include <array>

namespace metrics {

struct RemoteMeter {
    const char* name;
    Counter of_broker;
    std::int64_t RemoteLogSample::* of_partition;
};
inline constexpr std::array<RemoteMeter, 6> remote_meters{{
    {"RemoteCopyBytesPerSec", Counter::remote_copy_bytes, &RemoteLogSample::copy_bytes},
    {"RemoteCopyRequestsPerSec", Counter::remote_copies, &RemoteLogSample::copies},
    {"RemoteCopyErrorsPerSec", Counter::remote_copy_errors, &RemoteLogSample::copy_errors},
    {"RemoteFetchBytesPerSec", Counter::remote_fetch_bytes, &RemoteLogSample::fetch_bytes},
    {"RemoteFetchRequestsPerSec", Counter::remote_fetches, &RemoteLogSample::fetches},
    {"RemoteFetchErrorsPerSec", Counter::remote_fetch_errors, &RemoteLogSample::fetch_errors},
}};

/// A sum over the partitions that a broker leads.
struct RemoteGauge {
    const char* name;
    std::int64_t RemoteLogSample::* of_partition;
};
inline constexpr std::array<RemoteGauge, 4> remote_gauges{{
    {"RemoteLogSizeBytes", &RemoteLogSample::size},
    {"RemoteLogMetadataCount", &RemoteLogSample::segments},
    {"RemoteCopyLagBytes", &RemoteLogSample::copy_lag_bytes},
    {"RemoteCopyLagSegments", &RemoteLogSample::copy_lag_segments},
}};

} // namespace metrics
