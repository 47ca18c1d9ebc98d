// The admin steps (see ../../harness/contract.py) of the newest kafka-clients.

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.*;
import java.util.concurrent.Callable;

import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.resource.*;

@SuppressWarnings({"deprecation", "removal"})
final class AdminSteps {
    private record Step(String method, String expected, Callable<KafkaFuture<?>> call) {}

    private final List<Step> steps = new ArrayList<>();
    private final Admin admin;
    private final String name;
    private final TopicPartition partition;

    AdminSteps(Admin admin, String name) {
        this.admin = admin;
        this.name = name;
        partition = new TopicPartition(name, 0);
        cluster();
        topics();
        security();
        transactions();
        groups();
    }

    static String methods() {
        Set<String> names = new TreeSet<>();
        for (Method method : Admin.class.getMethods())
            if (!Modifier.isStatic(method.getModifiers())) names.add(method.getName());
        return String.join(" ", names);
    }

    String names() {
        return String.join(" ", steps.stream().map(Step::method).toList());
    }

    String run(int index) {
        Step step = steps.get(index);
        try {
            return step.expected + " " + String.valueOf(step.call.call().get()).replace('\n', ' ');
        } catch (Exception error) {
            return step.expected + " error: " + error.toString().replace('\n', ' ');
        }
    }

    private void step(String method, String expected, Callable<KafkaFuture<?>> call) {
        steps.add(new Step(method, expected, call));
    }

