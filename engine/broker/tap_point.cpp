#include "broker/tap_point.h"

#include "broker/broker.h"
#include "wire/codec.h"
#include "wire/messages/produce.h"
#include "wire/registry.h"

namespace broker {

void TapPoint::take(net::Exchange exchange, base::Buffer frame) {
    auto parsed = wire::parse_request(frame);
    if (!parsed || !parsed->known) return dispatch_(std::move(exchange), std::move(frame));
    net::Connection& connection = exchange.connection();
    view::Exchange asked{.broker = broker_.config().id.value,
                         .client = {std::move(parsed->header.client_id).value_or("")},
                         .of_node = connection.az() != net::outside,
                         .api = parsed->header.request_api_key,
                         .version = parsed->header.request_api_version};
    const auto rule = asked.of_node ? nullptr : rule_for(asked, frame);
    const bool tapped = std::ranges::any_of(orders_->scopes, [&](const view::TapScope& scope) {
        return tap::covers(scope, asked.broker, asked.client.id, asked.of_node);
    });
    if (tapped && asked.request.size == 0)
        asked.request = tap::keep_request(frame); // now: a leader writes into it
    if (tapped || rule) {
        auto note = std::make_shared<tap::Note>();
        if (tapped) note->exchange = std::move(asked);
        note->rule = rule;
        exchange.passage()->note = std::move(note);
    }
    if (!rule) return dispatch_(std::move(exchange), std::move(frame));
    if (rule->rule.delay_ms == 0) return strike(rule->rule, std::move(exchange), std::move(frame));

    const auto delay = std::chrono::milliseconds(rule->rule.delay_ms);
    const auto it = delayed_.emplace(delayed_.end(), broker_.loop(), std::move(exchange), std::move(frame));
    it->timer.set_after(delay, [this, it, rule] {
        if (it->exchange.connection().open())
            strike(rule->rule, std::move(it->exchange), std::move(it->frame));
        delayed_.erase(it);
    });
    connection.mute_for(delay); // nothing overtakes it
}

std::shared_ptr<const tap::ArmedRule> TapPoint::rule_for(view::Exchange& asked, const base::Buffer& frame) {
    const auto names = [this](const base::Uuid& id) {
        const metadata::TopicInfo* topic = broker_.image().topic(id);
        return topic ? topic->name : std::string();
    };
    std::vector<std::string> topics;
    for (const auto& armed : orders_->rules) {
        const view::FaultRule& rule = armed->rule;
        if (rule.api != asked.api || (rule.broker != 0 && rule.broker != asked.broker) ||
            (!rule.client.empty() && rule.client != asked.client.id))
            continue;
        if (!rule.topic.empty() && asked.request.size == 0) {
            asked.request = tap::keep_request(frame);
            tap::add_topics(tap::inspect_request(asked), names, 1000, topics);
        }
        if ((rule.topic.empty() || std::ranges::count(topics, rule.topic) > 0) &&
            armed->strikes(broker_.rng()))
            return armed;
    }
    return nullptr;
}

void TapPoint::strike(const view::FaultRule& rule, net::Exchange exchange, base::Buffer frame) {
    if (rule.close) return exchange.close_connection("a fault rule says so");
    // These two refuse topic by topic: node::Request::injected.
    if (rule.error == kafka::ErrorCode::none || rule.api == wire::ProduceRequest::api.key ||
        rule.api == wire::FetchRequest::api.key)
        return dispatch_(std::move(exchange), std::move(frame));
    const auto parsed = wire::parse_request(frame);
    node::Request request(std::move(exchange), parsed->header, frame, parsed->body);
    const wire::Inspection body =
        wire::inspect(parsed->body, request.version(), *wire::make_request(rule.api));
    if (body.error) return request.close_connection(body.error->detail);
    request.reply(*tap::refusal(rule.api, request.version(), body.root, rule.error));
}

void TapPoint::ended(const net::Connection& connection, const net::Passage& passage) {
    auto& note = *static_cast<tap::Note*>(passage.note.get());
    if (!note.exchange) return;
    view::Exchange& it = *note.exchange;
    using namespace std::chrono;
    it.time_us = duration_cast<microseconds>(system_clock::now().time_since_epoch() -
                                             (steady_clock::now() - passage.received))
                     .count();
    if (const Clients::Client* client = Clients::known(connection)) {
        it.client.software = client->name.software;
        it.client.version = client->name.version;
    }
    it.client.listener = connection.listener();
    it.client.principal = connection.caller.principal.text();
    it.from = connection.remote().text();
    it.to = connection.local().text();
    it.latency = split_of(passage);
    it.broken_off = passage.broken_off;
    if (note.rule) it.rule = note.rule->key.id;
    tap_->keep(it);
}

} // namespace broker
