'use strict'
const {
  Admin, ConfigResourceTypes, Consumer, FetchIsolationLevels, IncrementalAlterConfigOperationTypes, ProduceAcks, Producer,
  stringDeserializers, stringSerializers
} = require('@platformatic/kafka')
const { adminVerbs, answer, records, Missing, Seen } = require('./common.js')

const common = { clientId: 'platformatic', bootstrapBrokers: process.argv[2].split(',') }
// By default the client initializes with producer ID 0, which brokers reject for the second producer of a transactional ID.
const anew = { producerId: -1n, producerEpoch: -1 }
const admin = new Admin(common)
const producers = {}
let seen, members, positions

function adminSteps (name) {
  const extra = `${name}-extra`
  const acl = { resourceType: 2, resourceName: `${name}-acl`, resourcePatternType: 3, principal: 'User:alice', host: '*', operation: 3, permissionType: 3 }
  const topic = { resourceType: ConfigResourceTypes.TOPIC, resourceName: name }
  const quota = { entities: [{ entityType: 'user', entityName: name }], ops: [{ key: 'producer_byte_rate', value: 4242, remove: false }] }
  return [
    ['findCoordinator', 'nodeId', { keyType: 0, keys: [name] }],
    ['createTopics', extra, { topics: [extra], partitions: 1, replicas: 1 }],
    ['createPartitions', 'undefined', { topics: [{ name: extra, count: 2 }] }],
    ['listTopics', extra],
    ['deleteTopics', 'undefined', { topics: [extra] }],
    ['alterConfigs', 'undefined', { resources: [{ ...topic, configs: [{ name: 'segment.ms', value: '8888888' }] }] }],
    ['incrementalAlterConfigs', 'undefined', { resources: [{ ...topic, configs: [{ name: 'retention.ms', configOperation: 0, value: '7777777' }] }] }],
    ['describeConfigs', '(?=.*7777777).*8888888', { resources: [topic] }],
    ['createAcls', 'undefined', { creations: [acl] }],
    ['describeAcls', 'alice', { filter: acl }],
    ['deleteAcls', 'alice', { filters: [acl] }],
    ['alterClientQuotas', 'errorCode:.0', { entries: [quota] }],
    ['describeClientQuotas', '4242', { components: [{ entityType: 'user', matchType: 0, match: name }] }],
    ['listOffsets', 'offset:.11n', { topics: [{ name, partitions: [{ partitionIndex: 0, timestamp: -1n }] }] }],
    ['deleteRecords', 'lowWatermark:.2n', { topics: [{ name, partitions: [{ partition: 0, offset: 2n }] }] }],
    ['describeLogDirs', name, { topics: [{ name, partitions: [0] }] }],
    ['listGroups', name],
    ['describeGroups', 'EMPTY|Empty', { groups: [name] }],
    ['alterConsumerGroupOffsets', 'undefined', { groupId: name, topics: [{ name, partitionOffsets: [{ partition: 0, offset: 7n }] }] }],
    ['listConsumerGroupOffsets', 'committedOffset:.7n', { groups: [name] }],
    ['removeMembersFromConsumerGroup', 'error:.*UNKNOWN_MEMBER_ID', { groupId: name, members: [{ memberId: 'absent' }] }],
    ['deleteConsumerGroupOffsets', name, { groupId: name, topics: [{ name, partitionIndexes: [0] }] }],
    ['deleteGroups', 'errorCode:.0', { groups: [name] }]
  ]
}

answer({
  ...adminVerbs(admin, Object.getOwnPropertyNames(Admin.prototype), adminSteps),

  async produce (topic, first, count, compression, kind) {
    const idempotent = kind === 'idempotent'
    producers[kind] ??= new Producer({ ...common, serializers: stringSerializers, idempotent })
    const messages = records(first, count).map(record => ({ topic, ...record }))
    await producers[kind].send({ messages, compression, idempotent, acks: ProduceAcks.ALL })
  },

  async subscribe (topic, groupId, count, groupProtocol) {
    if (topic.startsWith('^')) throw new Missing()
    seen = new Seen()
    const into = seen
    members = []
    positions = new Map()
    for (let index = 0; index < count; ++index) {
      const classic = groupProtocol === 'classic' ? { sessionTimeout: 6000, heartbeatInterval: 500 } : {}
      const member = new Consumer({ ...common, groupId, groupProtocol, maxWaitTime: 500, deserializers: stringDeserializers, ...classic })
      members.push(member)
      const stream = await member.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest', autocommit: true })
      stream.on('autocommit', error => error && console.error(`autocommit failed: ${error.message}`))
      stream.on('data', ({ partition, offset, key, value, headers }) => {
        if (offset >= (positions.get(partition)?.offset ?? 0n)) positions.set(partition, { topic, partition, offset: offset + 1n, leaderEpoch: -1 })
        into.add(key, value, headers.get('by'))
      })
    }
  },

  read: count => seen.until(count),

  async leave () {
    // The client drops an automatic commit that fails during a rebalance, so commit the final positions explicitly.
    if (positions.size > 0) await members[0].commit({ offsets: [...positions.values()] })
    for (const member of members) await member.close(true)
  },

  async transact (topic, transactionalId, rounds) {
    const writer = new Producer({ ...common, serializers: stringSerializers, transactionalId, idempotent: true })
    for (let number = 0; number < rounds; ++number) {
      const transaction = await writer.beginTransaction(anew)
      await transaction.send({ messages: [{ topic, value: String(number) }] })
      await (number % 2 ? transaction.abort() : transaction.commit())
    }
  },

  async copy (source, target, groupId, count) {
    const writer = new Producer({ ...common, transactionalId: groupId, idempotent: true })
    const reader = new Consumer({ ...common, groupId, maxWaitTime: 500, isolationLevel: FetchIsolationLevels.READ_COMMITTED })
    const stream = await reader.consume({ topics: [source], mode: 'committed', fallbackMode: 'earliest', autocommit: false })
    for await (const message of stream) {
      const transaction = await writer.beginTransaction(anew)
      await transaction.addConsumer(reader)
      await transaction.send({ messages: [{ topic: target, value: message.value }] })
      await transaction.addOffset(message)
      await transaction.commit()
      if (--count === 0) break
    }
    await reader.close(true)
  },

  async create (topic) {
    await admin.createTopics({
      topics: [topic], partitions: 2, replicas: 1, configs: [{ name: 'retention.ms', value: '1000000' }]
    })
  },

  async alter (topic) {
    await admin.createPartitions({ topics: [{ name: topic, count: 4 }] })
    await admin.incrementalAlterConfigs({
      resources: [{
        resourceType: ConfigResourceTypes.TOPIC,
        resourceName: topic,
        configs: [{ name: 'retention.ms', configOperation: IncrementalAlterConfigOperationTypes.SET, value: '2000000' }]
      }]
    })
  },

  async describe (topic) {
    const metadata = await admin.metadata({ topics: [topic], forceUpdate: true })
    const [{ configs }] = await admin.describeConfigs({
      resources: [{ resourceType: ConfigResourceTypes.TOPIC, resourceName: topic, configurationKeys: ['retention.ms'] }]
    })
    return [metadata.topics.get(topic).partitionsCount, configs[0].value]
  },

  drop: topic => admin.deleteTopics({ topics: [topic] }).then(() => [])
})
