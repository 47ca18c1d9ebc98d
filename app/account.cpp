#include "app/account.h"

#include "aws/gateway/account.h"
#include "aws/gateway/account_folder.h"

#include <QSettings>
#include <QStandardPaths>
#include <algorithm>

namespace app {

ui::AccountPort engineAccount(QString folder, const QString& upstream) {
    ui::AccountPort port;
    const bool named = !folder.isEmpty();
    if (folder.isEmpty()) {
        folder = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
                 QLatin1StringView("/riparium/account");
    }

    // The choice is stored as a user setting. It cannot be inferred from the account's folder, because
    // opening any account page creates that folder.
    static constexpr QLatin1StringView setting("aws/endpointEnabled");
    port.endpointEnabled = named || QSettings().value(setting).toBool();
    if (!named) port.storeEndpointEnabled = [](bool enabled) { QSettings().setValue(setting, enabled); };

    port.open =
        [folder, upstream, named, listen = port.endpointEnabled](
            std::function<void(const ui::AccountHostRequest&)> host) -> base::Result<ui::AccountPort::Call> {
        gateway::AccountOptions options;
        options.folder = folder.toStdString();
        options.listen = listen;
        options.upstream = upstream.toStdString();
        options.host_starts_all = named;
        options.host = [host = std::move(host)](const gateway::HostRequest& host_request) {
            host({host_request.kind == gateway::HostRequest::start,
                  QString::fromStdString(host_request.document),
                  QString::fromStdString(host_request.master_key)});
        };

        auto opened = gateway::Account::open(std::move(options));
        if (!opened) return opened.error();
        return ui::AccountPort::Call(
            std::bind_front(&gateway::Account::call, std::shared_ptr(std::move(*opened))));
    };

    port.listsCluster = [folder](const QString& dataDir) {
        const auto store = gateway::load_account_store(folder.toStdString());
        return store && std::ranges::any_of(store->msk.clusters, [&dataDir](const auto& entry) {
                   return entry.second.folder == dataDir.toStdString();
               });
    };

    return port;
}

} // namespace app
