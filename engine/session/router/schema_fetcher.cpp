#include "session/router/schema_fetcher.h"

namespace router {

void SchemaFetcher::fetch(api::GetSchema command,
                          std::function<void(const base::Result<api::SchemaResponse>&)> done) const {
    const auto on_response = [done = std::move(done)](api::ResponseBody body) {
        if (const auto* failed = body.get_if<api::Failed>()) return done(base::Error(*failed));
        done(std::move(body.get<api::SchemaResponse>()));
    };
    commands.dispatch(responder.request_with_callback(on_response), std::move(command));
}

void SchemaFetcher::start_with_schema(api::RequestId request_id, const api::LoadGeneratorPlan& plan,
                                      std::function<base::Result<>(const api::SchemaResponse*)> start) const {
    const auto* producer = std::get_if<api::ProducerPlan>(&plan);
    if (!producer || producer->value_subject.empty()) return responder.respond(request_id, start(nullptr));
    fetch({.subject = producer->value_subject},
          [*this, request_id, start](const base::Result<api::SchemaResponse>& schema) {
              responder.respond(request_id, schema ? start(&*schema) : base::Result<>(schema.error()));
          });
}

} // namespace router
