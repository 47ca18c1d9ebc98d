#include "session/admin/resources/resource_admin.h"

#include "api/documents/pipeline_specs.h"
#include "api/documents/resource_diff.h"
#include "kafka/client/admin/config_read_back.h"
#include "kafka/client/admin/topics.h"
#include "kafka/client/admin/users.h"
#include "session/admin/awaitables.h"
#include "session/admin/resources/replica_placement.h"
#include "session/admin/resources/resource_reader.h"
#include "session/admin/resources/resource_requests.h"
#include "session/admin/resources/seed_file.h"
#include "session/admin/resources/seeding.h"

#include <algorithm>
#include <fmt/format.h>

namespace admin {

using client::Awaitable;

namespace {

using PlanAction = api::ResourceChange::Action;

api::ResourceChange unseeded_warning(const std::string& topic) {
    return {PlanAction::keep,
            api::ResourceType::topic,
            topic,
            {},
            fmt::format("The seed of topic {} is not written, because the topic has other records, or has "
                        "gained partitions since it was seeded. To seed it anew, delete it and apply again.",
                        topic)};
}

/// The clone is usable anyway, so this is one more difference and not a failure.
api::ResourceChange unplaced_warning(const base::Error& error) {
    return {PlanAction::keep,
            api::ResourceType::topic,
            {},
            {},
            fmt::format("The replicas could not be placed like the original's: {}. A fault can have another "
                        "effect on the clone. Compare the two clusters to see where.",
                        error.with_name())};
}

bool is_kept(const api::ResourceChange& step) {
    return step.action == PlanAction::keep;
}

base::Error apply_cancelled() {
    return {base::ErrorCategory::aborted, "The apply was cancelled."};
}

/// Plans one command, and carries out that plan.
class ResourceReconciler {
public:
    ResourceReconciler(client::ClusterClient& client, api::ApplyResources& command,
                       std::function<bool()> is_cancelled)
        : client_(client), command_(command), desired_(command.resources),
          is_cancelled_(std::move(is_cancelled)) {}

    Awaitable<base::Result<>> plan();
    /// Fails if a step is impossible, or deletes something that was not confirmed.
    base::Result<> check_applicable() const;
    Awaitable<base::Result<>> apply();
    /// Sets the declared passwords of the users that existed. A plan cannot tell whether they differ.
    Awaitable<base::Result<>> restore_passwords();
    std::vector<api::ResourceChange>& changes() { return changes_; }
    /// Whether a step failed because another apply was faster, so that a new plan can succeed.
    bool lost_race() const { return lost_race_; }

private:
    base::Result<> check_readable() const;
    Awaitable<base::Result<>> inspect_existing_topics();
    base::Result<> keep_old_seeds();
    void check_seeds_and_passwords(const ResourceRequests& requests);
    /// Sends the requests that Kafka can also validate. What it rejects becomes an impossible step.
    Awaitable<base::Result<>> send_validatable(const ResourceRequests& requests, bool validate_only);
    Awaitable<base::Result<>> apply_security(const ResourceRequests& requests);
    Awaitable<base::Result<>> await_propagation();
    void reject(api::ResourceType type, const std::string& name, std::string_view field,
                std::string_view why);
    base::Result<> reject_topics(const base::Result<client::Rejections>& rejections);
    base::Result<> first_impossible() const;

    client::ClusterClient& client_;
    const api::ApplyResources& command_;
    api::ClusterResources& desired_;
    const std::function<bool()> is_cancelled_;
    ResourceSnapshot current_;
    bool lost_race_ = false;
    std::vector<std::string> unseeded_topics_;
    std::vector<api::ResourceChange> changes_;
    std::map<std::pair<api::ResourceType, std::string>, api::ResourceChange*> steps_;
};

base::Result<> ResourceReconciler::check_readable() const {
    if (api::has_pipelines(desired_)) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           "The sections functions, mappings and firehose need a cluster of a local AWS "
                           "account. Name the data folder of a cluster of the window or of 'ripariumctl aws "
                           "serve', or remove these sections.");
    }

