package main

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kadm"
)

// step is one call of an admin client (see ../../harness/contract.py). A leading context is added to the arguments where the method wants one.
type step struct {
	method, expected string
	arguments        []any
}

func call(method, expected string, arguments ...any) step { return step{method, expected, arguments} }

// run returns the results as JSON, or the error.
func (s step) run(admin any) string {
	method := reflect.ValueOf(admin).MethodByName(s.method)
	var in []reflect.Value
	if method.Type().NumIn() > 0 && method.Type().In(0) == reflect.TypeFor[context.Context]() {
		in = append(in, reflect.ValueOf(context.Background()))
	}
	for _, argument := range s.arguments {
		in = append(in, reflect.ValueOf(argument))
	}
	results := []any{}
	for _, out := range method.Call(in) {
		if out.Type() != reflect.TypeFor[error]() {
			results = append(results, out.Interface())
		} else if !out.IsNil() {
			return fmt.Sprint("error: ", out.Interface())
		}
	}
	if text, err := json.Marshal(results); err == nil {
		return string(text)
	}
	return fmt.Sprintf("%+v", results[0]) // It has a map whose keys JSON cannot express.
}

func (s *shared) adminMethods() (names []string) {
	for method := range reflect.TypeFor[sarama.ClusterAdmin]().Methods() {
		names = append(names, method.Name)
	}
	return names
}

func (s *shared) adminCall(one step) (text string, err error) {
	err = s.administer(func(admin sarama.ClusterAdmin) error { text = one.run(admin); return nil })
	return text, err
}

func (s *shared) adminSteps(name string) []step {
	const ok = `^\[\]$`
	extra, retention, segment, aclName := name+"-extra", "7777777", "8888888", name+"-acl"
	partition := map[string][]int32{name: {0}}
	topic := sarama.ConfigResource{Type: sarama.TopicResource, Name: name}
	resource := sarama.Resource{ResourceType: sarama.AclResourceTopic, ResourceName: aclName, ResourcePatternType: sarama.AclPatternLiteral}
	acl := func(user string) sarama.Acl {
		return sarama.Acl{Principal: "User:" + user, Host: "*", Operation: sarama.AclOperationRead, PermissionType: sarama.AclPermissionAllow}
	}
	bob := acl("bob")
	filter := sarama.AclFilter{ResourceType: sarama.AclResourceTopic, ResourceName: &aclName, ResourcePatternTypeFilter: sarama.AclPatternAny,
		Operation: sarama.AclOperationAny, PermissionType: sarama.AclPermissionAny}
	return []step{
		call("DescribeCluster", `\[{},{},{}\]`),
		call("Controller", "{}"),
		call("Coordinator", "{}", name),
		call("UpdateFeatures", "error:.*(?i:feature)", []sarama.FeatureUpdate{{Feature: "no.such.feature", MaxVersionLevel: 1}}),
		call("CreateTopic", ok, extra, &sarama.TopicDetail{NumPartitions: 1, ReplicationFactor: 1}, false),
		call("CreatePartitions", ok, extra, int32(2), [][]int32(nil), false),
		call("DescribeTopics", `"ID":1`, []string{extra}),
		call("ListTopics", extra),
		call("DeleteTopic", ok, extra),
		call("AlterConfig", ok, topic.Type, name, map[string]*string{"segment.ms": &segment}, false),
		call("IncrementalAlterConfig", ok, topic.Type, name, map[string]sarama.IncrementalAlterConfigsEntry{"retention.ms": {Value: &retention}}, false),
		call("DescribeConfig", retention, topic),
		call("DescribeConfigs", segment, []*sarama.ConfigResource{&topic}, sarama.DescribeConfigsOptions{}),
		call("CreateACL", ok, resource, acl("alice")),
		call("CreateACLs", ok, []*sarama.ResourceAcls{{Resource: resource, Acls: []*sarama.Acl{&bob}}}),
		call("ListAcls", "(?=.*alice).*bob", filter),
		call("DeleteACL", "alice", filter, false),
		call("AlterClientQuotas", ok, []sarama.QuotaEntityComponent{{EntityType: sarama.QuotaEntityUser, Name: name}},
			sarama.ClientQuotasOp{Key: "producer_byte_rate", Value: 4242}, false),
		call("DescribeClientQuotas", "4242", []sarama.QuotaFilterComponent(nil), false),
		call("UpsertUserScramCredentials", `"ErrorCode":0`, []sarama.AlterUserScramCredentialsUpsert{
			{Name: name, Mechanism: sarama.SCRAM_MECHANISM_SHA_512, Iterations: 4097, Salt: []byte("salt"), Password: []byte("secret")}}),
		call("DescribeUserScramCredentials", "4097", []string{name}),
		call("DeleteUserScramCredentials", `"ErrorCode":0`, []sarama.AlterUserScramCredentialsDelete{{Name: name, Mechanism: sarama.SCRAM_MECHANISM_SHA_512}}),
		call("ListOffsets", `"Offset":11`, map[string]map[int32]int64{name: {0: sarama.OffsetNewest}}, &sarama.ListOffsetsOptions{}),
		call("DeleteRecords", ok, name, map[int32]int64{0: 2}),
		call("DescribeLogDirs", name, []int32{1, 2, 3}),
		call("ElectLeaders", `"ErrorCode":84`, sarama.PreferredElection, partition),
		call("AlterPartitionReassignments", ok, name, [][]int32{{1, 2, 3}}),
		call("ListPartitionReassignments", `^\[(null|{})\]$`, name, []int32{0}),
		call("ListConsumerGroups", name),
		call("DescribeConsumerGroups", "Empty", []string{name}),
		call("AlterConsumerGroupOffsets", `"0":0`, name, map[string]map[int32]sarama.OffsetAndMetadata{name: {0: {Offset: 7}}},
			&sarama.AlterConsumerGroupOffsetsOptions{}),
		call("ListConsumerGroupOffsets", `"Offset":7`, name, partition),
		call("ListConsumerGroupOffsetsBatch", `"Offset":7`, map[string]map[string][]int32{name: partition}),
		call("RemoveMemberFromConsumerGroup", `"Err":25`, name, []string{"absent"}),
		call("DeleteConsumerGroupOffset", ok, name, name, int32(0)),
		call("DeleteConsumerGroup", ok, name),
	}
}

