#include "app/keyring.h"

#include "app/background_task.h"
#include "session/contexts/secret_service.h"

namespace app {
namespace {

void callKeyring(QObject* owner, const std::function<base::Result<std::string>()>& call,
                 const ui::DesktopKeyring::Done& done) {
    runInBackground(owner, [call, done](const std::stop_token&, const PostToOwner& post) {
        post([done, key = call()] {
            if (key) return done(QString::fromStdString(*key), {});
            done({}, QString::fromStdString(key.error().detail));
        });
    });
}

} // namespace

ui::DesktopKeyring desktopKeyring() {
    using Done = ui::DesktopKeyring::Done;
    ui::DesktopKeyring keyring;

    keyring.read = [](const QString& entry, QObject* owner, const Done& done) {
        callKeyring(owner, std::bind_front(contexts::load_master_key, entry.toStdString()), done);
    };

    keyring.write = [](const QString& entry, const QString& key, QObject* owner, const Done& done) {
        callKeyring(
            owner, std::bind_front(contexts::store_master_key, entry.toStdString(), key.toStdString()), done);
    };

    return keyring;
}

} // namespace app