    for (const auto& [type, error] : current_.unavailable) {
        // An empty list matches a cluster that lacks the feature, but what is hidden cannot be pruned.
        const bool prunes_hidden =
            command_.prune && error.code == kafka::ErrorCode::cluster_authorization_failed;
        const auto declares = [&](const auto& list) { return list && (prunes_hidden || !list->empty()); };
        const bool needed = type == api::ResourceType::user  ? declares(desired_.users)
                            : type == api::ResourceType::acl ? declares(desired_.acls)
                                                             : declares(desired_.quotas);
        if (!needed) continue;

        const std::string message = unavailable_message(type, error) +
                                    " Remove this section, or enable the feature and permit access to it.";
        return base::Error(error, api::located_message(desired_, type, {}, {}, message));
    }

    if (!desired_.topics) return {};

    // The reassignments are listed only if a topic seems to have more replicas than it declares.
    if (const auto& error = current_.reassignments_error; error && !command_.tolerate_drift) {
        return base::Error(*error, uncertain_factors_message(*error) +
                                       ". Check the controllers and the Describe permission on the cluster, "
                                       "or omit replication_factor.");
    }

    for (const api::TopicSpec& topic : *desired_.topics) {
        const auto found = current_.unreadable_configs.find(topic.name);
        if (found == current_.unreadable_configs.end() || (topic.config.empty() && !command_.prune)) continue;

        const std::string message = fmt::format("The configs of topic {} cannot be read: {}", topic.name,
                                                found->second.with_name() + '.');
        return base::Error(found->second, api::located_message(desired_, api::ResourceType::topic, topic.name,
                                                               "config", message));
    }

    return {};
}

/// Marks the seeds that need no writing as present, and drops the counts whose drift is tolerated.
Awaitable<base::Result<>> ResourceReconciler::inspect_existing_topics() {
    auto& existing = *current_.resources.topics; // Sorted by name.
    for (api::TopicSpec& topic : *desired_.topics) {
        const auto found = std::ranges::lower_bound(existing, topic.name, {}, &api::TopicSpec::name);
        if (found == existing.end() || found->name != topic.name) continue;

        if (command_.tolerate_drift) {
            topic.partitions = std::max(topic.partitions, found->partitions);
            topic.replication_factor = found->replication_factor;
            if (current_.offline_topics.contains(topic.name)) {
                topic.seed.clear();
                topic.seed_template.reset();
            }
        }
        if (topic.writable_seed().empty()) continue;

        const auto missing = co_await missing_seed_records(client_, topic, !command_.tolerate_drift);
        if (!missing) {
            co_return base::Error(missing.error(),
                                  api::located_message(desired_, api::ResourceType::topic, topic.name, "seed",
                                                       missing.error().detail));
        }

        if (missing->records.empty()) found->seed = topic.writable_seed();
        if (missing->has_other_records) unseeded_topics_.push_back(topic.name);
    }

    co_return base::Result<>();
}

/// REQUIRES: inspect_existing_topics() has marked the seeds that need no writing.
base::Result<> ResourceReconciler::keep_old_seeds() {
    const auto& existing = *current_.resources.topics; // Sorted by name.
    for (api::TopicSpec& topic : *desired_.topics) {
        const auto found = std::ranges::lower_bound(existing, topic.name, {}, &api::TopicSpec::name);
        const api::TopicSpec* const stored =
            found != existing.end() && found->name == topic.name ? &*found : nullptr;

        const auto kept = fit_retention_to_seed(topic, stored, !stored || stored->seed.empty());
        if (kept) continue;
        return base::Error(kept.error(), api::located_message(desired_, api::ResourceType::topic, topic.name,
                                                              "seed", kept.error().detail));
    }
    return {};
}

