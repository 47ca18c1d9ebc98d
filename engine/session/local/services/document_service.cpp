#include "session/local/services/document_service.h"

#include "api/acl_text.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/security_commands.h"
#include "api/documents/pipeline_specs.h"
#include "api/documents/resource_diff.h"
#include "base/log.h"
#include "base/shell.h"
#include "base/text.h"
#include "kafka/broker/broker.h"
#include "kafka/metadata/configs/config_definition.h"
#include "session/local/faults/replaced_quotas.h"
#include "session/local/topology/document.h"
#include "session/local/topology/iam_section.h"

#include <fmt/format.h>
#include <set>

namespace local {

namespace {

void warn_of_undeclared(api::ResourceType type, const std::string& name, const std::string& advice) {
    base::log::warn("cluster", "The {} {:?} is still in effect, but the cluster file does not declare it. {}",
                    api::resource_type_name(type), name, advice);
}

/// `options` selects the cluster.
std::string acl_removal_advice(const api::Acl& acl, const std::string& options) {
    using enum api::ResourceKind;
    const std::string name = base::shell_quoted(acl.resource.name);
    const std::map<api::ResourceKind, std::string> resources{{topic, "--topic " + name},
                                                             {group, "--group " + name},
                                                             {transactional_id, "--transactional-id " + name},
                                                             {cluster, "--cluster"}};
    const auto resource = resources.find(acl.resource.kind);
    if (resource == resources.end()) return "Remove it with kafka-acls.sh.";

    return fmt::format("To remove it, run: ripariumctl acl delete {} --permission {} --principal {} "
                       "--operation {} {}{} --host {}",
                       options, acl.allow ? "allow" : "deny", base::shell_quoted(acl.principal),
                       base::lower_case(api::kafka_name(acl.operation)), resource->second,
                       acl.resource.pattern == api::PatternKind::prefixed ? " --prefixed" : "",
                       base::shell_quoted(acl.host));
}

/// `acls` are those of the cluster, because a plan has only their descriptions.
void log_applied_plan(const api::PlanResponse& plan, const std::vector<api::Acl>& acls,
                      const ClusterContext& cluster, bool is_restart) {
    using Action = api::ResourceChange::Action;
    const std::string options = "-d " + base::shell_quoted(cluster.data_dir.path().string());
    std::map<std::string, std::string> acl_advice;
    for (const api::Acl& acl : acls) acl_advice[api::acl_description(acl)] = acl_removal_advice(acl, options);

    int applied = 0;
    for (const api::ResourceChange& change : plan.changes) {
        const bool is_acl = change.type == api::ResourceType::acl;
        if (change.action != Action::keep) {
            ++applied;
        } else if (!change.note.empty()) {
            base::log::warn("cluster", "{}", change.note);
        } else if (is_acl) {
            warn_of_undeclared(change.type, change.name, acl_advice[change.name]);
        } else if (change.type == api::ResourceType::user) {
            warn_of_undeclared(change.type, change.name,
                               fmt::format("To remove it, run: ripariumctl user delete {} {}", options,
                                           base::shell_quoted(change.name)));
        }

        if (is_restart && is_acl && change.action == Action::create) {
            base::log::warn("cluster",
                            "This start creates the ACL {:?}, which the cluster file declares. If it was "
                            "removed on purpose, delete it from the file too. {}",
                            change.name, acl_advice[change.name]);
        }
    }

    if (applied > 0) {
        base::log::info("cluster", "resources created or updated from {}: {}",
                        cluster.options.document.string(), applied);
    }
}

/// The file may undo a revocation. REQUIRES: the unchanged passwords were dropped.
void warn_of_restored_passwords(const std::vector<api::UserSpec>& users,
                                const ClusterStateAggregator& state) {
    for (const api::UserSpec& user : users) {
        if (!user.password) continue;

        if (state.scram_credentials(user.name).empty()) {
            base::log::warn(
                "cluster",
                "This start creates the user {:?} with the password in ${}, as the cluster file declares. If "
                "the user was removed on purpose, delete it from the file and remove it again.",
                user.name, user.password_env);
        } else {
            base::log::warn("cluster",
                            "This start replaces the password of the user {:?} with the one in ${}, as the "
                            "cluster file declares. If that is an old password, it works again: put the new "
                            "one in the variable and restart.",
                            user.name, user.password_env);
        }
    }
}

/// A plan lists undeclared users, but not the other credentials of a declared one.
void warn_of_undeclared_credentials(const std::vector<api::UserSpec>& users,
                                    const ClusterStateAggregator& state) {
    std::set<std::pair<std::string, security::ScramMechanism>> declared;
    for (const api::UserSpec& user : users)
        declared.emplace(user.name, static_cast<security::ScramMechanism>(user.mechanism));

    for (const api::UserSpec& user : users) {
        for (const auto& [mechanism, stored] : state.scram_credentials(user.name)) {
            if (!declared.contains({user.name, mechanism})) {
                base::log::warn("cluster",
                                "The user {:?} can still log in with a password for another SCRAM mechanism "
                                "than the declared one. To remove it, delete the user and start again.",
                                user.name);
            }
        }
    }
}

/// A start must write the other passwords, or fail. These need no write, so a full disk does not prevent it.
void drop_unchanged_passwords(std::vector<api::UserSpec>& users, const ClusterStateAggregator& state) {
    for (api::UserSpec& user : users) {
        for (const auto& [mechanism, stored] : state.scram_credentials(user.name)) {
            if (user.password && mechanism == static_cast<security::ScramMechanism>(user.mechanism) &&
                security::is_password_of(mechanism, stored, *user.password))
                user.password.reset();
        }
    }
}

/// Waits until every broker, even a fenced one, has loaded the metadata that is committed now.
class MetadataBarrier : public std::enable_shared_from_this<MetadataBarrier> {
public:
    MetadataBarrier(ClusterContext& cluster, NodeHost::Done done)
        : cluster_(cluster), done_(std::move(done)) {
        const api::Batch rows = cluster.state.rows();
        for (const api::ControllerRow& row : rows.controllers)
            offset_ = std::max(offset_, row.high_watermark);
        for (const api::BrokerRow& row : rows.brokers) lagging_.insert(row.id);
    }

