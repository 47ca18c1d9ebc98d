// Writes or reads one record with the serializers of confluent-kafka-go. See Program in serializers.py.
package main

import (
	"encoding/json"
	"os"

	sr "github.com/confluentinc/confluent-kafka-go/v2/schemaregistry"
	"github.com/confluentinc/confluent-kafka-go/v2/schemaregistry/serde"
	"github.com/confluentinc/confluent-kafka-go/v2/schemaregistry/serde/avrov2"
	"github.com/confluentinc/confluent-kafka-go/v2/schemaregistry/serde/jsonschema"
	"github.com/confluentinc/confluent-kafka-go/v2/schemaregistry/serde/protobuf"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

type Job struct {
	URL, Type, Topic, Schema, Reference, Name string
	Descriptors, Record                       []byte
	Value                                     json.RawMessage
}

type Money struct {
	Currency string `avro:"currency" json:"currency"`
	Cents    int    `avro:"cents" json:"cents"`
}

type Order struct {
	ID     string         `avro:"id" json:"id"`
	Total  Money          `avro:"total" json:"total"`
	Tags   []string       `avro:"tags" json:"tags"`
	Counts map[string]int `avro:"counts" json:"counts"`
	State  string         `avro:"state" json:"state"`
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func (job Job) newMessage(name string) proto.Message {
	var set descriptorpb.FileDescriptorSet
	check(proto.Unmarshal(job.Descriptors, &set))
	descriptor := must(must(protodesc.NewFiles(&set)).FindDescriptorByName(protoreflect.FullName(name)))
	return dynamicpb.NewMessage(descriptor.(protoreflect.MessageDescriptor))
}

func (job Job) write(client sr.Client) ([]byte, error) {
	if job.Type == "PROTOBUF" {
		message := job.newMessage("shop.Order")
		check(protojson.Unmarshal(job.Value, message))
		return must(protobuf.NewSerializer(client, serde.ValueSerde, protobuf.NewSerializerConfig())).Serialize(job.Topic, message)
	}
	must(client.Register(job.Name, sr.SchemaInfo{SchemaType: job.Type, Schema: job.Reference}, false))
	references := []sr.Reference{{Name: job.Name, Subject: job.Name, Version: 1}}
	must(client.Register(job.Topic+"-value", sr.SchemaInfo{SchemaType: job.Type, Schema: job.Schema, References: references}, false))
	var order Order
	check(json.Unmarshal(job.Value, &order))
	if job.Type == "AVRO" {
		config := avrov2.NewSerializerConfig()
		config.AutoRegisterSchemas, config.UseLatestVersion = false, true
		return must(avrov2.NewSerializer(client, serde.ValueSerde, config)).Serialize(job.Topic, &order)
	}
	config := jsonschema.NewSerializerConfig()
	config.AutoRegisterSchemas, config.UseLatestVersion, config.EnableValidation = false, true, true
	return must(jsonschema.NewSerializer(client, serde.ValueSerde, config)).Serialize(job.Topic, &order)
}

func (job Job) read(client sr.Client) any {
	var order Order
	switch job.Type {
	case "PROTOBUF":
		reader := must(protobuf.NewDeserializer(client, serde.ValueSerde, protobuf.NewDeserializerConfig()))
		reader.MessageFactory = func(_, name string) (any, error) { return job.newMessage(name), nil }
		return json.RawMessage(must(protojson.Marshal(must(reader.Deserialize(job.Topic, job.Record)).(proto.Message))))
	case "AVRO":
		reader := must(avrov2.NewDeserializer(client, serde.ValueSerde, avrov2.NewDeserializerConfig()))
		check(reader.DeserializeInto(job.Topic, job.Record, &order))
	default:
		config := jsonschema.NewDeserializerConfig()
		config.EnableValidation = true
		check(must(jsonschema.NewDeserializer(client, serde.ValueSerde, config)).DeserializeInto(job.Topic, job.Record, &order))
	}
	return order
}

func main() {
	var job Job
	check(json.Unmarshal([]byte(os.Args[1]), &job))
	client := must(sr.NewClient(sr.NewConfig(job.URL)))
	if job.Record != nil {
		check(json.NewEncoder(os.Stdout).Encode(job.read(client)))
	} else {
		check(json.NewEncoder(os.Stdout).Encode(must(job.write(client))))
	}
}