void ResourceReconciler::check_seeds_and_passwords(const ResourceRequests& requests) {
    for (const api::TopicSpec* topic : requests.seeded_topics) {
        if (const auto records = seed_records(*topic, base::SystemClock().wall_ms()); !records)
            reject(api::ResourceType::topic, topic->name, "seed", records.error().detail);
    }
    for (const api::UserSpec* user : requests.new_credentials) {
        if (user->password.value_or("").empty()) {
            reject(api::ResourceType::user, user->name, "password_env",
                   fmt::format("The environment variable {} is not set. Set it to the password of user {}.",
                               user->password_env, user->name));
        }
    }
}

void ResourceReconciler::reject(api::ResourceType type, const std::string& name, std::string_view field,
                                std::string_view why) {
    const auto found = steps_.find({type, name});
    if (found == steps_.end()) return;

    api::ResourceChange& step = *found->second;
    // Kafka's message names the config that it rejects.
    if (field.empty()) {
        for (const api::FieldChange& change : step.fields) {
            if (change.field.starts_with(api::config_field_prefix) && change.field.size() > field.size() &&
                why.find(change.field.substr(api::config_field_prefix.size())) != std::string_view::npos)
                field = change.field;
        }
    }

    step.action = PlanAction::impossible;
    step.note = api::located_message(desired_, type, name, field, why);
}

base::Result<> ResourceReconciler::reject_topics(const base::Result<client::Rejections>& rejections) {
    if (!rejections) return rejections.error();

    for (const auto& [name, error] : *rejections) {
        lost_race_ |= error.code == kafka::ErrorCode::topic_already_exists;
        const char* field = error.code == kafka::ErrorCode::invalid_replication_factor ? "replication_factor"
                            : error.code == kafka::ErrorCode::invalid_partitions       ? "partitions"
                                                                                       : "";
        reject(api::ResourceType::topic, name, field,
               fmt::format("The cluster rejects topic {}: {}", name, error.with_name() + '.'));
    }

    return {};
}

Awaitable<base::Result<>> ResourceReconciler::send_validatable(const ResourceRequests& requests,
                                                               bool validate_only) {
    if (is_cancelled_()) co_return apply_cancelled();
    const auto created = co_await client::create_topics(client_, requests.new_topics, validate_only);
    if (const auto sent = reject_topics(created); !sent) co_return sent;

    if (is_cancelled_()) co_return apply_cancelled();
    const auto grown = co_await client::grow_topics(client_, requests.partition_counts, validate_only);
    if (const auto sent = reject_topics(grown); !sent) co_return sent;

    if (is_cancelled_()) co_return apply_cancelled();
    const auto altered =
        co_await client::alter_topic_configs(client_, requests.config_changes, validate_only);
    if (const auto sent = reject_topics(altered); !sent) co_return sent;

    if (is_cancelled_()) co_return apply_cancelled();
    const auto quotas = co_await client::alter_quotas(client_, requests.quota_changes, validate_only);
    if (!quotas) co_return quotas.error();

    for (const auto& [entity, error] : *quotas) {
        reject(api::ResourceType::quota, api::quota_description(entity), {},
               "The cluster rejects the quota: " + error.with_name() + '.');
    }
    co_return base::Result<>();
}

Awaitable<base::Result<>> ResourceReconciler::plan() {
    auto snapshot = co_await read_resources(client_, &desired_, std::nullopt);
    if (!snapshot) co_return snapshot.error();
    current_ = std::move(*snapshot);

    base::Result<> done = check_readable();
    if (done && desired_.topics) done = co_await inspect_existing_topics();
    if (done && desired_.topics) done = keep_old_seeds();
    if (!done) co_return done;

    changes_ = api::plan_changes(current_.resources, desired_, command_.prune);
    for (const std::string& name : unseeded_topics_) changes_.push_back(unseeded_warning(name));
    for (api::ResourceChange& step : changes_) steps_.emplace(std::pair(step.type, step.name), &step);

    const ResourceRequests requests = requests_for(changes_, current_.resources, desired_);
    check_seeds_and_passwords(requests);
    done = co_await send_validatable(requests, true);
    co_return done;
}

