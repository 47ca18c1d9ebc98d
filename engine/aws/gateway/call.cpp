#include "aws/gateway/call.h"

#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/service.h"
#include "base/base64.h"
#include "base/text.h"
#include "base/times.h"
#include "io/net/tls/secure_random.h"
#include "kafka/iam/sigv4.h"

#include <algorithm>
#include <charconv>

namespace gateway {

void throw_bad_request(std::string parameter, std::string message) {
    throw ApiError{400, "BadRequestException", std::move(message), std::move(parameter)};
}

void throw_not_found(std::string parameter, std::string message) {
    throw ApiError{404, "NotFoundException", std::move(message), std::move(parameter)};
}

void throw_api_error(std::string type, std::string message) {
    throw ApiError{400, std::move(type), std::move(message), {}};
}

Call::Call(AwsGateway& of) : gateway(of), now(of.now()), id(random_uuid()) {}

void Call::require_valid(const base::Result<>& result) const {
    if (!result) throw_api_error(std::string(service->invalid), result.error().detail);
}

AccountStore& Call::store() const {
    return gateway.store();
}

Json Call::time(base::TimestampMs ms) const {
    return numeric_times ? Json(static_cast<double>(ms) / 1000) : Json(base::iso_time(ms));
}

std::string Call::arn(std::string_view service_name, std::string_view resource) const {
    return fmt::format("arn:aws:{}:{}:{}:{}", service_name, region, iam::account_id, resource);
}

bool Call::is_in_region(std::string_view resource_arn) const {
    return by_owner || iam::region_of(resource_arn) == region;
}

std::vector<const Cluster*> Call::clusters() const {
    std::vector<const Cluster*> all;
    for (const auto& [cluster_arn, cluster] : store().msk.clusters)
        if (cluster.adopted || is_in_region(cluster_arn)) all.push_back(&cluster);
    return all;
}

bool Call::is_strict() const {
    return store().settings.strict;
}

JsonObject Call::tags_of(const std::string& arn) const {
    if (const Cluster* cluster = find_in(store().msk.clusters, arn)) return to_json(cluster->info.tags);
    if (const auto* replicator = find_in(store().msk.replicators, arn)) return to_json(replicator->tags);

    // The ARN selects the store, because CreateCluster adds a key or a CA for any ARN that it is given.
    const std::vector<std::string> parts = base::split(arn, ':');
    if (parts.size() < 6) return {};

    const auto tags_in = [](const auto& entries, const std::string& key) {
        const auto found = entries.find(key);
        return found == entries.end() ? JsonObject() : JsonObject(to_json(found->second.tags));
    };

    const std::string& owner = parts[2];
    if (const GlueResource* resource = store().glue.find(arn)) return to_json(resource->tags);
    if (const auto* resource = store().connect.find(arn)) return to_json(resource->tags);
    if (owner == "kms") return tags_in(store().kms.keys, arn);
    if (owner == "acm-pca") return tags_in(store().acm_pca.authorities, arn);
    if (owner == "firehose") return tags_in(store().firehose.streams, arn);
    if (owner == "lambda" && parts.size() > 6) return tags_in(store().lambda.mappings, parts[6]);
    if (owner == "logs" && parts.size() > 6) return tags_in(store().logs.groups, parts[6]);

    const std::string type = parts[5].substr(0, parts[5].find('/')), name = arn.substr(arn.rfind('/') + 1);
    if (owner == "cloudwatch") {
        return type == "dashboard" ? tags_in(store().cloudwatch.dashboards, name)
                                   : tags_in(store().cloudwatch.alarms, arn);
    }
    if (owner == "iam") {
        if (type == "policy") return tags_in(store().iam.policy_details, name);
        if (type == "instance-profile") return tags_in(store().iam.instance_profiles, name);
        return tags_in(type == "role" ? store().iam.roles : store().iam.users, name);
    }

    JsonObject tags;
    if (const Secret* secret = find_in(store().secrets_manager.secrets, arn))
        for (const auto& tag : *secret->tags) tags[*tag.key] = *tag.value;
    return tags;
}

void Call::add_note(std::string message) const {
    gateway.add_note(operation->name, message);
}

namespace {

/// Returns a URL-safe, order-preserving key for a list item, or an empty string if it has none.
std::string pagination_key(const Json& item) {
    if (item.is_string()) return iam::hex_of(base::as_bytes(item.get_string()));
    for (const char* key :
         {"operationArn", "vpcConnectionArn", "replicatorArn", "clusterArn", "topicName", "AlarmName",
          "logGroupName", "ResourceId", "SchemaVersionId", "RegistryArn", "connectorOperationArn",
          "connectorArn", "customPluginArn", "workerConfigurationArn", "arn", "Arn", "ARN"}) {
        if (item.is_object() && item.get_object().contains(key))
            return iam::hex_of(base::as_bytes(text_at(item.get_object(), key)));
    }
    return {};
}

/// A token is "INDEX-KEY" of the next item, so paging still works while a script deletes the listed items.
std::optional<std::size_t> index_from_page_token(std::string_view token, const JsonArray& all) {
    std::size_t place = 0;
    const std::size_t dash = token.find('-');
    if (dash == token.npos || std::from_chars(token.data(), &token[dash], place).ptr != &token[dash])
        return std::nullopt;

    const std::string_view mark = token.substr(dash + 1);
    std::vector<std::string> marks;
    for (const Json& item : all) marks.push_back(pagination_key(item));

    if (mark.empty() || (place < marks.size() && marks[place] == mark)) return std::min(place, all.size());
    auto found = std::ranges::find(marks, mark);
    if (found == marks.end() && std::ranges::is_sorted(marks))
        found = std::ranges::lower_bound(marks, mark);
    else if (found == marks.end())
        return std::min(place, all.size());
    return static_cast<std::size_t>(found - marks.begin());
}

} // namespace

JsonObject Call::page(std::string_view name, const JsonArray& all) const {
    const bool capitals = name[0] < 'a';
    const char* const key = capitals ? "NextToken" : "nextToken";
    const auto place = text(key).empty() ? 0 : index_from_page_token(text(key), all);
    if (!place) throw ApiError{400, std::string(service->invalid), "The nextToken is not valid.", key};

    const std::size_t first = *place;
    const auto page_size =
        static_cast<std::size_t>(number(capitals ? "MaxResults" : "maxResults", number("limit", 100)));
    const std::size_t end = std::min(all.size(), first + page_size);

    JsonObject out;
    out[name] = JsonArray(all.begin() + first, all.begin() + end);
    if (end < all.size()) out[key] = fmt::format("{}-{}", end, pagination_key(all[end]));
    return out;
}

JsonObject Call::send_command(ClusterRequests requests,
                              std::function<JsonObject(Call&, const ClusterResponses&)> then) {
    if (requests.empty()) return then(*this, {});

    struct Gathered {
        ClusterResponses responses;
        std::size_t missing;
    };
    const auto gathered =
        std::make_shared<Gathered>(Gathered{ClusterResponses(requests.size()), requests.size()});

    for (std::size_t i = 0; i < requests.size(); ++i) {
        requests[i].first->send_command(
            std::move(requests[i].second),
            [self = shared_from_this(), gathered, i, then](const api::ResponseBody& what) {
                gathered->responses[i] = what;
                if (--gathered->missing == 0)
                    self->gateway.run(self, [&](Call& call) { return then(call, gathered->responses); });
            });
    }

    is_deferred = true;
    return {};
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

std::string encode_blob(std::string_view bytes) {
    return base::to_base64(base::as_bytes(bytes));
}

std::string decode_blob(const Call& call, std::string_view parameter, std::string_view base64) {
    const auto bytes = base::from_base64(base64);
    if (!bytes) {
        throw ApiError{400, std::string(call.service->invalid), fmt::format("{} must be base64.", parameter),
                       std::string(parameter)};
    }
    return std::string(base::as_text(*bytes));
}

} // namespace gateway
