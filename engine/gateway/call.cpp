#include "gateway/call.h"

#include "base/base64.h"
#include "gateway/keeper.h"
#include "gateway/office.h"
#include "gateway/service.h"
#include "iam/times.h"
#include "net/secure_random.h"
#include "wire/json.h"

#include <algorithm>
#include <charconv>

namespace gateway {

void refuse(std::string parameter, std::string message) {
    throw ApiError{400, "BadRequestException", std::move(message), std::move(parameter)};
}

void not_found(std::string parameter, std::string message) {
    throw ApiError{404, "NotFoundException", std::move(message), std::move(parameter)};
}

void refuse_as(std::string type, std::string message) {
    throw ApiError{400, std::move(type), std::move(message), {}};
}

Call::Call(Office& of) : office(of), now(of.now()), id(random_uuid()) {}

JsonObject& Call::books(std::string_view section) const {
    return office.books(section);
}

JsonObject* Call::find(std::string_view section, std::string_view key) const {
    Json* found = books(section).if_contains(key);
    return found ? found->if_object() : nullptr;
}

Json Call::time(base::TimestampMs ms) const {
    return numeric_times ? Json(static_cast<double>(ms) / 1000) : Json(iam::iso_time(ms));
}

std::string Call::arn(std::string_view service_name, std::string_view resource) const {
    return fmt::format("arn:aws:{}:{}:{}:{}", service_name, region, iam::account_id, resource);
}

bool Call::sees(std::string_view resource_arn) const {
    return by_owner || resource_arn.starts_with(fmt::format("arn:aws:kafka:{}:", region));
}

std::vector<const JsonObject*> Call::clusters() const {
    std::vector<const JsonObject*> all = sorted(books("clusters"));
    std::erase_if(all, [this](const JsonObject* it) {
        return !flag_at(*it, "drawn") && !sees(text_at(*it, "info.clusterArn"));
    });
    return all;
}

bool Call::is_strict() const {
    return office.setting("strict");
}

const JsonObject* Call::tags_of(std::string_view arn) const {
    if (const JsonObject* cluster = find("clusters", arn)) return &object_at(*cluster, "info.tags");
    const JsonObject* replicator = find("replicators", arn);
    return replicator ? &object_at(*replicator, "tags") : nullptr;
}

void Call::note(std::string sentence) const {
    office.note(operation->name, sentence);
}

JsonObject Call::page(std::string_view name, const JsonArray& all) const {
    const bool capitals = name[0] < 'a';
    const char* const key = capitals ? "NextToken" : "nextToken";
    const std::string token = text(key);
    std::size_t first = 0;
    if (!token.empty() && (std::from_chars(token.data(), token.data() + token.size(), first).ptr !=
                               token.data() + token.size() ||
                           first == 0))
        throw ApiError{400, std::string(service->invalid), "The nextToken is not valid.", key};
    first = std::min(first, all.size());
    const auto most =
        static_cast<std::size_t>(number(capitals ? "MaxResults" : "maxResults", number("limit", 100)));
    const std::size_t end = std::min(all.size(), first + most);
    JsonObject out;
    out[name] = JsonArray(all.begin() + first, all.begin() + end);
    if (end < all.size()) out[key] = std::to_string(end);
    return out;
}

JsonObject Call::ask(Questions questions, std::function<JsonObject(Call&, const Answers&)> then) {
    if (questions.empty()) return then(*this, {});
    struct Gathered {
        Answers answers;
        std::size_t missing;
    };
    const auto gathered = std::make_shared<Gathered>(Gathered{Answers(questions.size()), questions.size()});
    for (std::size_t i = 0; i < questions.size(); ++i)
        questions[i].first->ask(std::move(questions[i].second), [self = shared_from_this(), gathered, i,
                                                                 then](const view::AnswerKind& what) {
            gathered->answers[i] = what;
            if (--gathered->missing == 0)
                self->office.run(self, [&](Call& call) { return then(call, gathered->answers); });
        });
    waits = true;
    return {};
}

std::vector<const JsonObject*> sorted(const JsonObject& section) {
    std::map<std::string_view, const JsonObject*> by_key;
    for (const auto& member : section)
        if (member.value().is_object()) by_key[member.key()] = &member.value().get_object();
    std::vector<const JsonObject*> all;
    for (const auto& [key, object] : by_key) all.push_back(object);
    return all;
}

std::string random_uuid() {
    base::Uuid id;
    std::ranges::copy(net::secure_random(id.bytes.size()), id.bytes.begin());
    id.bytes[6] = static_cast<base::Byte>((id.bytes[6] & 0x0FU) | 0x40U);
    id.bytes[8] = static_cast<base::Byte>((id.bytes[8] & 0x3FU) | 0x80U);
    return id.canonical_text();
}

std::string random_id(std::size_t length) {
    constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    std::string id;
    for (const base::Byte byte : net::secure_random(length)) id += letters[byte % letters.size()];
    return id;
}

std::string blob_of(std::string_view bytes) {
    return wire::base64(base::as_bytes(bytes));
}

std::string bytes_of(const Call& call, std::string_view parameter) {
    const auto bytes = base::from_base64(call.text(parameter));
    if (!bytes)
        throw ApiError{400, std::string(call.service->invalid), fmt::format("{} must be base64.", parameter),
                       std::string(parameter)};
    return std::string(base::as_text(*bytes));
}

} // namespace gateway
