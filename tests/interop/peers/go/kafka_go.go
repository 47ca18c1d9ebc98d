package main

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/segmentio/kafka-go"
)

var kafkaGoCodecs = map[string]kafka.Compression{"gzip": kafka.Gzip, "snappy": kafka.Snappy, "lz4": kafka.Lz4, "zstd": kafka.Zstd}

// kafkaGo is segmentio's client. It has no idempotent or transactional writer.
type kafkaGo struct {
	seen
	brokers []string
	admin   *kafka.Client
	members []*kafka.Reader
	stop    context.CancelFunc
	reading sync.WaitGroup
}

func newKafkaGo(brokers []string) *kafkaGo {
	return &kafkaGo{brokers: brokers, admin: &kafka.Client{Addr: kafka.TCP(brokers...), Transport: &kafka.Transport{MetadataTTL: 100 * time.Millisecond}}}
}

func (k *kafkaGo) produce(topic string, first, count int, codec string, idempotent bool) error {
	if idempotent {
		return errMissing
	}
	writer := &kafka.Writer{Addr: kafka.TCP(k.brokers...), Topic: topic, RequiredAcks: kafka.RequireAll, Compression: kafkaGoCodecs[codec],
		BatchSize: count, AllowAutoTopicCreation: true, Transport: &kafka.Transport{}}
	defer writer.Close()
	var messages []kafka.Message
	for n := first; n < first+count; n++ {
		value := strconv.Itoa(n)
		messages = append(messages, kafka.Message{Key: []byte("k" + value), Value: []byte(value), Headers: []kafka.Header{{Key: "by", Value: headerValue}}})
	}
	// As in kafka-go's README: the first write to a topic that is being auto-created may fail.
	err := writer.WriteMessages(context.Background(), messages...)
	for attempt := 0; attempt < 20 && (errors.Is(err, kafka.UnknownTopicOrPartition) || errors.Is(err, kafka.LeaderNotAvailable)); attempt++ {
		time.Sleep(250 * time.Millisecond)
		err = writer.WriteMessages(context.Background(), messages...)
	}
	return err
}

func (k *kafkaGo) subscribe(topic, group string, members int, protocol string) error {
	if protocol == "consumer" || strings.HasPrefix(topic, "^") {
		return errMissing
	}
	k.reset()
	k.members = nil
	within, stop := context.WithCancel(context.Background())
	k.stop = stop
	for range members {
		member := kafka.NewReader(kafka.ReaderConfig{Brokers: k.brokers, GroupID: group, Topic: topic, MaxWait: 500 * time.Millisecond,
			SessionTimeout: 6 * time.Second, HeartbeatInterval: 500 * time.Millisecond, JoinGroupBackoff: 500 * time.Millisecond})
		k.members = append(k.members, member)
		k.reading.Go(func() {
			for within.Err() == nil {
				// A record counts as read even if a rebalance fails its commit.
				if message, err := member.FetchMessage(within); err == nil {
					_ = member.CommitMessages(within, message)
					k.add(message.Key, message.Value, message.Headers[0].Value)
				}
			}
		})
	}
	return nil
}

func (k *kafkaGo) leave() error {
	k.stop()
	k.reading.Wait()
	var errs []error
	for _, member := range k.members {
		errs = append(errs, member.Close())
	}
	return errors.Join(errs...)
}

func (k *kafkaGo) transact(string, string, int) error     { return errMissing }
func (k *kafkaGo) copy(string, string, string, int) error { return errMissing }

func (k *kafkaGo) create(topic string) error {
	created, err := k.admin.CreateTopics(context.Background(), &kafka.CreateTopicsRequest{Topics: []kafka.TopicConfig{{
		Topic: topic, NumPartitions: 2, ReplicationFactor: 1, ConfigEntries: []kafka.ConfigEntry{{ConfigName: "retention.ms", ConfigValue: "1000000"}}}}})
	if err != nil {
		return err
	}
	return created.Errors[topic]
}

func kafkaGoSet(topic, key, value string) *kafka.IncrementalAlterConfigsRequest {
	return &kafka.IncrementalAlterConfigsRequest{Resources: []kafka.IncrementalAlterConfigsRequestResource{{
		ResourceType: kafka.ResourceTypeTopic, ResourceName: topic, Configs: []kafka.IncrementalAlterConfigsRequestConfig{{Name: key, Value: value}}}}}
}

func kafkaGoGet(topic string, keys ...string) *kafka.DescribeConfigsRequest {
	return &kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigRequestResource{{
		ResourceType: kafka.ResourceTypeTopic, ResourceName: topic, ConfigNames: keys}}}
}

func (k *kafkaGo) alter(topic string) error {
	_, grown := k.admin.CreatePartitions(context.Background(), &kafka.CreatePartitionsRequest{Topics: []kafka.TopicPartitionsConfig{{Name: topic, Count: 4}}})
	_, set := k.admin.IncrementalAlterConfigs(context.Background(), kafkaGoSet(topic, "retention.ms", "2000000"))
	return errors.Join(grown, set)
}

func (k *kafkaGo) describe(topic string) (int, string, error) {
	metadata, err := k.admin.Metadata(context.Background(), &kafka.MetadataRequest{Topics: []string{topic}})
	if err != nil {
		return 0, "", err
	}
	described, err := k.admin.DescribeConfigs(context.Background(), kafkaGoGet(topic, "retention.ms"))
	if err != nil || len(described.Resources[0].ConfigEntries) == 0 {
		return 0, "unknown", err
	}
	return len(metadata.Topics[0].Partitions), described.Resources[0].ConfigEntries[0].ConfigValue, nil
}

