#include "kafka/node/node_runtime.h"

#include "platform/disk.h"

namespace node {

NodeRuntime::NodeRuntime(const Config& config, const Services& shared)
    : shared_loop_(shared.loop), disk_(shared.disk), clock_(shared.clock), observer_(shared.observer),
      links_(shared.links), gate_(std::make_shared<net::Gate>(shared.loop, config.name)),
      loop_(shared.loop, gate_), pool_(shared.disk_pool, [&disk = shared.disk, folder = config.folder] {
          return disk.injected_latency(folder);
      }) {
    gate_->delay_writes(
        [&disk = shared.disk, folder = config.folder] { return disk.injected_latency(folder); });
}

NodeRuntime::~NodeRuntime() {
    gate_->delay_writes({}); // A pending callback may keep the gate alive longer than the disk.
}

void NodeRuntime::kill(std::function<void()> gone) {
    gate_->kill();
    pool_.drop([&loop = shared_loop_, gone = std::move(gone)]() mutable {
        // Cancelled operations are destroyed in the next turn, which may cancel further ones.
        loop.post([&loop, gone = std::move(gone)]() mutable {
            loop.post([&loop, gone = std::move(gone)]() mutable { loop.post(std::move(gone)); });
        });
    });
}

} // namespace node