base::Result<> ResourceReconciler::first_impossible() const {
    const auto found = std::ranges::find(changes_, PlanAction::impossible, &api::ResourceChange::action);
    if (found == changes_.end()) return {};
    return base::Error(base::ErrorCategory::invalid_argument, found->note);
}

base::Result<> ResourceReconciler::check_applicable() const {
    if (const auto possible = first_impossible(); !possible) return possible;
    if (!command_.confirmed) return {};
    return api::check_confirmed(changes_, *command_.confirmed);
}

/// Polls each broker until it has every change, so that a client or a second apply sees them all. A broker
/// that lags or cannot be read is no reason to fail.
Awaitable<base::Result<>> ResourceReconciler::await_propagation() {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(10);

    const auto is_pending = [](const api::ResourceChange& step) {
        const auto is_seed = [](const api::FieldChange& change) { return change.field == "seed"; };
        return step.action != PlanAction::keep &&
               (step.action != PlanAction::update || !std::ranges::all_of(step.fields, is_seed));
    };

    const std::vector<std::string> no_topics;
    const auto brokers = co_await client_.metadata(no_topics);
    if (!brokers) co_return brokers.error();

    base::Duration pause = std::chrono::milliseconds(10);
    for (const client::Node& node : brokers->nodes) {
        while (std::chrono::steady_clock::now() < deadline) {
            const auto seen = co_await read_resources(client_, &desired_, node.id);
            if (!seen || std::ranges::none_of(api::plan_changes(seen->resources, desired_, command_.prune),
                                              is_pending))
                break;

            co_await pause_for(pause);
            pause += pause / 2;
        }
    }

    co_return base::Result<>();
}

Awaitable<base::Result<>> ResourceReconciler::apply_security(const ResourceRequests& requests) {
    const auto about = [](const std::string& what, const base::Error& error) {
        return base::Error(error, fmt::format("Cannot {}: {}", what, error.with_name() + '.'));
    };

    for (const api::UserSpec* user : requests.new_credentials) {
        const auto mechanism = static_cast<security::ScramMechanism>(user->mechanism);
        if (is_cancelled_()) co_return apply_cancelled();
        const auto done = co_await client::set_password(client_, user->name, *user->password, mechanism);
        if (!done) co_return about("create user " + user->name, done.error());
    }

    for (const api::UserSpec* user : requests.deleted_credentials) {
        const auto mechanism = static_cast<security::ScramMechanism>(user->mechanism);
        if (is_cancelled_()) co_return apply_cancelled();
        const auto done = co_await client::delete_credential(client_, user->name, mechanism);
        if (!done) co_return about("delete user " + user->name, done.error());
    }

    if (is_cancelled_()) co_return apply_cancelled();
    const auto created = co_await client::create_many_acls(client_, requests.new_acls);
    if (!created) co_return about("create the ACLs", created.error());

    if (is_cancelled_()) co_return apply_cancelled();
    const auto deleted = co_await client::delete_exact_acls(client_, requests.deleted_acls);
    if (!deleted) co_return about("delete the ACLs", deleted.error());
    co_return base::Result<>();
}

Awaitable<base::Result<>> ResourceReconciler::apply() {
    if (std::ranges::all_of(changes_, is_kept)) co_return base::Result<>();

    const ResourceRequests requests = requests_for(changes_, current_.resources, desired_);
    base::Result<> done = co_await send_validatable(requests, false);
    if (done) done = first_impossible();
    if (!done) co_return done;

    client::ConfigChangesByTopic configs = client::configs_of(requests.new_topics);
    configs.insert_range(requests.config_changes);
    const auto dropped = co_await client::find_dropped_configs(client_, std::move(configs));
    for (const auto& [name, error] : dropped) reject(api::ResourceType::topic, name, {}, error.detail);
    if (!dropped.empty()) co_return first_impossible();

    for (const api::TopicSpec* topic : requests.seeded_topics) {
        done = co_await client::await_topic(client_, topic->name);
        if (is_cancelled_()) co_return apply_cancelled();
        if (done) done = co_await write_seed(client_, *topic);
        if (done) continue;

        lost_race_ |= done.error().code == kafka::ErrorCode::out_of_order_sequence_number;
        reject(api::ResourceType::topic, topic->name, "seed",
               fmt::format("Cannot seed topic {}: {}", topic->name, done.error().with_name() + '.'));
        co_return first_impossible();
    }

    if (is_cancelled_()) co_return apply_cancelled();
    const auto deleted = co_await client::delete_topics(client_, requests.deleted_topics);
    done = reject_topics(deleted);
    if (done) done = first_impossible();

    if (done) done = co_await apply_security(requests);
    if (done) done = co_await await_propagation();
    co_return done;
}