    private void cluster() {
        step("describeCluster", "id:.3", () -> admin.describeCluster().nodes());
        step("describeFeatures", "metadata.version", () -> admin.describeFeatures().featureMetadata());
        step("updateFeatures", "null",
                () -> admin
                        .updateFeatures(
                                Map.of("group.version",
                                        new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                                new UpdateFeaturesOptions().validateOnly(true))
                        .all());

        step("describeMetadataQuorum", "leaderId=10", () -> admin.describeMetadataQuorum().quorumInfo());
        step("unregisterBroker", "error:.*BrokerIdNotRegistered", () -> admin.unregisterBroker(77).all());
        // It is newer than the jars that this file is compiled against.
        step("unregisterController", "error:.*UnsupportedVersion", () -> {
            Object result = Admin.class.getMethod("unregisterController", int.class).invoke(admin, 77);
            return (KafkaFuture<?>) result.getClass().getMethod("all").invoke(result);
        });
        step("addRaftVoter", "error:.*UnsupportedVersion", () -> admin.addRaftVoter(77, Uuid.randomUuid(),
                Set.of(new RaftVoterEndpoint("CONTROLLER", "127.0.0.1", 1))).all());
        step("removeRaftVoter", "error:.*UnsupportedVersion",
                () -> admin.removeRaftVoter(77, Uuid.randomUuid()).all());

        step("listConfigResources", name, () -> admin.listConfigResources().all());
        step("listClientMetricsResources", "^\\[\\]$", () -> admin.listClientMetricsResources().all());
    }

    private void topics() {
        String extra = name + "-extra";
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        TopicPartitionReplica replica = new TopicPartitionReplica(name, 0, 1);

        step("createTopics", "null",
                () -> admin.createTopics(List.of(new NewTopic(extra, 1, (short) 1))).all());
        step("createPartitions", "null",
                () -> admin.createPartitions(Map.of(extra, NewPartitions.increaseTo(2))).all());
        step("describeTopics", "partition=1", () -> admin.describeTopics(List.of(extra)).allTopicNames());
        step("listTopics", extra, () -> admin.listTopics().names());
        step("deleteTopics", "null", () -> admin.deleteTopics(List.of(extra)).all());

        step("incrementalAlterConfigs", "null", () -> admin.incrementalAlterConfigs(
                Map.of(topic,
                        List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "7777777"),
                                AlterConfigOp.OpType.SET))))
                .all());
        step("describeConfigs", "7777777", () -> admin.describeConfigs(List.of(topic)).all());

        step("listOffsets", "offset=11",
                () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all());
        step("deleteRecords", "^2$",
                () -> admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2))).lowWatermarks()
                        .get(partition)
                        .thenApply(DeletedRecords::lowWatermark));

        step("describeLogDirs", name, () -> admin.describeLogDirs(List.of(1, 2, 3)).allDescriptions());
        step("describeReplicaLogDirs", "currentReplicaLogDir=/",
                () -> admin.describeReplicaLogDirs(List.of(replica)).all());
        step("alterReplicaLogDirs", "error:.*LogDirNotFound",
                () -> admin.alterReplicaLogDirs(Map.of(replica, "/nowhere")).all());

        step("electLeaders", "ElectionNotNeeded",
                () -> admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions());
        step("alterPartitionReassignments", "null", () -> admin.alterPartitionReassignments(
                Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3))))).all());
        step("listPartitionReassignments", "^{}$", () -> admin.listPartitionReassignments().reassignments());
    }

    private void security() {
        AclBinding acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name + "-acl", PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
        step("createAcls", "null", () -> admin.createAcls(List.of(acl)).all());
        step("describeAcls", "alice", () -> admin.describeAcls(acl.toFilter()).values());
        step("deleteAcls", "alice", () -> admin.deleteAcls(List.of(acl.toFilter())).all());

        step("alterClientQuotas", "null", () -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", name)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 4242.0))))).all());
        step("describeClientQuotas", "4242",
                () -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities());

        step("alterUserScramCredentials", "null", () -> admin.alterUserScramCredentials(List.of(
                new UserScramCredentialUpsertion(name,
                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4097), "secret")))
                .all());
        step("describeUserScramCredentials", "4097",
                () -> admin.describeUserScramCredentials(List.of(name)).all());

        // client_config_test.py uses tokens after a login.
        String needsLogin = "error:.*UnsupportedByAuthentication";
        step("createDelegationToken", needsLogin, () -> admin.createDelegationToken().delegationToken());
        step("renewDelegationToken", needsLogin,
                () -> admin.renewDelegationToken(new byte[1]).expiryTimestamp());
        step("expireDelegationToken", needsLogin,
                () -> admin.expireDelegationToken(new byte[1]).expiryTimestamp());
        step("describeDelegationToken", needsLogin, () -> admin.describeDelegationToken().delegationTokens());
    }

    private void transactions() {
        step("listTransactions", name, () -> admin.listTransactions().all());
        step("describeTransactions", "CompleteCommit", () -> admin.describeTransactions(List.of(name)).all());
        step("describeProducers", "lastSequence=9", () -> admin.describeProducers(List.of(partition)).all());
        step("abortTransaction", "null",
                () -> admin.abortTransaction(new AbortTransactionSpec(partition, 987654321, (short) 0, 0))
                        .all());
        step("fenceProducers", "^1$", () -> admin.fenceProducers(List.of(name)).epochId(name));
        step("forceTerminateTransaction", "null", () -> admin.forceTerminateTransaction(name).result());
    }

    private void groups() {
        String share = name + "-share";
        Map<TopicPartition, OffsetAndMetadata> seven = Map.of(partition, new OffsetAndMetadata(7));

        step("listGroups", name, () -> admin.listGroups().all());
        step("listConsumerGroups", name, () -> admin.listConsumerGroups().all());
        step("describeConsumerGroups", "Empty", () -> admin.describeConsumerGroups(List.of(name)).all());
        step("describeClassicGroups", "Empty", () -> admin.describeClassicGroups(List.of(name)).all());
        step("describeStreamsGroups", "error:.*GroupIdNotFound",
                () -> admin.describeStreamsGroups(List.of(name)).all());

        step("alterConsumerGroupOffsets", "null", () -> admin.alterConsumerGroupOffsets(name, seven).all());
        step("listConsumerGroupOffsets", "offset=7", () -> admin.listConsumerGroupOffsets(name).all());
        step("removeMembersFromConsumerGroup", "error:.*UnknownMemberId",
                () -> admin.removeMembersFromConsumerGroup(name,
                        new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("absent"))))
                        .memberResult(new MemberToRemove("absent")));
        step("deleteConsumerGroupOffsets", "null",
                () -> admin.deleteConsumerGroupOffsets(name, Set.of(partition)).all());

        step("alterStreamsGroupOffsets", "null", () -> admin.alterStreamsGroupOffsets(name, seven).all());
        step("listStreamsGroupOffsets", "offset=7",
                () -> admin.listStreamsGroupOffsets(Map.of(name, new ListStreamsGroupOffsetsSpec())).all());
        step("deleteConsumerGroups", "null", () -> admin.deleteConsumerGroups(List.of(name)).all());
        step("deleteStreamsGroupOffsets", "error:.*GroupIdNotFound",
                () -> admin.deleteStreamsGroupOffsets(name, Set.of(partition)).all());
        step("deleteStreamsGroups", "error:.*GroupIdNotFound",
                () -> admin.deleteStreamsGroups(List.of(name)).all());

        step("alterShareGroupOffsets", "null",
                () -> admin.alterShareGroupOffsets(share, Map.of(partition, 7L)).all());
        step("listShareGroupOffsets", "startOffset=7",
                () -> admin.listShareGroupOffsets(Map.of(share, new ListShareGroupOffsetsSpec())).all());
        step("describeShareGroups", "Empty", () -> admin.describeShareGroups(List.of(share)).all());
        step("deleteShareGroupOffsets", "null",
                () -> admin.deleteShareGroupOffsets(share, Set.of(name)).all());
        step("deleteShareGroups", "null", () -> admin.deleteShareGroups(List.of(share)).all());
    }
}