// adminMethods is empty: most of kadm's methods are shorthands for others. The steps send each of its request types.
func (f *franz) adminMethods() []string { return nil }

func (f *franz) adminCall(one step) (string, error) { return one.run(f.admin), nil }

func (f *franz) adminSteps(name string) []step {
	const ok, needsLogin = `"Err":null`, "error:.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"
	extra, share, partition := name+"-extra", name+"-share", kadm.TopicsSet{name: {0: {}}}
	at := func(offset int64) kadm.Offsets {
		return kadm.Offsets{name: {0: {Topic: name, At: offset, LeaderEpoch: -1}}}
	}
	set := func(key, value string) []kadm.AlterConfig { return []kadm.AlterConfig{{Name: key, Value: &value}} }
	acl := kadm.NewACLs().Topics(name + "-acl").ResourcePatternType(kadm.ACLPatternLiteral).Allow("User:alice").AllowHosts("*").Operations(kadm.OpRead)
	return []step{
		call("ApiVersions", `"NodeID":3`),
		call("ListBrokers", `"NodeID":3`),
		call("FindGroupCoordinators", ok, name),
		call("FindTxnCoordinators", ok, name),
		call("UpdateFeatures", `^\[`, true, kadm.FeatureUpdate{Feature: "group.version", MaxVersionLevel: 1, UpgradeType: 1}),
		call("CreateTopic", ok, int32(1), int16(1), map[string]*string(nil), extra),
		call("CreatePartitions", ok, 1, name),
		call("ListTopics", extra),
		call("DeleteTopic", ok, extra),
		call("AlterTopicConfigsState", ok, set("segment.ms", "8888888"), name),
		call("AlterTopicConfigs", ok, set("retention.ms", "7777777"), name),
		call("DescribeTopicConfigs", "(?=.*7777777).*8888888", name),
		call("DescribeBrokerConfigs", "num.partitions", int32(1)),
		call("ListConfigResources", name, kadm.ConfigResourceType(2)),
		call("CreateACLs", ok, acl),
		call("DescribeACLs", `"Described":\[{`, acl),
		call("DeleteACLs", `"Deleted":\[{`, acl),
		call("AlterClientQuotas", ok, []kadm.AlterClientQuotaEntry{{
			Entity: kadm.ClientQuotaEntity{{Type: "user", Name: &name}}, Ops: []kadm.AlterClientQuotaOp{{Key: "producer_byte_rate", Value: 4242}}}}),
		call("DescribeClientQuotas", "4242", false, []kadm.DescribeClientQuotaComponent(nil)),
		call("AlterUserSCRAMs", ok, []kadm.DeleteSCRAM(nil), []kadm.UpsertSCRAM{{User: name, Mechanism: kadm.ScramSha512, Iterations: 4097, Password: "secret"}}),
		call("DescribeUserSCRAMs", "4097", name),
		call("CreateDelegationToken", needsLogin, kadm.CreateDelegationToken{}),
		call("RenewDelegationToken", needsLogin, []byte{1}, requestTimeout),
		call("ExpireDelegationToken", needsLogin, []byte{1}, requestTimeout),
		call("DescribeDelegationTokens", needsLogin),
		call("ListEndOffsets", `"Offset":11`, name),
		call("OffsetForLeaderEpoch", `"EndOffset":11`, kadm.OffsetForLeaderEpochRequest{name: {0: 0}}),
		call("DeleteRecords", `"LowWatermark":2`, at(2)),
		call("DescribeAllLogDirs", name, partition),
		call("AlterBrokerReplicaLogDirs", "LOG_DIR_NOT_FOUND", int32(1), kadm.AlterReplicaLogDirsReq{"/nowhere": partition}),
		call("ElectLeaders", "ELECTION_NOT_NEEDED", kadm.ElectPreferredReplica, partition),
		call("AlterPartitionAssignments", ok, kadm.AlterPartitionAssignmentsReq{name: {0: {1, 2, 3}}}),
		call("ListPartitionReassignments", `^\[{}\]$`, partition),
		call("ListTransactions", name, []int64(nil), []string(nil)),
		call("DescribeTransactions", "CompleteCommit", name),
		call("DescribeProducers", `"LastSequence":9`, partition),
		call("WriteTxnMarkers", ok, kadm.TxnMarkers{ProducerID: 987654321, Topics: partition}),
		call("ListGroups", name),
		call("DescribeGroups", "Empty", name),
		call("DescribeConsumerGroups", "GROUP_ID_NOT_FOUND", name),
		call("CommitOffsets", ok, name, at(7)),
		call("FetchOffsets", `"At":7`, name),
		call("Lag", `"Lag":[1-9]`, name),
		call("LeaveGroup", "UNKNOWN_MEMBER_ID", kadm.LeaveGroup(name).InstanceIDs("absent")),
		call("DeleteOffsets", `"0":null`, name, partition),
		call("DeleteGroup", ok, name),
		call("AlterShareGroupOffsets", `"0":null`, share, at(7)),
		call("DescribeShareGroupOffsets", `"StartOffset":7`, share),
		call("DescribeShareGroups", "Empty", share),
		call("DeleteShareGroupOffsets", name+`":null`, share, name),
	}
}
