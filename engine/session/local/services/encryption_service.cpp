#include "session/local/services/encryption_service.h"

#include "base/log.h"

namespace local {

EncryptionService::EncryptionService(ClusterContext& cluster, const ClusterApprovals& approvals)
    : cluster_(cluster), approvals_(approvals) {
    master_key_.place.file = cluster_.options.master_key.string();
}

void EncryptionService::register_commands(router::CommandRouter& router) {
    const router::Precondition safe = approvals_.when_safe_to_write();
    router.add_immediate<api::UseMasterKey>(
        safe, [this](const api::UseMasterKey& key) { return publish_keys(use_master_key(key)); });
    router.add_immediate<api::ChangeKey>(
        safe, [this](const api::ChangeKey& command) { return publish_keys(change_key(command)); });
    router.add_immediate<api::DecryptCluster>(
        safe, [this](const api::DecryptCluster&) { return publish_keys(decrypt()); });
}

void EncryptionService::update_row() {
    cluster_.row.security.at_rest = at_rest().row();
    if (cluster_.data_dir.temporary()) cluster_.row.security.can.keys = false;
}

AtRest EncryptionService::at_rest() const {
    AtRest keys(cluster_.data_dir.path(), {}, cluster_.clock);
    keys.set_master_key(master_key_);
    return keys;
}

base::Result<> EncryptionService::unlock() {
    keys_.reset();
    watched_keyring_.emplace(at_rest());
    if (const auto intact = watched_keyring_->check_keyring(); !intact) return intact;

    if (watched_keyring_->is_encrypted() || !cluster_.options.master_key.empty()) {
        auto keyring = watched_keyring_->open_and_encrypt();
        if (!keyring) return keyring.error();
        keys_ = std::make_shared<SharedKeyring>(std::move(*keyring));
    }

    cluster_.encrypted_disk.enable_encryption(keys_, cluster_.data_dir.path());
    return {};
}

/// Other processes can change the keyring too.
void EncryptionService::reload_keys() {
    if (!keys_) return;
    if (const auto loaded = watched_keyring_->refresh(*keys_); !loaded)
        base::log::warn("cluster", "{}", loaded.error().detail);
    const auto current = watched_keyring_->row();
    if (std::exchange(cluster_.row.security.at_rest, current) != current) cluster_.publish_row();
}

base::Result<> EncryptionService::use_master_key(const api::UseMasterKey& key) {
    if (const auto stopped = cluster_.check_stopped(); !stopped) return stopped;
    if (const auto created = cluster_.data_dir.prepare(); !created) return created;

    const auto lock = cluster_.data_dir.lock();
    if (!lock) return lock.error();

    AtRest keys = at_rest();
    keys.set_master_key(key);
    if (const auto keyring = keys.open_and_encrypt(); !keyring) return keyring.error();
    master_key_ = key;
    return {};
}

base::Result<> EncryptionService::change_key(const api::ChangeKey& command) {
    if (const auto stopped = cluster_.check_stopped();
        !stopped && command.action == api::KeyAction::re_encrypt)
        return stopped;
    return at_rest().change_key(command);
}

base::Result<> EncryptionService::decrypt() {
    if (const auto stopped = cluster_.check_stopped(); !stopped) return stopped;
    if (const auto files = decrypt_cluster(cluster_.data_dir.path(), at_rest()); !files) return files.error();
    master_key_ = {};
    cluster_.options.master_key.clear();
    return {};
}

base::Result<> EncryptionService::publish_keys(base::Result<> result) {
    if (cluster_.fleet) reload_keys();
    cluster_.row.security.at_rest = at_rest().row();
    cluster_.publish_row();
    return result;
}

} // namespace local
