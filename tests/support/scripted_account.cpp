#include "support/scripted_account.h"

#include <QJsonDocument>

namespace support {
namespace {

constexpr const char* account_responses_json = R"({
    "AdoptCluster": {
        "clusterArn":
          "arn:aws:kafka:us-east-1:000000000000:cluster/orders-lab/1a15d361-0525-4d94-b29f-e5b8c4f05e7a-1"
    },
    "ListPlaceholders": {},
    "GetAccount": {
        "anyCredentials": true,
        "upstream": {"url": "", "available": true},
        "notes": [
            {
                "time": 1790000000000,
                "operation": "CreateCluster",
                "text":
                  "subnet-0a1b2c3d does not exist in this account, so it is treated as a subnet in use1-az1."
            }
        ],
        "instanceTypes": [{"name": "kafka.m7g.large", "vcpus": 2, "memoryGib": 8, "partitions": 1000}],
        "actions": [{"name": "kafka-cluster:Connect", "resource": "cluster"}]
    },
    "PutEndpoint": {},
    "ForgetCluster": {},
    "GetSessionToken": {
        "Credentials": {"AccessKeyId": "ASIAEXAMPLE", "SecretAccessKey": "secret", "SessionToken": "token"}
    },
    "ListKafkaVersions": {"kafkaVersions": [{"version": "3.9.x", "status": "ACTIVE"}]},
    "DescribeClusterV2": {
        "clusterInfo": {
            "clusterName": "orders-lab",
            "currentVersion": "K3AEGXETSR30VB",
            "state": "ACTIVE",
            "clusterType": "PROVISIONED",
            "tags": {"team": "payments"},
            "clusterArn":
            "arn:aws:kafka:us-east-1:000000000000:cluster/orders-lab/1a15d361-0525-4d94-b29f-e5b8c4f05e7a-1",
            "provisioned": {
                "numberOfBrokerNodes": 3,
                "currentBrokerSoftwareInfo": {"kafkaVersion": "3.9.x"},
                "clientAuthentication": {
                    "unauthenticated": {"enabled": true},
                    "sasl": {"iam": {"enabled": true}, "scram": {"enabled": false}}
                },
                "encryptionInfo": {
                    "encryptionInTransit": {"clientBroker": "TLS_PLAINTEXT", "inCluster": true}
                },
                "enhancedMonitoring": "PER_BROKER",
                "brokerNodeGroupInfo": {
                    "instanceType": "kafka.m7g.large",
                    "zoneIds": ["use1-az1", "use1-az2", "use1-az3"]
                }
            }
        }
    },
    "GetBootstrapBrokers": {"bootstrapBrokerString": "127.10.1.1:9092,127.10.2.1:9092,127.10.3.1:9092"},
    "ListClusterOperations": {
        "clusterOperationInfoList": [
            {
                "operationArn": "1",
                "creationTime": "2026-09-21T10:00:00.000Z",
                "operationType": "UPDATE_CLUSTER_CONFIGURATION",
                "operationState": "UPDATE_IN_PROGRESS",
                "operationSteps": [
                    {"stepName": "INITIALIZE_UPDATE", "stepInfo": {"stepStatus": "COMPLETED"}},
                    {"stepName": "UPDATE_CONFIGURATION", "stepInfo": {"stepStatus": "IN_PROGRESS"}}
                ]
            }
        ]
    },
    "ListConfigurations": {
        "configurations": [{"arn": "own", "name": "production", "latestRevision": {"revision": 2}}]
    },
    "DescribeConfigurationRevision": {
        "creationTime": "2026-09-21T10:00:00.000Z",
        "serverProperties": "bnVtLnBhcnRpdGlvbnM9Ng=="
    },
    "ListClustersV2": {
        "clusterInfoList": [
            {"clusterName": "orders-lab", "clusterArn": "arn:cluster/orders-lab/1"},
            {"clusterName": "staging", "clusterArn": "arn:cluster/staging/2"}
        ]
    },
    "ListReplicators": {
        "replicators": [
            {
                "replicatorArn": "arn:aws:kafka:us-east-1:000000000000:replicator/standby/3",
                "replicatorName": "standby"
            }
        ]
    },
    "DescribeReplicator": {
        "replicatorArn": "arn:aws:kafka:us-east-1:000000000000:replicator/standby/3",
        "replicatorName": "standby",
        "replicatorState": "RUNNING",
        "creationTime": "2026-09-21T10:00:00.000Z",
        "serviceExecutionRoleArn": "arn:aws:iam::000000000000:role/copier",
        "stateInfo": {
            "code": "Riparium.Retrying",
            "message": "The role copier is denied kafka-cluster:ReadData on the topic payroll."
        },
        "kafkaClusters": [
            {
                "kafkaClusterAlias": "orders-lab-1a15d361",
                "amazonMskCluster": {"mskClusterArn": "arn:cluster/orders-lab/1"}
            },
            {
                "kafkaClusterAlias": "staging-7c01b9e4",
                "amazonMskCluster": {"mskClusterArn": "arn:cluster/staging/2"}
            }
        ],
        "replicationInfoList": [
            {
                "sourceKafkaClusterAlias": "orders-lab-1a15d361",
                "targetKafkaClusterAlias": "staging-7c01b9e4",
                "topicReplication": {
                    "topicsToReplicate": ["orders", "pay.*"],
                    "startingPosition": {"type": "EARLIEST"},
                    "detectAndCopyNewTopics": true
                },
                "consumerGroupReplication": {
                    "consumerGroupsToReplicate": [".*"],
                    "synchroniseConsumerGroupOffsets": true
                }
            }
        ]
    },
    "GetMetricStatistics": {"Datapoints": [{"Maximum": 1204}]},
    "ExportCluster": {"text": "Resources:\n  Cluster:\n    Type: AWS::MSK::Cluster\n"},
    "ListScramSecrets": {},
    "ListSecrets": {},
    "ListIdentities": {
        "identities": [{"name": "billing", "kind": "User", "arn": "billing", "policies": {"kafka": "{}"}}]
    },
    "CheckPolicy": {"advice": ["kafka:* is the control plane; clients need kafka-cluster:*."]},
    "SimulatePrincipalPolicy": {"EvaluationResults": [{"EvalDecision": "implicitDeny"}]},
    "GetRates": {
        "date": "2026-10-05",
        "region": "us-east-1",
        "rates": [
            {"item": "kafka.m7g.large", "rate": 0.204, "source": "PRICE_LIST", "date": "2026-10-05"},
            {"item": "serverless-cluster-hour", "rate": 0.75, "source": "SECONDARY", "date": "2026-12"}
        ]
    },
    "GetEstimate": {"provisioned": {"total": 746.76}, "serverless": {"total": 547.5}},
    "GetCost": {
        "bytesIn": 1200000,
        "bytesOut": 2400000,
        "replicationBytes": 2400000,
        "current": "provisioned",
        "breakEvenBytesIn": 480000,
        "tieredStorage": {
            "remoteGb": 676,
            "remoteCost": 40.9,
            "volumeGib": 2016,
            "volumeCost": 201.6,
            "saving": 160.7
        },
        "provisioned": {
            "total": 864.24,
            "instanceType": "kafka.m7g.large",
            "brokers": 3,
            "lines": [
                {"item": "kafka.m7g.large", "quantity": 2190, "rate": 0.204},
                {"item": "ebs-gib-month", "quantity": 3000, "rate": 0.1},
                {"item": "cross-az-gb", "quantity": 5874, "rate": 0.02}
            ]
        },
        "express": {
            "total": 1107.96,
            "instanceType": "express.m7g.large",
            "brokers": 3,
            "lines": [{"item": "express.m7g.large", "quantity": 2190, "rate": 0.408}]
        },
        "serverless": {
            "total": 1241.5,
            "lines": [{"item": "serverless-cluster-hour", "quantity": 730, "rate": 0.75}]
        },
        "kinesis": {"total": 615.46, "lines": [{"item": "kinesis-in-gb", "quantity": 2937, "rate": 0.08}]},
        "kinesisProvisioned": {
            "total": 119.77,
            "lines": [{"item": "kinesis-extended-shard-hour", "quantity": 2190, "rate": 0.02}]
        }
    }
})";

