// Handles DeleteTopics. A topic is identified by name or by id; giving both is an error.
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/metadata/remote_log_metadata_topic.h"

namespace metadata {
namespace {

using kafka::ErrorCode;
using DeleteResponse = wire::DeleteTopicsResponse;

void add_delete_topic_result(DeleteResponse& response, std::optional<std::string> name, TopicId id,
                             const base::Result<>& outcome) {
    auto& result = response.responses.emplace_back();
    result.name = std::move(name);
    result.topic_id = id;
    if (outcome) return;
    result.error_code = static_cast<std::int16_t>(outcome.error().code);
    result.error_message = outcome.error().detail;
}

base::Error invalid_delete(std::string why) {
    return {ErrorCode::invalid_request, std::move(why)};
}

/// The valid, unique topics of a request. The others have already been given an error.
struct TopicsToDelete {
    std::vector<std::string> names;
    std::vector<TopicId> ids;
};

template <class T>
std::set<T> drop_duplicates(std::vector<T>& items) {
    std::set<T> seen, duplicates;
    for (const T& item : items)
        if (!seen.insert(item).second) duplicates.insert(item);
    std::erase_if(items, [&](const T& item) { return duplicates.contains(item); });
    return duplicates;
}

TopicsToDelete parse_topics_to_delete(const wire::DeleteTopicsRequest& request, DeleteResponse& response) {
    TopicsToDelete named;
    named.names = request.topic_names;
    for (const auto& topic : request.topics) {
        if (topic.name && topic.topic_id.is_zero()) {
            named.names.push_back(*topic.name);
        } else if (topic.name) {
            add_delete_topic_result(response, topic.name, topic.topic_id,
                                    invalid_delete("You may not specify both topic name and topic id."));
        } else if (topic.topic_id.is_zero()) {
            add_delete_topic_result(response, std::nullopt, {},
                                    invalid_delete("Neither topic name nor id were specified."));
        } else {
            named.ids.push_back(topic.topic_id);
        }
    }

    for (const std::string& name : drop_duplicates(named.names))
        add_delete_topic_result(response, name, {}, invalid_delete("Duplicate topic name."));
    for (const TopicId& id : drop_duplicates(named.ids))
        add_delete_topic_result(response, std::nullopt, id, invalid_delete("Duplicate topic id."));
    return named;
}

base::Result<> admit_deletion(const TopicInfo& topic, const ConfigLayers& broker,
                              const MutationQuota& quota) {
    const auto deletable = protect_remote_log_metadata(topic.name, "delete");
    if (!deletable && broker_boolean("remote.log.storage.system.enable", broker)) return deletable;
    return quota ? quota(topic.partitions.size()) : base::Result<>();
}

} // namespace

Decision<wire::DeleteTopicsResponse> ControllerCore::delete_topics(const wire::DeleteTopicsRequest& request,
                                                                   std::int16_t version,
                                                                   const MutationQuota& quota) {
    Decision<wire::DeleteTopicsResponse> decision;
    DeleteResponse& response = decision.response;
    if (!broker_boolean("delete.topic.enable", layers(nullptr))) {
        const auto code = version < 3 ? ErrorCode::invalid_request : ErrorCode::topic_deletion_disabled;
        for (const std::string& name : request.topic_names)
            add_delete_topic_result(response, name, {}, base::Error(code));
        for (const auto& topic : request.topics)
            add_delete_topic_result(response, topic.name, topic.topic_id, base::Error(code));
        return decision;
    }

    const TopicsToDelete named = parse_topics_to_delete(request, response);
    std::map<TopicId, std::string> targets;
    for (const TopicId& id : named.ids) {
        const TopicInfo* topic = image_.topic(id);
        if (topic == nullptr)
            add_delete_topic_result(response, std::nullopt, id, base::Error(ErrorCode::unknown_topic_id));
        else
            targets.emplace(id, topic->name);
    }

    for (const std::string& name : named.names) {
        const TopicInfo* topic = image_.topic(name);
        if (topic == nullptr) {
            add_delete_topic_result(response, name, {}, base::Error(ErrorCode::unknown_topic_or_partition));
        } else if (!targets.emplace(topic->id, name).second) {
            targets.erase(topic->id);
            add_delete_topic_result(
                response, name, topic->id,
                invalid_delete("The provided topic name maps to an ID that was already supplied."));
        }
    }

    for (const auto& [id, name] : targets) {
        const auto allowed = admit_deletion(*image_.topic(id), layers(nullptr), quota);
        if (!allowed) {
            add_delete_topic_result(response, name, id, allowed);
            continue;
        }

        RemoveTopicRecord record;
        record.topic_id = id;
        decision.records.push_back(versioned(std::move(record)));
        add_delete_topic_result(response, name, id, {});
    }

    return decision;
}

} // namespace metadata