func (k *kafkaGo) drop(topic string) error {
	_, err := k.admin.DeleteTopics(context.Background(), &kafka.DeleteTopicsRequest{Topics: []string{topic}})
	return err
}

// adminMethods is empty: kafka.Client also has the requests of producers and group members.
func (k *kafkaGo) adminMethods() []string { return nil }

func (k *kafkaGo) adminCall(one step) (string, error) { return one.run(k.admin), nil }

func (k *kafkaGo) adminSteps(name string) []step {
	const ok = `"Error":null`
	extra, partition := name+"-extra", map[string][]int{name: {0}}
	filter := kafka.ACLFilter{ResourceTypeFilter: kafka.ResourceTypeTopic, ResourceNameFilter: name + "-acl", ResourcePatternTypeFilter: kafka.PatternTypeLiteral,
		Operation: kafka.ACLOperationTypeAny, PermissionType: kafka.ACLPermissionTypeAny}
	return []step{
		call("ApiVersions", "Produce", &kafka.ApiVersionsRequest{}),
		call("FindCoordinator", ok, &kafka.FindCoordinatorRequest{Key: name}),
		call("CreateTopics", `extra":null`, &kafka.CreateTopicsRequest{Topics: []kafka.TopicConfig{{Topic: extra, NumPartitions: 1, ReplicationFactor: 1}}}),
		call("CreatePartitions", `extra":null`, &kafka.CreatePartitionsRequest{Topics: []kafka.TopicPartitionsConfig{{Name: extra, Count: 2}}}),
		call("Metadata", extra, &kafka.MetadataRequest{}),
		call("DeleteTopics", `extra":null`, &kafka.DeleteTopicsRequest{Topics: []string{extra}}),
		call("AlterConfigs", "<nil>", &kafka.AlterConfigsRequest{Resources: []kafka.AlterConfigRequestResource{{
			ResourceType: kafka.ResourceTypeTopic, ResourceName: name, Configs: []kafka.AlterConfigRequestConfig{{Name: "segment.ms", Value: "8888888"}}}}}),
		call("IncrementalAlterConfigs", ok, kafkaGoSet(name, "retention.ms", "7777777")),
		call("DescribeConfigs", "(?=.*7777777).*8888888", kafkaGoGet(name, "retention.ms", "segment.ms")),
		call("CreateACLs", `\[null\]`, &kafka.CreateACLsRequest{ACLs: []kafka.ACLEntry{{ResourceType: kafka.ResourceTypeTopic, ResourceName: name + "-acl",
			ResourcePatternType: kafka.PatternTypeLiteral, Principal: "User:alice", Host: "*", Operation: kafka.ACLOperationTypeRead,
			PermissionType: kafka.ACLPermissionTypeAllow}}}),
		call("DescribeACLs", "alice", &kafka.DescribeACLsRequest{Filter: filter}),
		call("DeleteACLs", "alice", &kafka.DeleteACLsRequest{Filters: []kafka.DeleteACLsFilter{kafka.DeleteACLsFilter(filter)}}),
		call("AlterClientQuotas", ok, &kafka.AlterClientQuotasRequest{Entries: []kafka.AlterClientQuotaEntry{{
			Entities: []kafka.AlterClientQuotaEntity{{EntityType: "user", EntityName: name}},
			Ops:      []kafka.AlterClientQuotaOps{{Key: "producer_byte_rate", Value: 4242}}}}}),
		call("DescribeClientQuotas", "4242", &kafka.DescribeClientQuotasRequest{}),
		call("AlterUserScramCredentials", ok, &kafka.AlterUserScramCredentialsRequest{Upsertions: []kafka.UserScramCredentialsUpsertion{{
			Name: name, Mechanism: kafka.ScramMechanismSha512, Iterations: 4097, Salt: []byte("salt"), SaltedPassword: make([]byte, 64)}}}),
		call("DescribeUserScramCredentials", "4097", &kafka.DescribeUserScramCredentialsRequest{Users: []kafka.UserScramCredentialsUser{{Name: name}}}),
		call("ListOffsets", `"LastOffset":11`, &kafka.ListOffsetsRequest{Topics: map[string][]kafka.OffsetRequest{name: {kafka.LastOffsetOf(0)}}}),
		call("ElectLeaders", `"Partition":0`, &kafka.ElectLeadersRequest{Topic: name, Partitions: []int{0}, Timeout: requestTimeout}),
		call("AlterPartitionReassignments", `"PartitionID":0,`+ok, &kafka.AlterPartitionReassignmentsRequest{Topic: name, Timeout: requestTimeout,
			Assignments: []kafka.AlterPartitionReassignmentsRequestAssignment{{PartitionID: 0, BrokerIDs: []int{1, 2, 3}}}}),
		call("ListPartitionReassignments", ok, &kafka.ListPartitionReassignmentsRequest{Timeout: requestTimeout}),
		call("ListGroups", name, &kafka.ListGroupsRequest{}),
		call("DescribeGroups", "Empty", &kafka.DescribeGroupsRequest{GroupIDs: []string{name}}),
		call("OffsetCommit", ok, &kafka.OffsetCommitRequest{GroupID: name, GenerationID: -1, Topics: map[string][]kafka.OffsetCommit{name: {{Offset: 7}}}}),
		call("OffsetFetch", `"CommittedOffset":7`, &kafka.OffsetFetchRequest{GroupID: name, Topics: partition}),
		call("ConsumerOffsets", `"0":7`, kafka.TopicAndGroup{Topic: name, GroupId: name}),
		call("OffsetDelete", `"Partition":0,`+ok, &kafka.OffsetDeleteRequest{GroupID: name, Topics: partition}),
		call("DeleteGroups", name+`":null`, &kafka.DeleteGroupsRequest{GroupIDs: []string{name}}),
	}
}