constexpr const char* pipeline_responses_json = R"({
    "DescribePipelines": {"pipelines": []},
    "ListComponents": {
        "components": [
            {
                "name": "aws-emulator",
                "program": "MiniStack",
                "version": "1.0.0",
                "licence": "MIT",
                "summary": "Provides S3, EC2, Lambda functions, Kinesis, SQS, SNS and DynamoDB.",
                "downloadBytes": 24000000,
                "installedBytes": 96000000,
                "state": "INSTALLED"
            }
        ]
    },
    "GetComponentLog": {"lines": ["Listening on a Unix socket", "PUT /archive 200"]},
    "InstallComponent": {},
    "CancelComponentInstall": {},
    "RemoveComponent": {},
    "PutUpstream": {},
    "ListFunctions": {"functions": [{"name": "thumbnails", "runtime": "python3.13"}]},
    "ListLocalFunctions": {
        "functions": [
            {"name": "billing", "command": "", "url": "http://localhost:8080/", "timeoutSeconds": 30}
        ]
    },
    "PutLocalFunction": {},
    "CreateEventSourceMapping": {},
    "UpdateEventSourceMapping": {},
    "DeleteEventSourceMapping": {},
    "CreateBucket": {},
    "CreateDeliveryStream": {},
    "DeleteDeliveryStream": {},
    "GetBatch": {
        "response": "{\"errorType\": \"KeyError\"}",
        "log": "KeyError: 'amount'",
        "event":
          "{\"records\": {\"orders-0\": [{\"offset\": 42, \"key\": \"Yy03\", )"
                                                R"(\"value\": \"eyJpZCI6IDQyfQ==\"}, {\"offset\": 43}]}}"
    },
    "ReplayBatch": {"response": "fixed", "functionError": "", "log": ""},
    "ListBuckets": {"buckets": [{"name": "archive"}]},
    "ListObjects": {
        "prefixes": ["clicks/late/"],
        "objects": [
            {"key": "clicks/archive-1-2026-09-21-10-00-00.gz", "size": 48211, "time": 1790000000000}
        ]
    },
    "GetObjectPreview": {
        "text": "{\"page\": \"/cart\"}\n{\"page\": \"/checkout\"}\n",
        "size": 48211,
        "truncated": true
    }
})";

