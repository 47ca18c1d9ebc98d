#pragma once
// The ACLs that each API requires, as test data for access_test.cpp. Add a row when you add an API or a
// version. Source: KafkaApis and ControllerApis in Apache Kafka.

#include "base/error_code.h"
#include "kafka/wire/acl_codes.h"
#include "kafka/wire/message.h"

#include <string_view>
#include <vector>

namespace test_support {

struct RequiredAcl {
    wire::AclOperation operation;
    wire::ResourceType type;
    std::string_view name;
    kafka::ErrorCode denial_code; ///< Expected in the response if the ACL is missing.
    /// Another operation that also grants access.
    wire::AclOperation alternative = wire::AclOperation::unknown;
};

struct AccessRow {
    std::int16_t key;
    wire::Versions versions;
    std::vector<RequiredAcl> required_acls; ///< All are required. If empty, any principal is authorized.
    /// The request as JSON. "@v" is replaced by the API version and "@id" by the ID of topic "orders".
    std::string_view json;
};

inline RequiredAcl topic(wire::AclOperation operation, std::string_view name = "orders") {
    return {operation, wire::ResourceType::topic, name, kafka::ErrorCode::topic_authorization_failed};
}
inline RequiredAcl group(wire::AclOperation operation) {
    return {operation, wire::ResourceType::group, "billing", kafka::ErrorCode::group_authorization_failed};
}
inline RequiredAcl transaction(wire::AclOperation operation) {
    return {operation, wire::ResourceType::transactional_id, "tx",
            kafka::ErrorCode::transactional_id_authorization_failed};
}
inline RequiredAcl user(std::string_view principal) {
    return {wire::AclOperation::create_tokens, wire::ResourceType::user, principal,
            kafka::ErrorCode::delegation_token_authorization_failed};
}
inline RequiredAcl cluster(wire::AclOperation operation,
                           wire::AclOperation alternative = wire::AclOperation::unknown) {
    return {operation, wire::ResourceType::cluster, wire::cluster_resource,
            kafka::ErrorCode::cluster_authorization_failed, alternative};
}

// clang-format off
using Op = wire::AclOperation;
inline const std::vector<AccessRow> broker_rows{
    {0, {3, 12}, {topic(Op::write)},
     R"({"acks":-1,"topicData":[{"name":"orders","partitionData":[{"index":0}]}]})"},
    {0, {13, 13}, {topic(Op::write)},
     R"({"acks":-1,"topicData":[{"topicId":"@id","partitionData":[{"index":0}]}]})"},
    {1, {4, 12}, {topic(Op::read)},
     R"({"topics":[{"topic":"orders","partitions":[{"partition":0,"partitionMaxBytes":9}]}]})"},
    {1, {13, 18}, {topic(Op::read)},
     R"({"topics":[{"topicId":"@id","partitions":[{"partition":0,"partitionMaxBytes":9}]}]})"},
    {2, {1, 11}, {topic(Op::describe)},
     R"({"replicaId":-1,"topics":[{"name":"orders","partitions":[{"partitionIndex":0,"timestamp":-1}]}]})"},
    {3, {0, 13}, {topic(Op::describe)}, R"({"topics":[{"name":"orders"}]})"},
    {3, {12, 13}, {topic(Op::describe)}, R"({"topics":[{"topicId":"@id","name":null}]})"},
    {8, {2, 9}, {group(Op::read), topic(Op::read)},
     R"({"groupId":"billing","topics":[{"name":"orders","partitions":[{"partitionIndex":0}]}]})"},
    {8, {10, 10}, {group(Op::read), topic(Op::read)},
     R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partitionIndex":0}]}]})"},
    {9, {1, 7}, {group(Op::describe), topic(Op::describe)},
     R"({"groupId":"billing","topics":[{"name":"orders","partitionIndexes":[0]}]})"},
    {9, {8, 9}, {group(Op::describe), topic(Op::describe)},
     R"({"groups":[{"groupId":"billing","topics":[{"name":"orders","partitionIndexes":[0]}]}]})"},
    {9, {10, 10}, {group(Op::describe), topic(Op::describe)},
     R"({"groups":[{"groupId":"billing","topics":[{"topicId":"@id","partitionIndexes":[0]}]}]})"},
    {10, {0, 3}, {group(Op::describe)}, R"({"key":"billing"})"},
    {10, {1, 3}, {transaction(Op::describe)}, R"({"key":"tx","keyType":1})"},
    {10, {4, 6}, {group(Op::describe)}, R"({"coordinatorKeys":["billing"]})"},
    {10, {4, 6}, {transaction(Op::describe)}, R"({"coordinatorKeys":["tx"],"keyType":1})"},
    {10, {6, 6}, {cluster(Op::cluster_action)}, R"({"coordinatorKeys":["billing:@id:0"],"keyType":2})"},
    {11, {0, 9}, {group(Op::read)}, R"({"groupId":"billing"})"},
    {12, {0, 4}, {group(Op::read)}, R"({"groupId":"billing","memberId":"unknown"})"},
    {13, {0, 2}, {group(Op::read)}, R"({"groupId":"billing","memberId":"unknown"})"},
    {13, {3, 5}, {group(Op::read)}, R"({"groupId":"billing","members":[{"memberId":"unknown"}]})"},
    {14, {0, 5}, {group(Op::read)}, R"({"groupId":"billing","memberId":"unknown"})"},
    {15, {0, 6}, {group(Op::describe)}, R"({"groups":["billing"]})"},
    {16, {0, 5}, {}, "{}"}, // Unauthorized groups are omitted from the response.
    {17, {0, 1}, {}, R"({"mechanism":"PLAIN"})"},
    {18, {0, 2}, {}, "{}"},
    {18, {3, 4}, {}, R"({"clientSoftwareName":"test","clientSoftwareVersion":"1"})"},
    {19, {2, 7}, {topic(Op::create)},
     R"({"topics":[{"name":"orders","numPartitions":1,"replicationFactor":1}],"validateOnly":true})"},
    {20, {1, 5}, {topic(Op::delete_, "doomed-@v")}, R"({"topicNames":["doomed-@v"]})"},
    {20, {6, 6}, {topic(Op::delete_, "doomed-@v")}, R"({"topics":[{"name":"doomed-@v"}]})"},
    {21, {0, 2}, {topic(Op::delete_)},
     R"({"topics":[{"name":"orders","partitions":[{"partitionIndex":0}]}]})"},
    {22, {0, 5}, {transaction(Op::write)}, R"({"transactionalId":"tx","transactionTimeoutMs":1000})"},
    {22, {0, 5}, {cluster(Op::idempotent_write)}, R"({"transactionalId":null})"},
    {23, {2, 4}, {topic(Op::describe)}, R"({"topics":[{"topic":"orders","partitions":[{"partition":0}]}]})"},
    {24, {0, 3}, {transaction(Op::write), topic(Op::write)},
     R"({"v3AndBelowTransactionalId":"tx","v3AndBelowTopics":[{"name":"orders","partitions":[0]}]})"},
    {24, {4, 5}, {cluster(Op::cluster_action)},
     R"({"transactions":[{"transactionalId":"tx","verifyOnly":true}]})"},
    {25, {0, 4}, {transaction(Op::write), group(Op::read)},
     R"({"transactionalId":"tx","groupId":"billing"})"},
    {26, {0, 5}, {transaction(Op::write)}, R"({"transactionalId":"tx"})"},
    {27, {1, 2}, {cluster(Op::cluster_action, Op::alter)},
     R"({"markers":[{"topics":[{"name":"orders","partitionIndexes":[9]}]}]})"},
    {28, {0, 5}, {transaction(Op::write), group(Op::read), topic(Op::read)},
     R"({"transactionalId":"tx","groupId":"billing",)"
     R"("topics":[{"name":"orders","partitions":[{"partitionIndex":0}]}]})"},
    {29, {1, 3}, {cluster(Op::describe)}, "{}"},
    {30, {1, 3}, {cluster(Op::alter)}, R"({"creations":[{}]})"},
    {31, {1, 3}, {cluster(Op::alter)}, R"({"filters":[{}]})"},
    {32, {1, 4}, {topic(Op::describe_configs)},
     R"({"resources":[{"resourceType":2,"resourceName":"orders"}]})"},
    {32, {1, 4}, {cluster(Op::describe_configs)}, R"({"resources":[{"resourceType":4,"resourceName":"1"}]})"},
    {32, {1, 4}, {group(Op::describe_configs)},
     R"({"resources":[{"resourceType":32,"resourceName":"billing"}]})"},
    {33, {0, 2}, {topic(Op::alter_configs)},
     R"({"resources":[{"resourceType":2,"resourceName":"orders"}],"validateOnly":true})"},
    {33, {0, 2}, {cluster(Op::alter_configs)},
     R"({"resources":[{"resourceType":4,"resourceName":"1"}],"validateOnly":true})"},
    {34, {1, 2}, {cluster(Op::alter)},
     R"({"dirs":[{"path":"/nowhere","topics":[{"name":"orders","partitions":[0]}]}]})"},
    {35, {1, 2}, {}, "{}"}, // These versions have no error code, so the result is empty.
    {35, {3, 5}, {cluster(Op::describe)}, "{}"},
    {36, {0, 2}, {}, "{}"},
    {37, {0, 3}, {topic(Op::alter)}, R"({"topics":[{"name":"orders","count":2}],"validateOnly":true})"},
    {38, {1, 2}, {}, "{}"}, // A principal may always create its own token.
    {38, {3, 3}, {user("User:carol")}, R"({"ownerPrincipalType":"User","ownerPrincipalName":"carol"})"},
    {39, {1, 2}, {}, "{}"}, // Restricted to owners and renewers, regardless of ACLs.
    {40, {1, 2}, {}, "{}"},
    {41, {1, 3}, {}, "{}"}, // Unauthorized tokens are omitted from the response.
    {42, {0, 2}, {group(Op::delete_)}, R"({"groupsNames":["billing"]})"},
    {43, {0, 2}, {cluster(Op::alter)}, R"({"topicPartitions":[{"topic":"orders","partitions":[0]}]})"},
    {44, {0, 1}, {topic(Op::alter_configs)},
     R"({"resources":[{"resourceType":2,"resourceName":"orders"}],"validateOnly":true})"},
    {44, {0, 1}, {group(Op::alter_configs)},
     R"({"resources":[{"resourceType":32,"resourceName":"billing"}],"validateOnly":true})"},
    {45, {0, 1}, {cluster(Op::alter)}, "{}"},
    {46, {0, 0}, {cluster(Op::describe)}, "{}"},
    {47, {0, 0}, {group(Op::delete_), topic(Op::read)},
     R"({"groupId":"billing","topics":[{"name":"orders","partitions":[{"partitionIndex":0}]}]})"},
    {48, {0, 1}, {cluster(Op::describe_configs)}, "{}"},
    {49, {0, 1}, {cluster(Op::alter_configs)},
     R"({"entries":[{"entity":[{"entityType":"user","entityName":"a"}]}]})"},
    {50, {0, 0}, {cluster(Op::describe)}, "{}"},
    {51, {0, 0}, {cluster(Op::alter)}, R"({"deletions":[{"name":"unknown","mechanism":1}]})"},
    {55, {0, 2}, {cluster(Op::describe)},
     R"({"topics":[{"topicName":"__cluster_metadata","partitions":[{"partitionIndex":0}]}]})"},
    {57, {0, 2}, {cluster(Op::alter)}, "{}"},
    {60, {0, 2}, {}, "{}"},
    {61, {0, 0}, {topic(Op::read)}, R"({"topics":[{"name":"orders","partitionIndexes":[0]}]})"},
    {64, {0, 0}, {cluster(Op::alter)}, R"({"brokerId":77})"},
    {65, {0, 0}, {transaction(Op::describe)}, R"({"transactionalIds":["tx"]})"},
    {66, {0, 2}, {}, "{}"},
    {68, {0, 1}, {group(Op::read), topic(Op::describe)},
     R"({"groupId":"billing","memberId":"unknown","memberEpoch":5,"subscribedTopicNames":["orders"]})"},
    {69, {0, 1}, {group(Op::describe)}, R"({"groupIds":["billing"]})"},
    {71, {0, 0}, {}, "{}"},
    {72, {0, 0}, {}, "{}"},
    {74, {0, 1}, {cluster(Op::describe_configs)}, "{}"},
    {75, {0, 0}, {topic(Op::describe)}, R"({"topics":[{"name":"orders"}]})"},
    {76, {1, 1}, {group(Op::read), topic(Op::describe)},
     R"({"groupId":"billing","memberId":"unknown","memberEpoch":5,"subscribedTopicNames":["orders"]})"},
    {77, {1, 1}, {group(Op::describe)}, R"({"groupIds":["billing"]})"},
    {78, {1, 2}, {group(Op::read), topic(Op::read)},
     R"({"groupId":"billing","memberId":"reader","shareSessionEpoch":0,"maxWaitMs":0,"maxRecords":9,)"
     R"("maxBytes":9,"topics":[{"topicId":"@id","partitions":[{"partitionIndex":0}]}]})"},
    {79, {1, 2}, {group(Op::read)}, R"({"groupId":"billing","memberId":"unknown","shareSessionEpoch":7})"},
    {83, {0, 0}, {cluster(Op::cluster_action)},
     R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partition":0}]}]})"},
    {84, {0, 0}, {cluster(Op::cluster_action)},
     R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partition":0}]}]})"},
    {85, {0, 1}, {cluster(Op::cluster_action)},
     R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partition":0}]}]})"},
    {86, {0, 0}, {cluster(Op::cluster_action)},
     R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partition":0}]}]})"},
    {87, {0, 1}, {cluster(Op::cluster_action)},
     R"({"groupId":"billing","topics":[{"topicId":"@id","partitions":[{"partition":0}]}]})"},
    {88, {0, 0}, {group(Op::read), topic(Op::describe)},
     R"({"groupId":"billing","memberId":"unknown","memberEpoch":5,)"
     R"("topology":{"subtopologies":[{"sourceTopics":["orders"]}]}})"},
    {89, {0, 0}, {group(Op::describe)}, R"({"groupIds":["billing"]})"},
    {90, {0, 1}, {group(Op::describe), topic(Op::describe)},
     R"({"groups":[{"groupId":"billing","topics":[{"topicName":"orders","partitions":[0]}]}]})"},
    {91, {0, 0}, {group(Op::read), topic(Op::read)},
     R"({"groupId":"billing","topics":[{"topicName":"orders","partitions":[{"partitionIndex":0}]}]})"},
    {92, {0, 0}, {group(Op::delete_), topic(Op::read)},
     R"({"groupId":"billing","topics":[{"topicName":"orders"}]})"},
};

/// Controller APIs that brokers do not forward on behalf of clients.
inline const std::vector<AccessRow>& controller_rows() {
    static const RequiredAcl node = cluster(wire::AclOperation::cluster_action);
    static const std::vector<AccessRow> rows{
        {1, {12, 17}, {node}, "{}"},
        {18, {0, 2}, {}, "{}"},
        {18, {3, 4}, {}, R"({"clientSoftwareName":"test","clientSoftwareVersion":"1"})"},
        {52, {0, 2}, {node}, "{}"},
        {53, {0, 1}, {node}, "{}"},
        {54, {0, 1}, {node}, "{}"},
        {56, {2, 3}, {node}, R"({"brokerId":77})"},
        {58, {0, 0}, {node}, "{}"},
        {59, {0, 1}, {node}, "{}"},
        {62, {0, 4}, {node}, R"({"brokerId":77})"},
        {63, {0, 2}, {node}, R"({"brokerId":77})"},
        {67, {0, 0}, {node}, R"({"brokerId":77})"},
        {70, {0, 0}, {node}, R"({"controllerId":77})"},
    };

    return rows;
}
// clang-format on

} // namespace test_support
