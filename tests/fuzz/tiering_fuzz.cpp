#include "fuzz/tiering_fuzz.h"

#include "kafka/tiering/metadata_cache.h"
#include "kafka/tiering/remote_view.h"

#include <algorithm>
#include <cstdlib>

namespace fuzz {

void replay_remote_log_metadata(const std::uint8_t* data, std::size_t size) {
    using base::LeaderEpoch;
    using base::Offset;

    const tiering::Lineage lineage{
        {{LeaderEpoch(1), Offset(0)}, {LeaderEpoch(4), Offset(150)}}, Offset(100), Offset(1000)};
    tiering::MetadataCache cache;
    std::map<tiering::TopicIdPartition, tiering::RemoteView> views;

    for (base::Bytes rest(data, size); !rest.empty();) {
        const base::Bytes value = rest.subspan(1, std::min<std::size_t>(rest[0], rest.size() - 1));
        rest = rest.subspan(1 + value.size());

        const auto record = tiering::decode(value);
        if (!record) continue;
        if (tiering::decode(encode(*record)).value() != *record) std::abort();

        (void)cache.apply(*record);

        tiering::RemoteView& kept = views[partition_of(*record)];
        tiering::RemoteView fresh;
        for (auto* view : {&kept, &fresh}) view->refresh(cache.log(partition_of(*record)), lineage);
        if (kept.deletable_below() != fresh.deletable_below() ||
            kept.highest_offset() != fresh.highest_offset())
            std::abort();
    }
}

} // namespace fuzz
