package main

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

const requestTimeout = 50 * time.Second

var franzCodecs = map[string]kgo.CompressionCodec{
	"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(), "lz4": kgo.Lz4Compression(),
	"zstd": kgo.ZstdCompression(),
}

type franz struct {
	seen
	brokers   kgo.Opt
	admin     *kadm.Client
	producers map[string]*kgo.Client
	members   []*kgo.Client
	reading   sync.WaitGroup
}

func newFranz(brokers []string) *franz {
	seeds := kgo.SeedBrokers(brokers...)
	base, err := kgo.NewClient(seeds)
	if err != nil {
		panic(err)
	}
	return &franz{brokers: seeds, admin: kadm.NewClient(base), producers: map[string]*kgo.Client{}}
}

func (f *franz) produce(topic string, first, count int, codec string, idempotent bool) error {
	kind := codec + strconv.FormatBool(idempotent)
	if f.producers[kind] == nil {
		options := []kgo.Opt{f.brokers, kgo.ProducerBatchCompression(franzCodecs[codec])}
		if !idempotent {
			options = append(options, kgo.DisableIdempotentWrite())
		}
		made, err := kgo.NewClient(options...)
		if err != nil {
			return err
		}
		f.producers[kind] = made
	}
	var records []*kgo.Record
	for n := first; n < first+count; n++ {
		value := []byte(strconv.Itoa(n))
		records = append(records, &kgo.Record{
			Topic: topic, Key: append([]byte("k"), value...), Value: value, Headers: []kgo.RecordHeader{{Key: "by", Value: headerValue}}})
	}
	within, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	return f.producers[kind].ProduceSync(within, records...).FirstErr()
}

func (f *franz) subscribe(topic, group string, members int, protocol string) error {
	f.reset()
	f.members = nil
	options := []kgo.Opt{f.brokers, kgo.ConsumerGroup(group), kgo.ConsumeTopics(topic), kgo.DisableAutoCommit(),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.FetchMaxWait(500 * time.Millisecond)}
	if strings.HasPrefix(topic, "^") {
		options = append(options, kgo.ConsumeRegex())
	}
	if protocol == "consumer" {
		options = append(options, kgo.ServerSideBalancer(), kgo.Balancers(kgo.StickyBalancer()))
	} else {
		options = append(options, kgo.SessionTimeout(6*time.Second), kgo.HeartbeatInterval(500*time.Millisecond))
	}
	for range members {
		member, err := kgo.NewClient(options...)
		if err != nil {
			return err
		}
		f.members = append(f.members, member)
		f.reading.Add(1)
		go f.follow(member)
	}
	return nil
}

func (f *franz) follow(member *kgo.Client) {
	defer f.reading.Done()
	for {
		fetches := member.PollFetches(context.Background())
		if fetches.IsClientClosed() {
			return
		}
		fetches.EachRecord(func(record *kgo.Record) { f.add(record.Key, record.Value, record.Headers[0].Value) })
	}
}

func (f *franz) leave() error {
	var errs []error
	for _, member := range f.members {
		within, cancel := context.WithTimeout(context.Background(), requestTimeout)
		errs = append(errs, member.CommitUncommittedOffsets(within))
		cancel()
		member.Close()
	}
	f.reading.Wait()
	return errors.Join(errs...)
}

func (f *franz) transact(topic, id string, rounds int) error {
	producer, err := kgo.NewClient(f.brokers, kgo.TransactionalID(id))
	if err != nil {
		return err
	}
	defer producer.Close()
	within, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	for n := range rounds {
		if err := producer.BeginTransaction(); err != nil {
			return err
		}
		if err := producer.ProduceSync(within, &kgo.Record{Topic: topic, Value: []byte(strconv.Itoa(n))}).FirstErr(); err != nil {
			return err
		}
		if err := producer.EndTransaction(within, kgo.TransactionEndTry(n%2 == 0)); err != nil {
			return err
		}
	}
	return nil
}

func (f *franz) copy(source, target, group string, count int) error {
	session, err := kgo.NewGroupTransactSession(f.brokers, kgo.TransactionalID(group), kgo.ConsumerGroup(group), kgo.ConsumeTopics(source),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.FetchMaxWait(500*time.Millisecond), kgo.RequireStableFetchOffsets())
	if err != nil {
		return err
	}
	defer session.Close()
	within, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	for range count {
		fetches := session.PollRecords(within, 1)
		if err := fetches.Err(); err != nil {
			return err
		}
		if err := session.Begin(); err != nil {
			return err
		}
		record := &kgo.Record{Topic: target, Value: fetches.Records()[0].Value}
		if err := session.ProduceSync(within, record).FirstErr(); err != nil {
			return err
		}
		if committed, err := session.End(within, kgo.TryCommit); err != nil || !committed {
			return errors.Join(errors.New("not committed"), err)
		}
	}
	return nil
}

func (f *franz) create(topic string) error {
	_, err := f.admin.CreateTopic(context.Background(), 2, 1, map[string]*string{"retention.ms": kadm.StringPtr("1000000")}, topic)
	return err
}

func (f *franz) alter(topic string) error {
	grown, err := f.admin.UpdatePartitions(context.Background(), 4, topic)
	if err == nil {
		err = grown.Error()
	}
	if err != nil {
		return err
	}
	altered, err := f.admin.AlterTopicConfigs(
		context.Background(), []kadm.AlterConfig{{Op: kadm.SetConfig, Name: "retention.ms", Value: kadm.StringPtr("2000000")}}, topic)
	if err != nil {
		return err
	}
	return altered[0].Err
}

func (f *franz) describe(topic string) (int, string, error) {
	topics, err := f.admin.ListTopics(context.Background(), topic)
	if err != nil {
		return 0, "", err
	}
	described, err := f.admin.DescribeTopicConfigs(context.Background(), topic)
	if err != nil {
		return 0, "", err
	}
	for _, config := range described[0].Configs {
		if config.Key == "retention.ms" {
			return len(topics[topic].Partitions), config.MaybeValue(), described[0].Err
		}
	}
	return 0, "", errors.New("no retention.ms")
}

func (f *franz) drop(topic string) error {
	_, err := f.admin.DeleteTopic(context.Background(), topic)
	return err
}