    void poll() {
        if (cluster_.waits.closed()) return done_(cluster_stopped());
        if (lagging_.empty()) return done_({});

        const auto waited = interval * polls_++;
        if (waited == std::chrono::seconds(1) && cluster_.network_rules->defers_clients) {
            base::log::warn("cluster", "Clients wait until broker {} has the declared users and ACLs.",
                            *lagging_.begin());
        }
        if (waited > node_start_timeout) {
            return done_(base::Error(
                base::ErrorCategory::aborted,
                fmt::format("Broker {} has not loaded the latest metadata in time. Check its disk.",
                            *lagging_.begin())));
        }

        for (NodeHost* host : cluster_.fleet->brokers()) {
            if (lagging_.contains(host->ref().id))
                host->inspect_broker(std::bind_front(&MetadataBarrier::inspect, shared_from_this()));
        }
        cluster_.waits.until([this] { return lagging_.empty(); }, interval,
                             [self = shared_from_this()](bool) { self->poll(); });
    }

private:
    static constexpr std::chrono::milliseconds interval{20};

    /// Thread: the broker's.
    void inspect(broker::Broker& broker) {
        if (broker.channel().applied_offset().value < offset_) return;
        cluster_.control.post([self = shared_from_this(), id = broker.config().id] {
            self->lagging_.erase(id.value);
            self->cluster_.waits.notify();
        });
    }

