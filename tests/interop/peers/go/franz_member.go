package main

import (
	"context"
	"encoding/json"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// logRebalances consumes the topic of the group's name until SIGTERM, and prints its callbacks as Kafka's
// VerifiableConsumer does. Usage: go-peers franz-member ADDRESSES GROUP range|cooperative|consumer.
func logRebalances(brokers []string, group, protocol string) {
	logAs := func(name string) func(context.Context, *kgo.Client, map[string][]int32) {
		return func(_ context.Context, _ *kgo.Client, topics map[string][]int32) {
			partitions := []map[string]int32{}
			for _, partition := range topics[group] {
				partitions = append(partitions, map[string]int32{"partition": partition})
			}
			event := map[string]any{"timestamp": time.Now().UnixMilli(), "name": name, "partitions": partitions}
			if err := json.NewEncoder(os.Stdout).Encode(event); err != nil {
				panic(err)
			}
		}
	}

	options := []kgo.Opt{kgo.SeedBrokers(brokers...), kgo.ConsumerGroup(group), kgo.ConsumeTopics(group),
		kgo.OnPartitionsAssigned(logAs("partitions_assigned")), kgo.OnPartitionsRevoked(logAs("partitions_revoked"))}
	switch protocol {
	case "range":
		options = append(options, kgo.Balancers(kgo.RangeBalancer()))
	case "consumer":
		options = append(options, kgo.ServerSideBalancer(), kgo.Balancers(kgo.StickyBalancer()))
	}
	member, err := kgo.NewClient(options...)
	if err != nil {
		panic(err)
	}
	defer member.Close()

	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	for running.Err() == nil {
		member.PollFetches(running)
	}
}
