// OffsetCommit (API 8), OffsetFetch (9), TxnOffsetCommit (28), OffsetDelete (47).

#include "base/hash.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/clients.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/handlers/by_topic.h"
#include "kafka/broker/handlers/groups.h"
#include "kafka/broker/handlers/handlers.h"
#include "kafka/broker/handlers/sliced_reply.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/transactions.h"

#include <map>
#include <set>

namespace broker {

using kafka::ErrorCode;
using Operation = wire::AclOperation;

namespace {

constexpr std::int16_t first_multi_group_version = 8;
constexpr std::int16_t first_topic_id_version = 10; ///< From this version on, topics are identified by id.

wire::OffsetCommitResponse refused_commit(const wire::OffsetCommitRequest& body, ErrorCode code) {
    wire::OffsetCommitResponse refused;
    fill_by_topic(body.topics, refused.topics, [&](const auto& partition, auto& row) {
        row.partition_index = partition.partition_index;
        row.error_code = node::to_wire(code);
    });
    return refused;
}

wire::OffsetCommitRequest to_offset_commit(const wire::TxnOffsetCommitRequest& txn_request) {
    wire::OffsetCommitRequest plain;
    plain.group_id = txn_request.group_id;
    plain.generation_id_or_member_epoch = txn_request.generation_id;
    plain.member_id = txn_request.member_id;
    plain.group_instance_id = txn_request.group_instance_id;

    fill_by_topic(txn_request.topics, plain.topics, [](const auto& partition, auto& row) {
        row.partition_index = partition.partition_index;
        row.committed_offset = partition.committed_offset;
        row.committed_leader_epoch = partition.committed_leader_epoch;
        row.committed_metadata = partition.committed_metadata;
    });

    return plain;
}

wire::TxnOffsetCommitResponse transactional_response(const wire::OffsetCommitResponse& plain) {
    wire::TxnOffsetCommitResponse response;
    fill_by_topic(plain.topics, response.topics, [](const auto& partition, auto& row) {
        row.partition_index = partition.partition_index;
        row.error_code = partition.error_code;
    });
    return response;
}

template <class Topics>
void fill_names(const BrokerContext& broker, Topics& topics) {
    for (auto& topic : topics)
        if (const metadata::TopicInfo* known = broker.image().topic(topic.topic_id)) topic.name = known->name;
}

template <class Topics>
std::vector<base::Uuid> ids_of(const Topics& topics) {
    std::vector<base::Uuid> ids;
    for (const auto& topic : topics) ids.push_back(topic.topic_id);
    return ids;
}

/// Copies topic ids to the response, whose topics are in request order. A topic without a name is unknown.
template <class Topics>
void fill_ids(const std::vector<base::Uuid>& ids, Topics& results) {
    for (std::size_t i = 0; i < results.size(); ++i) {
        results[i].topic_id = ids[i];
        if (!results[i].name.empty()) continue;
        for (auto& partition : results[i].partitions)
            partition.error_code = node::to_wire(ErrorCode::unknown_topic_id);
    }
}

/// The responses for topics that the client may not read, keyed by their position in the request.
using RefusedCommits = std::map<std::size_t, wire::OffsetCommitResponse::OffsetCommitResponseTopic>;

/// Removes the unauthorized topics from `body`.
RefusedCommits extract_denied_commits(BrokerContext& broker, const node::Request& request,
                                      wire::OffsetCommitRequest& body) {
    RefusedCommits refused;
    if (broker.access().allows_everything(request)) return refused;

    std::size_t place = 0;
    node::extract_denied(body.topics, [&](const auto& topic) {
        const std::size_t at = place++;
        if (topic.name.empty()) return true; // An unknown topic id.

        const ErrorCode authz_error = broker.access().authorize_topic(request, Operation::read, topic.name);
        if (authz_error == ErrorCode::none) return true;

        auto& response = refused[at];
        response.name = topic.name;
        for (const auto& partition : topic.partitions) {
            auto& row = response.partitions.emplace_back();
            row.partition_index = partition.partition_index;
            row.error_code = node::to_wire(authz_error);
        }
        return false;
    });

    return refused;
}

void restore_denied(const RefusedCommits& refused, wire::OffsetCommitResponse& response) {
    if (refused.empty()) return;

    auto others = std::exchange(response.topics, {});
    auto next = others.begin();
    for (const auto& [place, topic] : refused) {
        while (response.topics.size() < place && next != others.end())
            response.topics.push_back(std::move(*next++));
        response.topics.push_back(topic);
    }
    std::move(next, others.end(), std::back_inserter(response.topics));
}

/// Limits how often one group's request may repeat a partition. As in Kafka, each repetition gets its own
/// response entry, which can carry 4 KB of metadata.
void limit_repeats(std::vector<wire::OffsetFetchRequest::OffsetFetchRequestTopics>& topics) {
    std::size_t repeats_left = 100;
    std::map<std::pair<std::string_view, base::Uuid>, std::set<std::int32_t>> seen;

    for (auto& topic : topics) {
        auto& partitions = seen[{topic.name, topic.topic_id}];
        std::erase_if(topic.partition_indexes, [&](std::int32_t index) {
            if (partitions.insert(index).second) return false;
            if (repeats_left == 0) return true;
            --repeats_left;
            return false;
        });
    }
}

using GroupOffsets = wire::OffsetFetchResponse::OffsetFetchResponseGroup;

/// Applies topic authorization. If the request is for all topics, unauthorized ones are omitted.
void hide_offsets(BrokerContext& broker, const node::Request& request, bool all, GroupOffsets& response) {
    if (broker.access().allows_everything(request)) return;

    std::erase_if(response.topics, [&](auto& topic) {
        if (topic.name.empty()) return false;
        if (all) return !broker.access().is_allowed_on_topic(request, Operation::describe, topic.name);

        const ErrorCode authz_error =
            broker.access().authorize_topic(request, Operation::describe, topic.name);
        if (authz_error == ErrorCode::none) return false;

        for (auto& partition : topic.partitions) {
            partition.committed_offset = -1;
            partition.committed_leader_epoch = -1;
            partition.metadata = "";
            partition.error_code = node::to_wire(authz_error);
        }

        return false;
    });
}

GroupOffsets offsets_of(BrokerContext& broker, const node::Request& request,
                        wire::OffsetFetchRequest::OffsetFetchRequestGroup& group_request, bool stable,
                        bool ids) {
    GroupOffsets response;
    response.group_id = group_request.group_id;

    const auto shard = group_for(broker, request, Operation::describe, group_request.group_id);
    ErrorCode code = shard ? ErrorCode::none : shard.error().code;
    if (shard) {
        code = (*shard)->core().check_offset_fetch(group_request.group_id, group_request.member_id,
                                                   group_request.member_epoch);
    }
    response.error_code = node::to_wire(code);
    if (code != ErrorCode::none) return response;

    if (ids && group_request.topics) fill_names(broker, *group_request.topics);
    if (group_request.topics) limit_repeats(*group_request.topics);
    response.topics = (*shard)->core().offsets(group_request.group_id, group_request.topics, stable);
    hide_offsets(broker, request, !group_request.topics, response);

    if (ids && group_request.topics) {
        fill_ids(ids_of(*group_request.topics), response.topics);
    } else if (ids) {
        for (auto& topic : response.topics) topic.topic_id = broker.topic_id(topic.name);
        std::erase_if(response.topics, [](const auto& topic) { return topic.topic_id.is_zero(); });
    }
    return response;
}

/// Builds the response of old versions, which cover one group and repeat its error in every partition.
void fill_single_group_response(const GroupOffsets& group,
                                const wire::OffsetFetchRequest::OffsetFetchRequestGroup& group_request,
                                wire::OffsetFetchResponse& response) {
    response.error_code = group.error_code;
    fill_by_topic(group.topics, response.topics, [](const auto& partition, auto& row) {
        row.partition_index = partition.partition_index;
        row.committed_offset = partition.committed_offset;
        row.committed_leader_epoch = partition.committed_leader_epoch;
        row.metadata = partition.metadata;
        row.error_code = partition.error_code;
    });

    if (group.error_code == 0 || !group_request.topics) return;
    for (const auto& topic : *group_request.topics) {
        auto& results = response.topics.emplace_back();
        results.name = topic.name;

        for (const std::int32_t index : topic.partition_indexes) {
            auto& row = results.partitions.emplace_back();
            row.partition_index = index;
            row.committed_offset = -1;
            row.metadata = "";
            row.error_code = group.error_code;
        }
    }
}

} // namespace

namespace {

struct PendingCommit {
    node::Request request;
    wire::OffsetCommitRequest body;
    std::vector<base::Uuid> ids; ///< The ids of all topics, in request order.
    RefusedCommits refused;

