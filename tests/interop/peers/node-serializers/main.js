// Writes or reads one record with @confluentinc/schemaregistry. See Program in serializers.py.
const sr = require('@confluentinc/schemaregistry')
const protobuf = require('@bufbuild/protobuf')
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt')

const job = JSON.parse(process.argv[2])
const client = new sr.SchemaRegistryClient({ baseURLs: [job.url] })
const { VALUE } = sr.SerdeType
const Order = job.descriptors && protobuf
  .createFileRegistry(protobuf.fromBinary(FileDescriptorSetSchema, Buffer.from(job.descriptors, 'base64'))).getMessage('shop.Order')

async function write () {
  if (Order) {
    const config = { autoRegisterSchemas: true, registry: protobuf.createMutableRegistry(Order) }
    return new sr.ProtobufSerializer(client, VALUE, config).serialize(job.topic, protobuf.fromJson(Order, job.value))
  }
  await client.register(job.name, { schemaType: job.type, schema: job.reference })
  const references = [{ name: job.name, subject: job.name, version: 1 }]
  await client.register(`${job.topic}-value`, { schemaType: job.type, schema: job.schema, references })
  const Serializer = job.type === 'AVRO' ? sr.AvroSerializer : sr.JsonSerializer
  return new Serializer(client, VALUE, { useLatestVersion: true, validate: true }).serialize(job.topic, job.value)
}

async function read () {
  const Deserializer = { AVRO: sr.AvroDeserializer, JSON: sr.JsonDeserializer, PROTOBUF: sr.ProtobufDeserializer }[job.type]
  const value = await new Deserializer(client, VALUE, { validate: true }).deserialize(job.topic, Buffer.from(job.record, 'base64'))
  return Order ? protobuf.toJson(Order, value) : value
}

const result = job.record ? read() : write().then(record => record.toString('base64'))
result.then(value => console.log(JSON.stringify(value)))
