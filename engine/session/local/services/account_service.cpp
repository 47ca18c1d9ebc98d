#include "session/local/services/account_service.h"

#include "api/commands/security_commands.h"
#include "base/json/fields.h"
#include "session/local/security/account_file.h"

#include <fmt/format.h>

namespace local {
namespace {

/// In a container, the root's key is RIPARIUM_TOKEN. Only a start with the account stores the current token,
/// so the stored key and its sessions may belong to a replaced one.
std::string without_root_credentials(const std::string& document) {
    base::JsonObject account = base::parse_object(document).value();
    base::JsonObject& identities = base::make_object_at(account, "iam");
    identities.erase("root");
    identities.erase("sessionKey");
    return base::json_text(account);
}

std::optional<std::int32_t> recommended_partitions_in(const std::string& document) {
    const base::JsonObject account = base::parse_object(document).value_or(base::JsonObject());
    const auto* member = account.if_contains("recommendedPartitions");
    const std::int64_t count = member && member->is_int64() ? member->get_int64() : 0;

    if (count <= 0 || !std::in_range<std::int32_t>(count)) return std::nullopt;
    return static_cast<std::int32_t>(count);
}

} // namespace

void AccountService::register_commands(router::CommandRouter& router) {
    router.add_immediate<api::UseAccount>(
        {}, [this](api::UseAccount command) { return use_account(std::move(command.document)); });
}

base::Result<> AccountService::prepare() {
    cluster_.network_rules->defers_iam_clients = cluster_.options.applies_iam_section;
    if (!document_.empty()) return save(); // It arrived while the cluster was stopped.
    auto stored = load_account_document(cluster_.data_dir.path());
    if (!stored) return stored.error();
    document_ = std::move(*stored);
    if (!document_.empty() && !cluster_.options.published.empty())
        document_ = without_root_credentials(document_);

    const auto applied = apply(document_.empty() ? "{}" : document_);
    if (applied) return {};
    return base::Error(applied.error(),
                       fmt::format("{} cannot be used: {} Without the file, IAM accepts any credentials.",
                                   (cluster_.data_dir.path() / account_file).string(),
                                   applied.error().detail));
}

void AccountService::on_stopped() {
    document_.clear(); // The next start reads the account again.
    endpoint_.clear();
}

void AccountService::update_row() {
    if (cluster_.data_dir.temporary()) return;

    const auto stored = read_account_file(cluster_.data_dir.path());
    if (stored) cluster_.row.created_by_msk = stored->contains(created_by_msk_key);
}

void AccountService::reapply() {
    (void)apply(document_.empty() ? "{}" : document_); // The document was accepted before.
}

base::Result<> AccountService::apply(const std::string& document) {
    net::IngressPolicy ingress;
    base::Result<> result =
        base::read_json(base::object_at(base::parse_object(document).value_or(base::JsonObject()), "ingress"),
                        ingress, "ingress");
    // Unknown access keys are never accepted when other machines can connect.
    if (result) {
        result = account_->set(document, cluster_.layout.listeners.reach != api::ListenerReach::network &&
                                             cluster_.options.published.empty());
    }

    const auto recommended = recommended_partitions_in(document);
    if (result && std::exchange(cluster_.row.recommended_partitions, recommended) != recommended)
        cluster_.publish_row();

    net::SecurityGroups& groups = cluster_.network_rules->security_groups;
    if (!result || ingress == *groups.policy()) return result;

    groups.set(std::move(ingress));
    if (cluster_.fleet) cluster_.fleet->links().notify();
    return {};
}

base::Result<> AccountService::save() const {
    return write_account_file(cluster_.data_dir.path(), base::parse_object(document_).value());
}

base::Result<> AccountService::use_account(std::string document) {
    if (const auto applied = apply(document); !applied) return applied;
    document_ = std::move(document);
    endpoint_ = base::text_at(base::parse_object(document_).value_or(base::JsonObject()), "endpoint");
    cluster_.network_rules->defers_iam_clients = false;
    return cluster_.fleet ? save() : base::Result<>(); // Otherwise the next start saves it.
}

} // namespace local