    void reply(wire::OffsetCommitResponse response) {
        restore_denied(refused, response);
        if (request.version() >= first_topic_id_version) fill_ids(ids, response.topics);
        request.reply(response);
    }
};

} // namespace

void handle_offset_commit(BrokerContext& broker, node::Request request) {
    const auto commit = std::make_shared<PendingCommit>(PendingCommit{std::move(request), {}, {}, {}});
    wire::OffsetCommitRequest& body = commit->body;
    if (!commit->request.read(body)) return;

    if (commit->request.version() >= first_topic_id_version) {
        fill_names(broker, body.topics);
        commit->ids = ids_of(body.topics);
    }

    const auto shard = group_for(broker, commit->request, Operation::read, body.group_id);
    if (!shard) return commit->reply(refused_commit(body, shard.error().code));

    commit->refused = extract_denied_commits(broker, commit->request, body);
    if (!commit->refused.empty() && body.topics.empty()) return commit->reply({});

    const auto caller = (*shard)->caller(commit->request, [commit](groups::CoordinatorResponse&& response) {
        commit->reply(std::get<wire::OffsetCommitResponse>(std::move(response)));
    });
    (*shard)->core().commit((*shard)->now(), caller, body);
    (*shard)->apply_effects();
}

namespace {

/// A TxnOffsetCommit in progress: an offset commit that takes effect with its transaction.
struct PendingTxnCommit {
    node::Request request;
    wire::TxnOffsetCommitRequest txn_request_body;
    wire::OffsetCommitRequest plain;
    RefusedCommits refused;