Awaitable<base::Result<>> ResourceReconciler::restore_passwords() {
    if (!desired_.users || !current_.resources.users) co_return base::Result<>();

    for (const api::UserSpec& user : *desired_.users) {
        const auto is_same = [&](const api::UserSpec& other) {
            return other.name == user.name && other.mechanism == user.mechanism;
        };
        if (user.password.value_or("").empty() || std::ranges::none_of(*current_.resources.users, is_same))
            continue;

        const auto mechanism = static_cast<security::ScramMechanism>(user.mechanism);
        const auto done = co_await client::set_password(client_, user.name, *user.password, mechanism);
        if (done) continue;

        const std::string message =
            api::located_message(desired_, api::ResourceType::user, user.name, "password_env",
                                 fmt::format("Cannot change the password of user {}: {}. Check the free disk "
                                             "space. To start with the stored password, unset {}.",
                                             user.name, done.error().with_name(), user.password_env));
        co_return base::Error(done.error(), message);
    }

    co_return base::Result<>();
}

/// Only plans, unless `applies`.
Awaitable<base::Result<api::PlanResponse>> reconcile_resources(client::ClusterClient& client,
                                                               api::ApplyResources command,
                                                               std::function<bool()> is_cancelled,
                                                               bool applies) {
    constexpr auto longest_pause = std::chrono::seconds(4);
    for (base::Duration pause = std::chrono::milliseconds(50);; pause *= 2) {
        ResourceReconciler reconciler(client, command, is_cancelled);
        base::Result<> done = co_await reconciler.plan();
        if (done && applies) done = reconciler.check_applicable();
        if (done && applies) {
            done = co_await reconciler.apply();
            if (!done) {
                done = base::Error(done.error(),
                                   done.error().detail +
                                       " Other steps may have been carried out. Apply again to do the rest.");
            }
        }

        if (reconciler.lost_race() && pause < longest_pause) {
            co_await pause_for(pause);
            continue;
        }

        const bool is_start = command.tolerate_drift; // A start also reports what is not declared.
        if (done && is_start) done = co_await reconciler.restore_passwords();
        if (!done) co_return done.error();

        api::PlanResponse response;
        response.changes = std::move(reconciler.changes());
        if (applies && !is_start) {
            std::erase_if(response.changes,
                          [](const auto& step) { return is_kept(step) && step.note.empty(); });
        }
        co_return response;
    }
}

} // namespace

Awaitable<base::Result<api::PlanResponse>> plan_resources(client::ClusterClient& client,
                                                          api::PlanResources command) {
    const auto never = [] { return false; };
    return reconcile_resources(client, {std::move(command.resources), command.prune, std::nullopt}, never,
                               false);
}

Awaitable<base::Result<api::PlanResponse>> apply_resources(client::ClusterClient& client,
                                                           api::ApplyResources command,
                                                           std::function<bool()> is_cancelled) {
    const api::ReplicaPlacement placement = std::move(command.placement);
    auto applied = co_await reconcile_resources(client, std::move(command), is_cancelled, true);
    if (!applied || placement.empty()) co_return applied;

    const auto placed = co_await place_replicas(client, placement, is_cancelled);
    if (is_cancelled()) co_return apply_cancelled();
    if (!placed) applied->changes.push_back(unplaced_warning(placed.error()));
    co_return applied;
}

} // namespace admin
