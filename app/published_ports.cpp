#include "app/published_ports.h"

#include "base/log.h"
#include "features/containers/container_network.h"
#include "ui/core/client_config/host_ports.h"
#include "ui/core/settings/setting.h"

#include <QFile>
#include <algorithm>
#include <array>
#include <ranges>

namespace app {
namespace {

constexpr int port_blocks = 3;

/// The data folder of the cluster that has last had each block.
const ui::Setting<QStringList> portBlockOwners("portBlockOwners");

} // namespace

void publishToHost(local::EmbeddedOptions& options) {
    if (!ui::isInBrowser()) return;

    // localhost:9092 would hide the Kafka on the user's computer.
    options.default_port = local::DefaultPortPolicy::never;

    // A session keeps the ContainerHost of its listeners until it is closed.
    static std::array<std::weak_ptr<net::ContainerHost>, port_blocks> holders;
    QStringList owners = portBlockOwners.get();
    owners.resize(port_blocks);

    const QString folder = QString::fromStdString(options.data_dir.string());
    const auto reluctance = [&](int block) {
        const QString& owner = owners[block];
        return std::tuple(!holders.at(block).expired(), owner != folder, QFile::exists(owner));
    };
    const int block = std::ranges::min(std::views::iota(0, port_blocks), {}, reluctance);
    if (!holders.at(block).expired()) return;

    auto listeners = local::default_published_listeners("localhost", {}, block);
    std::erase_if(listeners, [](const local::PublishedListener& it) { return it.advertises_local_address; });
    if (const auto bound = containers::bind_to_container_network(listeners, 1); !bound) {
        base::log::warn("app", "{}", bound.error().detail);
        return;
    }

    holders.at(block) = listeners.front().container;
    owners[block] = folder;
    portBlockOwners.set(owners);

    options.published = std::move(listeners);
    options.published_registry_port = static_cast<std::uint16_t>(10'081 + block * 1000);
}

} // namespace app
