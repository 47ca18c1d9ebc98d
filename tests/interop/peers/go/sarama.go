package main

import (
	"context"
	"errors"
	"io"
	"log"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/IBM/sarama"
)

var saramaCodecs = map[string]sarama.CompressionCodec{
	"none": sarama.CompressionNone, "gzip": sarama.CompressionGZIP, "snappy": sarama.CompressionSnappy, "lz4": sarama.CompressionLZ4,
	"zstd": sarama.CompressionZSTD,
}

type shared struct {
	seen
	brokers   []string
	producers map[string]sarama.SyncProducer
	members   []sarama.ConsumerGroup
	stop      context.CancelFunc
	reading   sync.WaitGroup
}

func newSarama(brokers []string) *shared {
	sarama.Logger = log.New(io.Discard, "", 0)
	return &shared{brokers: brokers, producers: map[string]sarama.SyncProducer{}}
}

func saramaConfig() *sarama.Config {
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion
	config.Producer.Return.Successes = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Consumer.MaxWaitTime = 500 * time.Millisecond
	return config
}

func (s *shared) producer(change func(*sarama.Config)) (sarama.SyncProducer, error) {
	config := saramaConfig()
	change(config)
	return sarama.NewSyncProducer(s.brokers, config)
}

func (s *shared) produce(topic string, first, count int, codec string, idempotent bool) error {
	kind := codec + strconv.FormatBool(idempotent)
	if s.producers[kind] == nil {
		made, err := s.producer(func(config *sarama.Config) {
			config.Producer.Compression = saramaCodecs[codec]
			config.Producer.Idempotent = idempotent
			if idempotent {
				config.Net.MaxOpenRequests = 1
			}
		})
		if err != nil {
			return err
		}
		s.producers[kind] = made
	}
	var messages []*sarama.ProducerMessage
	for n := first; n < first+count; n++ {
		value := strconv.Itoa(n)
		messages = append(messages, &sarama.ProducerMessage{
			Topic: topic, Key: sarama.StringEncoder("k" + value), Value: sarama.StringEncoder(value),
			Headers: []sarama.RecordHeader{{Key: []byte("by"), Value: headerValue}}})
	}
	return s.producers[kind].SendMessages(messages)
}

func (s *shared) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (s *shared) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (s *shared) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		s.add(message.Key, message.Value, message.Headers[0].Value)
		session.MarkMessage(message, "")
	}
	return nil
}

func (s *shared) subscribe(topic, group string, members int, protocol string) error {
	if protocol == "consumer" || strings.HasPrefix(topic, "^") {
		return errMissing
	}
	s.reset()
	s.members = nil
	config := saramaConfig()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Group.Session.Timeout = 6 * time.Second
	config.Consumer.Group.Heartbeat.Interval = 500 * time.Millisecond
	within, stop := context.WithCancel(context.Background())
	s.stop = stop
	for range members {
		member, err := sarama.NewConsumerGroup(s.brokers, group, config)
		if err != nil {
			return err
		}
		s.members = append(s.members, member)
		s.reading.Add(1)
		go func() {
			defer s.reading.Done()
			for within.Err() == nil {
				_ = member.Consume(within, []string{topic}, s) // Consume returns at each rebalance.
			}
		}()
	}
	return nil
}

func (s *shared) leave() error {
	s.stop()
	s.reading.Wait()
	var errs []error
	for _, member := range s.members {
		errs = append(errs, member.Close())
	}
	return errors.Join(errs...)
}

func (s *shared) transactional(id string) (sarama.SyncProducer, error) {
	return s.producer(func(config *sarama.Config) {
		config.Producer.Idempotent = true
		config.Producer.Transaction.ID = id
		config.Net.MaxOpenRequests = 1
	})
}

func (s *shared) transact(topic, id string, rounds int) error {
	producer, err := s.transactional(id)
	if err != nil {
		return err
	}
	defer producer.Close()
	for n := range rounds {
		if err := producer.BeginTxn(); err != nil {
			return err
		}
		message := &sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(strconv.Itoa(n))}
		if _, _, err := producer.SendMessage(message); err != nil {
			return err
		}
		end := producer.CommitTxn
		if n%2 == 1 {
			end = producer.AbortTxn
		}
		if err := end(); err != nil {
			return err
		}
	}
	return nil
}

// copier writes each record with its offset in a transaction, and stops its consumer after the last one.
type copier struct {
	producer      sarama.SyncProducer
	target, group string
	left          int
	stop          context.CancelFunc
	err           error
}

func (c *copier) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (c *copier) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (c *copier) ConsumeClaim(_ sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		c.err = c.copy(message)
		c.left--
		if c.left == 0 || c.err != nil {
			break
		}
	}
	c.stop()
	return nil
}

func (c *copier) copy(message *sarama.ConsumerMessage) error {
	if err := c.producer.BeginTxn(); err != nil {
		return err
	}
	if _, _, err := c.producer.SendMessage(&sarama.ProducerMessage{Topic: c.target, Value: sarama.ByteEncoder(message.Value)}); err != nil {
		return err
	}
	if err := c.producer.AddMessageToTxn(message, c.group, nil); err != nil {
		return err
	}
	return c.producer.CommitTxn()
}

func (s *shared) copy(source, target, group string, count int) error {
	producer, err := s.transactional(group)
	if err != nil {
		return err
	}
	defer producer.Close()
	config := saramaConfig()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Enable = false
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	reader, err := sarama.NewConsumerGroup(s.brokers, group, config)
	if err != nil {
		return err
	}
	within, stop := context.WithTimeout(context.Background(), requestTimeout)
	defer stop()
	copies := &copier{producer: producer, target: target, group: group, left: count, stop: stop}
	err = reader.Consume(within, []string{source}, copies)
	return errors.Join(err, copies.err, reader.Close())
}

func (s *shared) administer(do func(sarama.ClusterAdmin) error) error {
	admin, err := sarama.NewClusterAdmin(s.brokers, saramaConfig())
	if err != nil {
		return err
	}
	defer admin.Close()
	return do(admin)
}

func (s *shared) create(topic string) error {
	retention := "1000000"
	detail := &sarama.TopicDetail{NumPartitions: 2, ReplicationFactor: 1, ConfigEntries: map[string]*string{"retention.ms": &retention}}
	return s.administer(func(admin sarama.ClusterAdmin) error { return admin.CreateTopic(topic, detail, false) })
}

func (s *shared) alter(topic string) error {
	retention := "2000000"
	return s.administer(func(admin sarama.ClusterAdmin) error {
		entries := map[string]sarama.IncrementalAlterConfigsEntry{
			"retention.ms": {Operation: sarama.IncrementalAlterConfigsOperationSet, Value: &retention}}
		return errors.Join(admin.CreatePartitions(topic, 4, nil, false),
			admin.IncrementalAlterConfig(sarama.TopicResource, topic, entries, false))
	})
}

func (s *shared) describe(topic string) (partitions int, retention string, err error) {
	err = s.administer(func(admin sarama.ClusterAdmin) error {
		topics, err := admin.DescribeTopics([]string{topic})
		if err != nil {
			return err
		}
		partitions = len(topics[0].Partitions)
		entries, err := admin.DescribeConfig(
			sarama.ConfigResource{Type: sarama.TopicResource, Name: topic, ConfigNames: []string{"retention.ms"}})
		if err == nil {
			retention = entries[0].Value
		}
		return err
	})
	return partitions, retention, err
}

func (s *shared) drop(topic string) error {
	return s.administer(func(admin sarama.ClusterAdmin) error { return admin.DeleteTopic(topic) })
}