QJsonValue fixedValue(const QString& operation) {
    static const QJsonObject account = QJsonDocument::fromJson(account_responses_json).object();
    static const QJsonObject pipelines = QJsonDocument::fromJson(pipeline_responses_json).object();
    return (account.contains(operation) ? account : pipelines)[operation];
}

struct ScriptedAccount {
    std::shared_ptr<AccountScript> script;
    bool listens = false;

    void operator()(const std::string&, const std::string& operation, const std::string& request,
                    const ui::AccountPort::ResponseCallback& then) {
        const QString name = QString::fromStdString(operation);
        script->lastInputs[name] = QJsonDocument::fromJson(QByteArray::fromStdString(request)).object();
        script->operations << name;
        if (script->operations.size() > 100) script->operations.removeFirst();

        if (script->failures.contains(name)) {
            const QJsonObject error{{QStringLiteral("message"), script->failures[name]}};
            return then(false, QJsonDocument(error).toJson().toStdString());
        }
        const QJsonValue known =
            script->responses.contains(name) ? script->responses[name] : fixedValue(name);
        if (!known.isObject()) return then(false, R"({"message": "A scripted account does not do this."})");

        if (operation == "PutEndpoint") listens = request.find("true") != std::string::npos;
        QJsonObject answer = known.toObject();
        if (listens && operation != "GetBootstrapBrokers")
            answer[QLatin1StringView("endpoint")] = QLatin1StringView("http://127.0.0.1:4590");
        then(true, QJsonDocument(answer).toJson().toStdString());
    }
};

} // namespace

QJsonObject fixedResponse(const QString& operation) {
    return fixedValue(operation).toObject();
}

ui::AccountPort scriptedAccount(std::shared_ptr<AccountScript> script) {
    ui::AccountPort port;
    port.open = [script](const auto&) -> base::Result<ui::AccountPort::Call> {
        return ui::AccountPort::Call(ScriptedAccount{script});
    };
    return port;
}

} // namespace support
