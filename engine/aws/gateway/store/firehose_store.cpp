#include "aws/gateway/store/firehose_store.h"

#include <fmt/format.h>

namespace gateway {

void DeliveryStream::fields(base::JsonFields& f) {
    f("name", name);
    f("id", id);
    f("created", created);
    f.if_set("updated", updated);
    f("version", version);
    f("mskSource", msk_source.optional);
    f("startOffsets", start_offsets);
    f("losses", losses);
    f("directPut", direct_put.optional);
    f("destination", destination);
    f("encryption", encryption.optional);
    f.if_set("roles", roles);
    f.if_set("tags", tags);
}

base::Result<> FirehoseStore::check() const {
    std::set<std::string_view> ids;
    for (const auto& [arn, stream] : streams) {
        if (stream.id.empty() || stream.id.find_first_not_of("0123456789abcdef-") != std::string::npos ||
            !ids.insert(stream.id).second) {
            return base::Error(base::ErrorCategory::invalid_argument,
                               fmt::format("The id of the Firehose stream {} must be a unique UUID.", arn));
        }
    }
    return {};
}

void FirehoseStore::fields(base::JsonFields& f) {
    f.if_set("deliveryStreams", streams);
}

} // namespace gateway
