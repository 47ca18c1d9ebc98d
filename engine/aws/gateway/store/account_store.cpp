#include "aws/gateway/store/account_store.h"

#include "base/assert.h"
#include "session/local/topology/data_format.h"

namespace gateway {
namespace {

/// In the file, each scalable target is stored inside its cluster's entry.
base::Result<> read_scaling(const base::JsonObject& stored, AutoScalingStore& store) {
    for (const auto& entry : stored) {
        const base::Json* scaling = base::value_at(entry.value().as_object(), "scaling");
        if (!scaling) continue;
        if (const auto read = base::read_json(*scaling, store.clusters[std::string(entry.key())], "scaling");
            !read)
            return read;
    }
    return {};
}

} // namespace

void AccountSettings::fields(base::JsonFields& f) {
    f("strict", strict);
    f("slow", slow);
    f("enforce", enforce);
    f("skipCooldown", skip_cooldown);
    f("enforceVolumeSize", enforce_volume_size);
    f.if_set("placeholders", placeholders);
}

void JournalNote::fields(base::JsonFields& f) {
    f("time", time);
    f("operation", operation);
    f("text", text);
}

void Journal::add(JournalNote note) {
    constexpr std::size_t max_notes = 100;
    std::erase_if(
        notes, [&](const JournalNote& it) { return it.operation == note.operation && it.text == note.text; });
    if (notes.size() >= max_notes) notes.erase(notes.begin());
    notes.push_back(std::move(note));
}

void Journal::fields(base::JsonFields& f) {
    f("folder", folder);
    f.if_set("port", port);
    f.if_set("notes", notes);
}

void RateTable::fields(base::JsonFields& f) {
    f.if_set("date", date);
    f.if_set("prices", prices);
}

void Placeholder::fields(base::JsonFields& f) {
    f("type", type);
    f("id", id);
    f("region", region);
    f.if_set("stack", stack);
    f("created", created);
}

void AccountStore::erase_cluster(const std::string& arn) {
    auto_scaling.clusters.erase(arn);
    msk.clusters.erase(arn); // last, because `arn` may be a member of the cluster
}

base::Result<> AccountStore::change_settings(const base::JsonObject& changes) {
    iam.any_credentials = base::flag_at(changes, "anyCredentials", iam.any_credentials);
    return base::read_json(changes, settings, "settings");
}

void AccountStore::fields(base::JsonFields& f) {
    f("settings", settings);
    f("journal", journal);
    f("rates", rates);
    f("iam", iam);
    f.if_set("placeholders", placeholders);

    msk.fields(f);
    connect.fields(f);
    lambda.fields(f);
    secrets_manager.fields(f);
    kms.fields(f);
    acm_pca.fields(f);
    ec2.fields(f);
    firehose.fields(f);
    glue.fields(f);
    cloudwatch.fields(f);
    logs.fields(f);
}

base::Result<AccountStore> read_store(base::JsonObject document) {
    if (!document.contains("version"))
        return base::Error(base::ErrorCategory::invalid_argument, "The member version is missing.");

    const base::Json json(std::move(document));
    AccountStore store;
    if (const auto read = base::read_json(json, store, {}); !read) return read.error();
    if (const auto read = read_scaling(base::object_at(json.get_object(), "clusters"), store.auto_scaling);
        !read)
        return read.error();
    // An entry without a description can still be listed and deleted.
    for (auto& [arn, cluster] : store.msk.clusters)
        if (!cluster.info.serverless && !cluster.info.provisioned) cluster.info.provisioned.emplace();
    if (const auto checked = store.iam.check(); !checked) return checked.error();

    if (const auto checked = store.firehose.check(); !checked) return checked.error();
    if (const auto checked = store.msk.check(); !checked) return checked.error();
    if (const auto checked = store.connect.check(); !checked) return checked.error();

    store.unknown_members = base::unknown_members(json.get_object(), store_document(store));
    return store;
}

base::JsonObject store_document(const AccountStore& store) {
    base::JsonObject document = base::to_json(store);
    document["version"] = local::account_store_version;
    for (const auto& [arn, scaling] : store.auto_scaling.clusters) {
        RIPARIUM_ASSERT(store.msk.clusters.contains(arn), "a scalable target has outlived its cluster");
        document.at("clusters").at(arn).as_object()["scaling"] = base::to_json(scaling);
    }

    base::restore_unknown_members(document, store.unknown_members);
    return document;
}

} // namespace gateway