    ClusterContext& cluster_;
    NodeHost::Done done_;
    std::int64_t offset_ = 0;
    std::set<std::int32_t> lagging_;
    int polls_ = 0;
};

} // namespace

void DocumentService::register_commands(router::CommandRouter& router) {
    router.add<api::AwaitMetadata>(cluster_.when_running(), [this](api::RequestId request_id, auto) {
        const auto respond = [this, request_id](const base::Result<>& loaded) {
            cluster_.responder.respond(request_id, loaded);
        };
        std::make_shared<MetadataBarrier>(cluster_, respond)->poll();
    });

    router.decorate<api::DumpResources>({}, [this](api::RequestId request_id, api::DumpResources command,
                                                   const router::CommandRouter::Handler& next) {
        const auto add_layout = [this, request_id](api::ResponseBody body) {
            if (auto* dump = body.get_if<api::ResourcesResponse>()) {
                if (std::error_code error; exists(cluster_.data_dir.path() / replaced_quotas_file, error)) {
                    dump->warnings.emplace_back("Some quotas have the temporary values of a scenario. Repeat "
                                                "this after the scenario, or after a restart.");
                }
                dump->layout = cluster_.layout;
                std::erase_if(dump->gaps, [](const api::DumpGap& gap) {
                    return gap.part == api::DumpGap::Part::brokers;
                });
                std::erase_if(dump->layout->broker_config, [](const auto& setting) {
                    const metadata::ConfigDefinition* key = metadata::find_listener_config(setting.first);
                    return !key || key->sensitive();
                });
            }

            cluster_.responder.respond(request_id, std::move(body));
        };

        next(cluster_.responder.request_with_callback(add_layout), command);
    });
}

base::Result<> DocumentService::prepare() {
    if (std::exchange(is_skipped_, false)) return {};

    resources_ = cluster_.options.resources ? *cluster_.options.resources : api::ClusterResources();
    const std::filesystem::path& path = cluster_.options.document;
    if (path.empty() || !cluster_.posix_disk.exists(path)) return {};

    auto document = load_cluster_document(path);
    if (!document) return document.error();
    resources_ = std::move(document->resources);

    // The templates are used from this file, so there is nothing to apply.
    resources_.templates.reset();
    resources_.locations.erase(api::location_key(api::ResourceType::record_template, {}));

    const auto stored_id = cluster_.data_dir.cluster_id();
    is_restart_ = stored_id && stored_id->has_value();

    // Without the declared policies, every IAM client would be the account root.
    if (declares_iam(resources_) && !cluster_.options.applies_iam_section) {
        return base::Error(base::ErrorCategory::not_supported,
                           fmt::format("{}: this section needs the cluster's own AWS account. Start the "
                                       "cluster with 'ripariumctl serve {}'. The window can then open it.",
                                       resources_.locations.at(iam_section_key), path.string()));
    }
    if (const std::string ignored = api::drop_foreign_configs(resources_); !ignored.empty())
        base::log::warn("cluster", "{}", ignored);

    // Opening a stranger's file must not invoke the user's functions or write to their buckets.
    if (api::has_pipelines(resources_)) {
        base::log::warn("cluster",
                        "A start does not create the functions, mappings and Firehose streams of the cluster "
                        "file. Apply the file to a cluster of the window or of 'ripariumctl aws serve'.");
    }
    for (const api::PipelineSection& section : api::pipeline_sections) (resources_.*section.list).reset();

    if (resources_.users) {
        for (const api::UserSpec& user : *resources_.users)
            base::log::info("cluster", "the cluster file reads a password from ${}", user.password_env);
    }

    // The user may have removed a broker, and the existing topics then keep their lower replication factor.
    const bool has_shrunk =
        document->layout && document->layout->broker_count() > cluster_.layout.broker_count();
    return check_local_resources(resources_, has_shrunk ? *document->layout : cluster_.layout);
}

void DocumentService::apply(std::function<void(const base::Result<>&)> done) {
    if (resources_.locations.empty()) return done({});

    api::ApplyResources command;
    command.resources = std::exchange(resources_, {});
    for (ClusterService* service : cluster_.services) service->take_declared(command.resources);

    if (auto& users = command.resources.users) {
        warn_of_undeclared_credentials(*users, cluster_.state);
        drop_unchanged_passwords(*users, cluster_.state);
        if (is_restart_) warn_of_restored_passwords(*users, cluster_.state);
    }

    // The user may have added partitions or replicas since the last start, which must not prevent this one.
    command.tolerate_drift = true;

    const auto admit_clients = [this, done = std::move(done)](const base::Result<>& result) {
        if (result) cluster_.network_rules->defers_clients = false;
        // A failure closes the admin connection, whose callback this can be.
        cluster_.control.post([done, result] { done(result); });
    };

    const bool controls_access = command.resources.users || command.resources.acls;
    const auto finish = [this, admit_clients, controls_access](const api::ResponseBody& body) {
        if (const auto* failed = body.get_if<api::Failed>()) return admit_clients(base::Error(*failed));

        api::PlanResponse plan;
        if (const auto* applied = body.get_if<api::PlanResponse>();
            applied && !cluster_.options.document.empty())
            plan = *applied;

        const auto log_and_admit = [this, plan, admit_clients](const api::ResponseBody& described) {
            const auto* listed = described.get_if<api::AclsResponse>();
            log_applied_plan(plan, listed ? listed->acls : std::vector<api::Acl>(), cluster_, is_restart_);
            admit_clients({});
        };

        if (!controls_access) return log_and_admit(api::AclsResponse());

        const auto list_acls = [this, admit_clients, log_and_admit](const base::Result<>& loaded) {
            if (!loaded) return admit_clients(loaded);
            cluster_.commands.dispatch(cluster_.responder.request_with_callback(log_and_admit),
                                       api::DescribeAcls{});
        };

        std::make_shared<MetadataBarrier>(cluster_, list_acls)->poll();
    };

    cluster_.commands.dispatch(cluster_.responder.request_with_callback(finish), std::move(command));
}

} // namespace local
