#include "kafka/broker/tiered/reads/remote_reads.h"

#include "kafka/broker/broker_context.h"
#include "kafka/broker/handlers/fetch.h"
#include "kafka/broker/handlers/share_fetch.h"
#include "kafka/metadata/configs/configs.h"

namespace broker {

RemoteReads::RemoteReads(BrokerContext& broker)
    : broker_(broker), scheduler_(broker),
      buffer_(broker.loop(), scheduler_, [&broker](std::uint64_t connection) {
          broker.fetch().on_remote_read(connection);
          broker.share_fetch().on_remote_read(connection);
      }) {}

void RemoteReads::connection_closed(std::uint64_t connection) {
    buffer_.connection_closed(connection);
    list_offsets_.erase(connection);
}

base::Duration RemoteReads::setting(std::string_view name) const {
    const auto layers =
        metadata::config_layers(broker_.image(), broker_.config().id, broker_.config().settings);
    return std::chrono::milliseconds(
        std::min<std::int64_t>(metadata::broker_integer(name, layers), INT32_MAX));
}

} // namespace broker
