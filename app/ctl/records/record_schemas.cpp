#include "app/ctl/records/record_schemas.h"

#include "api/commands/schema_conversions.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/output.h"
#include "app/ctl/quantities.h"
#include "features/schemas/registry_settings.h"

#include <fmt/format.h>

namespace ctl {

namespace {

/// Asks the selected cluster's registry. It connects at the first request, and again after a failure.
class RegistrySession {
public:
    explicit RegistrySession(const Invocation& call)
        : cluster_([&call] { return select_cluster(call).value(); }) {}
    explicit RegistrySession(ClusterSelection cluster) : cluster_([cluster] { return cluster; }) {}

    base::Result<api::SchemaResponse> get(api::GetSchema command) {
        auto response = session().request(std::move(command));
        if (api::to_lookup({}, response).status == serde::SchemaLookup::Status::unavailable) session_.reset();
        return response;
    }
    serde::SchemaLookup look_up(const serde::SchemaId& id, const std::string& topic, serde::RecordPart part) {
        return api::to_lookup(id, get(api::schema_request(id, topic, part)));
    }

private:
    BlockingSession& session() {
        if (!session_) {
            session_.emplace(cluster_(), BlockingSession::Rows::without, std::chrono::seconds(20));
        }
        return *session_;
    }

    std::function<ClusterSelection()> cluster_;
    std::optional<BlockingSession> session_;
};

serde::ImportSubject named_subject(RegistrySession& registry, const serde::TemplatePart& chosen) {
    api::GetSchema command{.subject = chosen.subject};
    if (chosen.version > 0) command.version = chosen.version;

    const auto response = unwrap(registry.get(std::move(command)));

    auto encoder = unwrap(api::to_encoder(response));
    if (!chosen.message.empty()) unwrap<UsageError>(encoder.select_message(chosen.message));
    return serde::ImportSubject{std::move(encoder), true};
}

serde::ImportSubject topic_subject(RegistrySession& registry, const std::string& subject) {
    using Status = serde::SchemaLookup::Status;

    const auto response = registry.get({.subject = subject});
    if (!response && api::to_lookup({}, response).status != Status::unavailable)
        return serde::ImportSubject();

    auto encoder = response ? api::to_encoder(*response) : response.error();
    if (encoder) return serde::ImportSubject{std::move(*encoder), false};
    throw Failure(fmt::format("Nothing was written, because subject {} cannot be read. To write without "
                              "a schema, pass --raw. {}",
                              subject, encoder.error().detail));
}

std::shared_ptr<client::SchemaResolver> resolver_of(std::shared_ptr<RegistrySession> registry,
                                                    const std::string& topic) {
    return std::make_shared<client::SchemaResolver>(
        [registry, topic](const serde::SchemaId& id, serde::RecordPart part, const auto& done) {
            done(registry->look_up(id, topic, part));
        });
}

} // namespace

std::shared_ptr<client::SchemaResolver> make_schema_resolver(const Invocation& call,
                                                             const std::string& topic) {
    return resolver_of(std::make_shared<RegistrySession>(call), topic);
}

std::shared_ptr<client::SchemaResolver> make_schema_resolver(ClusterSelection cluster,
                                                             const std::string& topic) {
    return resolver_of(std::make_shared<RegistrySession>(std::move(cluster)), topic);
}

void read_subject_options(const Invocation& call, const std::string& part, serde::TemplatePart& into) {
    const auto subject = call.value("--" + part + "-subject");
    const auto version = call.value("--" + part + "-version");
    const auto message = call.value("--" + part + "-message");

    if (!subject && (version || message))
        throw UsageError(fmt::format("--{0}-version and --{0}-message require --{0}-subject.", part));
    if (!subject) return;

    into.set_subject(*subject);
    if (message) into.message = *message;
    if (version == "latest") into.version = 0;
    if (version && *version != "latest") {
        const auto number = integer(*version);
        if (!number || *number < 1 || *number > INT32_MAX)
            throw UsageError(fmt::format("--{}-version must be a version number or latest.", part));
        into.version = static_cast<std::int32_t>(*number);
    }
}

serde::ImportEncoder make_import_encoder(const Invocation& call, const std::string& topic,
                                         const api::TopicSample& sample, RecordParts parts) {
    const auto registry = std::make_shared<RegistrySession>(call);
    const auto selection = select_cluster(call);
    const bool is_glue =
        selection && selection->context &&
        schema_registry::describe_registry(*selection->context).kind == api::SchemaRegistryRow::Kind::glue;

    std::vector<serde::ImportSubject> subjects;
    for (const auto part : {serde::RecordPart::key, serde::RecordPart::value}) {
        const bool is_key = part == serde::RecordPart::key;
        serde::TemplatePart chosen;
        read_subject_options(call, is_key ? "key" : "value", chosen);

        serde::ImportSubject subject;
        if (!chosen.subject.empty())
            subject = named_subject(*registry, chosen);
        else if ((is_key ? parts.has_keys : parts.has_values) && !call.has("--raw") &&
                 sample.may_have_schema(part))
            subject = topic_subject(*registry, api::subject_of_topic(topic, part, is_glue));

        subjects.push_back(std::move(subject));
    }

    const auto look_up = [registry, topic](const serde::SchemaId& id, serde::RecordPart part) {
        return std::make_shared<const serde::ResolvedSchema>(registry->look_up(id, topic, part));
    };
    return serde::ImportEncoder(std::move(subjects[0]), std::move(subjects[1]), look_up);
}

} // namespace ctl