    void refuse(ErrorCode code) { reply(refused_commit(plain, code)); }
    void reply(wire::OffsetCommitResponse response) {
        restore_denied(refused, response);
        request.reply(transactional_response(response));
    }
};

constexpr std::int16_t first_abortable_commit = 4; ///< The first TxnOffsetCommit with TRANSACTION_ABORTABLE.

bool has_partition(const BrokerContext& broker, const std::string& topic, std::int32_t partition) {
    const metadata::TopicInfo* known = broker.image().topic(topic);
    return known && partition >= 0 && partition < std::ssize(known->partitions);
}

bool has_any_partition(const BrokerContext& broker, const wire::OffsetCommitRequest& commit) {
    for (const auto& topic : commit.topics) {
        for (const auto& partition : topic.partitions)
            if (has_partition(broker, topic.name, partition.partition_index)) return true;
    }
    return false;
}

/// Returns the `__consumer_offsets` partition that stores the group.
base::Result<Partition*> partition_of_group(BrokerContext& broker, const std::string& group) {
    const metadata::TopicInfo* offsets = broker.image().topic(metadata::consumer_offsets_topic);
    if (!offsets) return base::Error(ErrorCode::coordinator_not_available);
    return broker.replicas().leader_of(
        offsets->id, base::partition_of_id(group, static_cast<std::int32_t>(offsets->partitions.size())));
}

void commit_in_transaction(BrokerContext& broker, const std::shared_ptr<PendingTxnCommit>& commit) {
    const auto shard = broker.coordinators().group(commit->plain.group_id);
    if (!shard) return commit->refuse(shard.error().code);

    const auto caller = (*shard)->caller(commit->request, [commit](groups::CoordinatorResponse&& response) {
        commit->reply(std::get<wire::OffsetCommitResponse>(std::move(response)));
    });
    const groups::Producer producer{commit->txn_request_body.producer_id,
                                    commit->txn_request_body.producer_epoch};

    // The partition aborts a hanging transaction of an earlier epoch when it appends this commit.
    const auto partition = partition_of_group(broker, commit->plain.group_id);
    if (partition && (*partition)
                         ->has_hanging_transaction(base::ProducerId(commit->txn_request_body.producer_id),
                                                   commit->txn_request_body.producer_epoch))
        (*shard)->transaction_ended(commit->txn_request_body.producer_id, false);

    (*shard)->core().commit((*shard)->now(), caller, commit->plain, producer);
    (*shard)->apply_effects();
}

} // namespace

void handle_txn_offset_commit(BrokerContext& broker, node::Request request) {
    // From this version on, the request adds the group's partition to the transaction (KIP-890).
    constexpr std::int16_t first_txn_v2_commit_version = 5;

    const auto commit = std::make_shared<PendingTxnCommit>(PendingTxnCommit{std::move(request), {}, {}, {}});
    if (!commit->request.read(commit->txn_request_body)) return;
    commit->plain = to_offset_commit(commit->txn_request_body);

    const ErrorCode authz_error = broker.access().authorize_transactional_id(
        commit->request, Operation::write, commit->txn_request_body.transactional_id);
    if (authz_error != ErrorCode::none) return commit->refuse(authz_error);
    const auto shard = group_for(broker, commit->request, Operation::read, commit->plain.group_id);
    if (!shard) return commit->refuse(shard.error().code);

    commit->refused = extract_denied_commits(broker, commit->request, commit->plain);
    // A commit without partitions must not add the group to the transaction.
    if (!has_any_partition(broker, commit->plain))
        return commit->refuse(ErrorCode::unknown_topic_or_partition);

    const auto partition = partition_of_group(broker, commit->plain.group_id);
    if (!partition) return commit->refuse(ErrorCode::not_coordinator);

    const transactions::Producer producer{base::ProducerId(commit->txn_request_body.producer_id),
                                          commit->txn_request_body.producer_epoch};
    const storage::Log* log = (*partition)->log();
    const bool inherited = (*partition)->inherited_transaction(producer.id, producer.epoch);
    if (!inherited && log && log->producers().in_transaction(producer.id, producer.epoch))
        return commit_in_transaction(broker, commit);

    const auto on_verified = [&broker, commit](ErrorCode code) {
        if (code == ErrorCode::none) return commit_in_transaction(broker, commit);
        if (code == ErrorCode::invalid_txn_state && commit->request.version() >= first_abortable_commit)
            code = ErrorCode::transaction_abortable;

        auto response = refused_commit(commit->plain, code == ErrorCode::not_enough_replicas
                                                          ? ErrorCode::coordinator_not_available
                                                          : code);
        for (auto& topic : response.topics) {
            for (auto& row : topic.partitions) {
                if (!has_partition(broker, topic.name, row.partition_index))
                    row.error_code = node::to_wire(ErrorCode::unknown_topic_or_partition);
            }
        }
        commit->reply(std::move(response));
    };

    const bool adds = commit->request.version() >= first_txn_v2_commit_version && !inherited;
    broker.coordinators().txn_verifier().verify(
        **partition, {commit->txn_request_body.transactional_id, producer, 0, adds}, on_verified);
}

void handle_offset_fetch(BrokerContext& broker, node::Request request) {
    wire::OffsetFetchRequest body;
    if (!request.read(body)) return;

    if (request.version() >= first_multi_group_version) {
        const auto response = std::make_shared<wire::OffsetFetchResponse>();
        const std::size_t rows = body.groups.size();
        auto add_row = [&broker, response, body = std::move(body)](const node::Request& sliced_request,
                                                                   std::size_t index) mutable -> AddedRow {
            const bool ids = sliced_request.version() >= first_topic_id_version;
            return response->groups.emplace_back(
                offsets_of(broker, sliced_request, body.groups[index], body.require_stable, ids));
        };
        return reply_in_slices(broker, std::move(request), response, rows, std::move(add_row));
    }

    wire::OffsetFetchResponse response;
    wire::OffsetFetchRequest::OffsetFetchRequestGroup only;
    only.group_id = body.group_id;
    if (body.topics) {
        auto& topics = only.topics.emplace();
        for (auto& topic : *body.topics) {
            auto& requested_topic = topics.emplace_back();
            requested_topic.name = std::move(topic.name);
            requested_topic.partition_indexes = std::move(topic.partition_indexes);
        }
    }

    fill_single_group_response(offsets_of(broker, request, only, body.require_stable, false), only, response);
    request.reply(response);
}

void handle_offset_delete(BrokerContext& broker, node::Request request) {
    wire::OffsetDeleteRequest body;
    if (!request.read(body)) return;

    const auto shard = nonempty_group_for(broker, request, Operation::delete_, body.group_id);
    if (!shard) {
        wire::OffsetDeleteResponse refused;
        refused.error_code = node::to_wire(shard.error().code);
        return request.reply(refused);
    }

    const auto refused = node::extract_denied(body.topics, [&](const auto& topic) {
        return broker.access().authorize_topic(request, Operation::read, topic.name) == ErrorCode::none;
    });

    const auto waiting = std::make_shared<node::Request>(std::move(request));
    const groups::Token token =
        (*shard)->register_reply([waiting, refused](groups::CoordinatorResponse&& answer) {
            auto response = std::get<wire::OffsetDeleteResponse>(std::move(answer));
            fill_by_topic(refused, response.topics, [](const auto& partition, auto& row) {
                row.partition_index = partition.partition_index;
                row.error_code = node::to_wire(ErrorCode::topic_authorization_failed);
            });
            waiting->reply(response);
        });

    (*shard)->core().delete_offsets((*shard)->now(), token, body);
    (*shard)->apply_effects();
}

} // namespace broker
