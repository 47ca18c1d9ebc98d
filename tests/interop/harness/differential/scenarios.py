"""Random sequences of requests. Most values are valid, so that a sequence reaches interesting states; some
are at or beyond an edge.
"""

from .comparison import values_of

INT32_MAX, INT64_MAX = 2**31 - 1, 2**63 - 1
UNKNOWN_ID = b'no such topic id'


class Scenario:
    """A subclass defines methods named step_*, one of which is drawn for each step."""

    steps = 30
    weights = {}

    def __init__(self, comparison):
        self.both, self.draw = comparison, comparison.draw
        self.topic, self.group = self.name('topic'), self.name('group')
        self.topic_id = None

    def name(self, suffix):
        return self.both.prefix + suffix

    def usually(self, valid, *edges):
        return self.draw.choice(edges) if self.draw.random() < 0.1 else valid

    def any_of(self, *values):
        return self.draw.choice(values)

    def some(self, make):
        """A list that usually has one element."""
        return [make() for _ in range(self.usually(1, 0, 2, 2))]

    def create_topic(self, partitions=2):
        created = self.both.administer(
            'CreateTopics',
            7,
            topics=[{'name': self.topic, 'num_partitions': partitions, 'replication_factor': 1}],
        )
        self.topic_id = created['topics'][0]['topic_id']

    def a_topic(self):
        name, topic_id = self.usually((self.topic, self.topic_id), (self.name('missing'), UNKNOWN_ID))
        return {'name': name, 'topic_name': name, 'topic_id': topic_id}

    def a_partition(self):
        return self.usually(self.any_of(0, 1), -1, 2, INT32_MAX)

    def a_group(self):
        return self.usually(self.group, self.name('other'))

    def offsets(self):
        return self.some(
            lambda: {
                **self.a_topic(),
                'partitions': self.some(
                    lambda: {
                        'partition_index': self.a_partition(),
                        'committed_offset': self.usually(self.draw.randrange(100), -1, -2, INT64_MAX),
                        'committed_leader_epoch': self.usually(-1, 0, 7),
                        'committed_metadata': self.usually('note', None, '', 'x' * 4096, 'x' * 4097),
                    }
                ),
            }
        )

    def fetch_offsets(self, **member):
        topics = self.usually(
            [{**self.a_topic(), 'partition_indexes': [0, self.usually(1, 0, -1, 9)]}], None, []
        )
        group = {'group_id': self.a_group(), 'topics': topics}
        self.both.read(
            'OffsetFetch', **group, groups=[{**group, **member}], require_stable=self.any_of(False, True)
        )

    def produce(self, version, partition, transactional_id=None, **batch):
        return self.both.write(
            'Produce',
            version,
            transactional_id=transactional_id,
            acks=-1,
            timeout_ms=30000,
            topic_data=[
                {
                    'name': self.topic,
                    'topic_id': self.topic_id,
                    'partition_data': [{'index': partition, 'records': batch}],
                }
            ],
        )

    def only_this_run(self, field, key):
        """For read(): keeps only the rows of a listing that this run created."""
        return lambda response: {
            **response,
            field: [row for row in response.get(field, []) if row[key].startswith(self.both.prefix)],
        }

    def set_up(self):
        self.create_topic()

    def after_step(self):
        pass

    def run(self):
        self.set_up()
        names = sorted(name for name in dir(self) if name.startswith('step_'))
        for _ in range(self.steps):
            getattr(self, self.draw.choices(names, [self.weights.get(name, 1) for name in names])[0])()
            self.after_step()


class Groups(Scenario):
    """The administration that all kinds of groups have in common."""

    def step_list(self):
        self.both.read(
            'ListGroups',
            keep=self.only_this_run('groups', 'group_id'),
            states_filter=self.any_of([], ['Stable'], ['empty', 'nonsense']),
            types_filter=self.any_of([], ['classic'], ['Consumer', 'share'], ['nonsense']),
        )

    def step_delete_group(self):
        self.both.write('DeleteGroups', groups_names=self.some(self.a_group))

    def step_delete_offsets(self):
        self.both.write('OffsetDelete', group_id=self.usually(self.a_group(), ''), topics=self.offsets())

    def step_describe_as_any_kind(self):
        groups = self.some(self.a_group)
        self.both.read(
            self.any_of('DescribeGroups', 'ConsumerGroupDescribe', 'ShareGroupDescribe'),
            groups=groups,
            group_ids=groups,
            include_authorized_operations=self.any_of(False, True),
        )


class ClassicGroups(Groups):
    weights = {'step_join': 6, 'step_sync': 4, 'step_commit': 3, 'step_heartbeat': 2}

    def set_up(self):
        super().set_up()
        self.instances = {slot: self.any_of(None, None, f'instance-{slot}') for slot in 'ab'}
        self.ids, self.generation, self.joined = dict.fromkeys('ab', ''), 0, []

    def member(self):
        slot = self.any_of('a', 'a', 'b')
        return {
            'slot': slot,
            'group_id': self.usually(self.group, self.group, '', self.name('other')),
            'member_id': self.usually(self.ids[slot], '', 'unknown-member'),
            'group_instance_id': self.usually(self.instances[slot], None, 'instance-a', 'instance-z'),
            'generation_id': self.usually(self.generation, -1, 0, self.generation - 1, self.generation + 1),
        }

    def is_waiting(self, member):
        return any(request['slot'] == member['slot'] for _, _, request, _ in self.both.pending)

    def step_join(self):
        member = self.member()
        # With three members, Kafka takes the next leader from a hash table.
        if self.is_waiting(member) or (len(self.joined) >= 2 and not member['member_id']):
            return

        subscription = (
            b'\0\0\0\0\0\1' + len(self.topic).to_bytes(2, 'big') + self.topic.encode() + b'\xff' * 4
        )
        metadata = self.usually(subscription, subscription + b'more', b'')

        self.both.begin(
            'JoinGroup',
            self.both.version('JoinGroup'),
            **member,
            rebalance_timeout_ms=300_000,
            session_timeout_ms=self.usually(300_000, 0, -1, 5999, 1_800_000, 1_800_001),
            protocol_type=self.usually('consumer', '', 'connect'),
            protocols=[
                {'name': name, 'metadata': metadata}
                for name in self.usually(['range'], [], ['sticky'], ['range', 'sticky'])
            ],
        )

    def step_sync(self):
        member = self.member()
        if not self.is_waiting(member):
            assignments = [
                {'member_id': item, 'assignment': b'for you'}
                for item in self.usually(self.ids.values(), [], ['unknown-member'])
            ]
            self.both.begin(
                'SyncGroup',
                self.both.version('SyncGroup'),
                **member,
                assignments=assignments,
                protocol_type=self.usually('consumer', None, 'connect'),
                protocol_name=self.usually('range', None, 'sticky'),
            )

    def step_heartbeat(self):
        self.both.write('Heartbeat', **self.member())

    def step_leave(self):
        member = self.member()
        if member['member_id'].startswith('member') and member['member_id'] not in self.joined:
            return  # FIDELITY.md: Kafka rebalances when a pending member leaves.
        self.both.write('LeaveGroup', **member, members=self.usually([member], [], [member, member]))

    def step_commit(self):
        member = self.member()
        self.both.write(
            'OffsetCommit',
            **member,
            generation_id_or_member_epoch=member['generation_id'],
            topics=self.offsets(),
        )

    def step_fetch_offsets(self):
        self.fetch_offsets()

    def after_step(self):
        for api, request, response in self.both.finished():
            if api == 'JoinGroup' and request['group_id'] == self.group:
                if response.get('error_code') in (0, 79, 25):  # MEMBER_ID_REQUIRED, UNKNOWN_MEMBER_ID
                    self.ids[request['slot']] = '' if response['error_code'] == 25 else response['member_id']
                if response.get('error_code') == 0:
                    self.generation = response['generation_id']
        self.joined = values_of(self.both.read('DescribeGroups', 5, groups=[self.group]), 'member_id')


class ConsumerGroups(Groups):
    """KIP-848, with the range assignor: the uniform assignor's choice of partitions is not specified."""

    weights = {'step_heartbeat': 14, 'step_commit': 3, 'step_fetch_offsets': 2}

    def set_up(self):
        super().set_up()
        self.instances = {
            member: self.any_of(None, None, f'instance-{member}', 'instance-a') for member in 'abc'
        }
        self.joined = []
        self.epochs, self.owned = dict.fromkeys('abc', 0), {member: [] for member in 'abc'}

    def step_heartbeat(self):
        member = self.any_of(*'aabc')
        epoch = self.usually(
            self.epochs[member], 0, -1, -1, -2, -2, -3, self.epochs[member] - 1, self.epochs[member] + 1
        )
        full = epoch == 0 or self.draw.random() < 0.3
        group = self.usually(self.group, self.group, self.group, '', ' ')

        response = self.both.write(
            'ConsumerGroupHeartbeat',
            1,
            group_id=group,
            member_id=self.usually(member, member, member, ''),
            member_epoch=epoch,
            instance_id=self.usually(self.instances[member], '', *[None, 'instance-a'] * (epoch != 0)),
            is_member=member in self.joined,
            rack_id=self.usually(None, None, 'rack', ''),
            rebalance_timeout_ms=self.usually(300_000, -1, 400_000) if full else -1,
            subscribed_topic_regex=self.usually(None, None, None, '('),
            subscribed_topic_names=self.usually(
                [self.topic], None, [], [self.topic] * 2, [self.name('missing')]
            )
            if full
            else None,
            server_assignor=self.usually(None, 'range', 'range', 'nonsense'),
            topic_partitions=self.usually(
                self.owned[member] if epoch else [],
                None,
                [],
                [{'topic_id': self.topic_id, 'partitions': [0, 1]}],
            ),
        )

        if response['error_code'] in (25, 110) or (
            response['error_code'] == 0 and epoch < 0
        ):  # UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH
            self.epochs[member], self.owned[member] = 0, []
        elif response['error_code'] == 0:
            self.epochs[member] = response['member_epoch']
            self.owned[member] = (
                response['assignment']['topic_partitions'] if response['assignment'] else self.owned[member]
            )

    def member(self):
        member = self.any_of(*'aabc')
        return self.usually(member, '', 'unknown-member'), self.usually(
            self.epochs[member], -1, self.epochs[member] - 1, self.epochs[member] + 1
        )

    def step_commit(self):
        member, epoch = self.member()
        self.both.write(
            'OffsetCommit',
            group_id=self.a_group(),
            member_id=member,
            generation_id_or_member_epoch=epoch,
            topics=self.offsets(),
        )

    def step_fetch_offsets(self):
        member, epoch = self.any_of(self.member(), (None, -1))
        self.fetch_offsets(member_id=member, member_epoch=epoch)

    def after_step(self):
        self.joined = values_of(
            self.both.read('ConsumerGroupDescribe', 1, group_ids=[self.group]), 'member_id'
        )


class ShareMembership(Groups):
    """KIP-932. The topics do not exist: Kafka assigns real partitions in the background, at an epoch that
    depends on timing.
    """

    weights = {'step_heartbeat': 10}

    def set_up(self):
        super().set_up()
        self.epochs = dict.fromkeys('ab', 0)

    def step_heartbeat(self):
        member = self.any_of(*'ab')
        epoch = self.usually(
            self.epochs[member], 0, -1, -1, -2, self.epochs[member] - 1, self.epochs[member] + 1
        )
        names = (
            self.usually([self.name('missing')], None, [], [self.name('absent')])
            if epoch == 0 or self.draw.random() < 0.3
            else None
        )
        response = self.both.write(
            'ShareGroupHeartbeat',
            group_id=self.usually(self.group, self.group, ''),
            member_id=self.usually(member, member, ''),
            member_epoch=epoch,
            rack_id=self.usually(None, 'rack', ''),
            subscribed_topic_names=names,
        )
        if response['error_code'] in (0, 25, 110):
            self.epochs[member] = max(0, response['member_epoch'])

    def step_use_as_another_kind(self):
        self.both.write(
            'OffsetCommit',
            group_id=self.group,
            topics=[{**self.a_topic(), 'partitions': [{'committed_offset': 1}]}],
        )

    def step_alter_offsets(self):
        self.both.write(
            'AlterShareGroupOffsets',
            group_id=self.usually(self.name('idle'), ''),
            topics=self.some(
                lambda: {
                    **self.a_topic(),
                    'partitions': [
                        {'partition_index': self.a_partition(), 'start_offset': self.usually(0, 5)}
                    ],
                }
            ),
        )

    def step_describe_offsets(self):
        topics = self.any_of(None, [{**self.a_topic(), 'partitions': [self.a_partition()]}])
        self.both.read(
            'DescribeShareGroupOffsets',
            groups=[{'group_id': self.any_of(self.group, self.name('idle')), 'topics': topics}],
        )

    def step_delete_share_offsets(self):
        self.both.write(
            'DeleteShareGroupOffsets',
            group_id=self.usually(self.name('idle'), self.group, ''),
            topics=self.some(self.a_topic),
        )

    def after_step(self):
        self.both.read('ShareGroupDescribe', group_ids=[self.group])


class ShareDelivery(Scenario):
    """KIP-932: two members acquire, acknowledge and abandon the records of one partition."""

    weights = {'step_fetch': 6, 'step_acknowledge': 5, 'step_produce': 2}

    def set_up(self):
        self.create_topic(1)
        self.both.write(
            'AlterShareGroupOffsets',
            group_id=self.group,
            topics=[{'topic_name': self.topic, 'partitions': [{'start_offset': 0}]}],
        )
        self.epochs, self.held = dict.fromkeys('ab', 0), {'a': [], 'b': []}
        self.step_produce()
        self.send(
            'ShareFetch', 'a', 0, [], max_wait_ms=20_000, max_records=1, batch_size=1
        )  # It waits until the partition is loaded.

    def step_produce(self):
        self.produce(11, 0, count=self.any_of(1, 2, 5))

    def send(self, api, member, epoch, batches, **fields):
        partitions = [{'partition_index': 0, 'acknowledgement_batches': batches}]
        response = self.both.write(
            api,
            group_id=self.group,
            member_id=member,
            share_session_epoch=epoch,
            min_bytes=1,
            topics=[{'topic_id': self.topic_id, 'partitions': partitions}],
            **fields,
        )

        if response['error_code'] == 0:
            self.epochs[member] = epoch + 1
            acquired = [
                (item['first_offset'], item['last_offset'])
                for ranges in values_of(response, 'acquired_records')
                for item in ranges
            ]
            self.held[member] = [] if epoch < 0 else self.held[member] + acquired

        if epoch < 0:  # Kafka releases the records after it has answered.
            for broker in self.both.brokers:
                broker.await_metadata()

    def acknowledgements(self, member):
        first, last = self.held[member].pop(0) if self.held[member] else (0, 0)
        first, last = self.usually(
            (first, last), (first, first), (last + 1, first), (first, last + 100), (900, 901)
        )
        each = [self.any_of(1, 2, 3) for _ in range(min(last - first + 1, 9))]
        return [
            {
                'first_offset': first,
                'last_offset': last,
                'acknowledge_types': self.usually(
                    self.any_of([1], [2], [2], [3], each), [], [0], [9], [1] * 7
                ),
            }
        ]

    def an_epoch(self, member):
        return self.usually(self.epochs[member], 0, -1, self.epochs[member] + 1)

    def step_fetch(self):
        member = self.any_of(*'ab')
        batches = self.acknowledgements(member) if self.draw.random() < 0.1 else []
        self.send(
            'ShareFetch',
            member,
            self.an_epoch(member),
            batches,
            max_wait_ms=200,
            max_records=self.any_of(1, 3, 500),
            batch_size=self.any_of(2, 500),
            share_acquire_mode=self.any_of(0, 0, 1),
        )

    def step_acknowledge(self):
        member = self.any_of(*'ab')
        self.send('ShareAcknowledge', member, self.an_epoch(member), self.acknowledgements(member))

    def step_close_session(self):
        self.send('ShareAcknowledge', self.any_of(*'ab'), -1, [])


class Transactions(Scenario):
    """One transactional id, used as in KIP-890 (transaction version 2) or as by older clients."""

    weights = {
        'step_produce': 4,
        'step_end': 3,
        'step_add_partitions': 2,
        'step_commit_offsets': 2,
        'step_add_offsets': 2,
    }

    def set_up(self):
        super().set_up()
        self.id, self.modern = self.name('transaction'), self.any_of(False, True)
        self.producer_id, self.epoch, self.sequences, self.open = -1, -1, {}, False
        self.adopt(
            self.both.write('InitProducerId', transactional_id=self.id, transaction_timeout_ms=600_000)
        )

    def adopt(self, response):
        if response.get('error_code') == 0 and 'producer_id' in response:
            self.producer_id, self.epoch = response['producer_id'], response['producer_epoch']

    def version(self, api, first_modern):
        return (
            self.both.version(api, lowest=first_modern)
            if self.modern
            else self.both.version(api, highest=first_modern - 1)
        )

    def producer(self):
        return {
            'transactional_id': self.usually(self.id, self.id, self.name('unknown'), ''),
            'producer_id': self.usually(self.producer_id, self.producer_id, -1, 987_654_321),
            'producer_epoch': self.usually(
                self.epoch, self.epoch - 1, self.epoch - 1, self.epoch + 1, -1, 32767
            ),
        }

    def step_init(self):
        producer = self.any_of({'transactional_id': self.id}, self.producer())
        # FIDELITY.md: Kafka aborts an open transaction even for a caller with a stale epoch. The responses do
        # not show it.
        stale = self.open and producer.get('producer_epoch', self.epoch) != self.epoch
        if producer['transactional_id'] in (self.id, '') and not stale:
            self.adopt(
                self.both.write(
                    'InitProducerId',
                    **producer,
                    transaction_timeout_ms=self.usually(600_000, 0, -1, 900_000, 900_001),
                )
            )

    def step_add_partitions(self):
        fields = {
            **self.producer(),
            'topics': self.some(
                lambda: {**self.a_topic(), 'partitions': self.usually([0, 1], [], [0], [0, 0], [0, 2], [-1])}
            ),
        }
        if not self.modern:
            self.both.write(
                'AddPartitionsToTxn',
                self.both.version('AddPartitionsToTxn', highest=3),
                **{f'v3_and_below_{name}': value for name, value in fields.items()},
            )

    def step_add_offsets(self):
        if not self.modern:
            self.both.write('AddOffsetsToTxn', **self.producer(), group_id=self.group)

    def step_produce(self):
        producer, partition = self.producer(), self.any_of(0, 1)
        key = partition, producer['producer_id'], producer['producer_epoch']
        expected = self.sequences.get(key, 0)
        sequence = self.usually(expected, expected + 1, max(0, expected - 1)) if expected else 0

        # FIDELITY.md: in Kafka, a rejected batch with a future epoch makes the next valid batch fail.
        if min(key) >= 0 and key[2] <= self.epoch:
            response = self.produce(
                self.version('Produce', 12),
                partition,
                producer['transactional_id'],
                count=1,
                producer_id=key[1],
                epoch=key[2],
                sequence=sequence,
                transactional=True,
            )
            if values_of(response, 'error_code') == [0]:
                self.sequences[key] = max(expected, sequence + 1)

    def step_commit_offsets(self):
        self.both.write(
            'TxnOffsetCommit',
            self.version('TxnOffsetCommit', 5),
            **self.producer(),
            group_id=self.group,
            topics=self.offsets(),
            generation_id=self.usually(-1, 0, 5),
            member_id=self.usually('', 'unknown-member'),
        )

    def step_end(self):
        self.adopt(
            self.both.write(
                'EndTxn', self.version('EndTxn', 5), **self.producer(), committed=self.any_of(False, True)
            )
        )

    def step_fetch_offsets(self):
        self.fetch_offsets()

    def step_delete_offsets(self):
        self.both.write('OffsetDelete', group_id=self.group, topics=self.offsets())

    def step_list(self):
        self.both.read(
            'ListTransactions',
            keep=self.only_this_run('transaction_states', 'transactional_id'),
            state_filters=self.any_of([], ['Ongoing'], ['Empty', 'nonsense']),
            producer_id_filters=self.any_of([], [self.producer_id], [-1]),
            transactional_id_pattern=self.any_of(None, '', '.*transaction', 'run', '('),
        )

    def step_describe_partitions(self):
        self.both.read(
            'DescribeProducers', topics=[{**self.a_topic(), 'partition_indexes': [self.a_partition()]}]
        )
        self.both.read(
            'ListOffsets',
            isolation_level=self.any_of(0, 1),
            topics=[{'name': self.topic, 'partitions': [{'timestamp': -1}]}],
        )

    def after_step(self):
        request = {'transactional_ids': [self.id]}
        for broker in self.both.brokers:
            broker.poll('DescribeTransactions', 0, request, lambda response: 'Prepare' not in str(response))
        self.open = values_of(self.both.read('DescribeTransactions', **request), 'transaction_state') == [
            'Ongoing'
        ]


class Topics(Scenario):
    weights = {'step_create': 3, 'step_alter_configs': 3}
    CONFIGS = {
        'retention.ms': [
            '86400000',
            '-1',
            '-2',
            '',
            ' 99999999 ',
            '1e3',
            str(INT64_MAX),
            str(INT64_MAX + 1),
            None,
        ],
        'cleanup.policy': ['compact', 'delete', 'compact,delete', 'delete,delete', 'Compact', ''],
        'min.insync.replicas': ['1', '0'],
        'segment.bytes': ['1048576', '1048575'],
        'compression.type': ['zstd', 'producer', 'none'],
        'min.cleanable.dirty.ratio': ['0', '0.25', '1.1'],
        'preallocate': ['FALSE', 'yes'],
        'no.such.key': ['1'],
    }

    def a_name(self):
        return self.usually(
            self.any_of(self.topic, self.name('a.b')),
            self.name('a_b'),
            '',
            '.',
            '..',
            'a b',
            'é',
            self.name('x' * 250),
        )

    def configs(self):
        def config():
            name = self.any_of(*self.CONFIGS)
            return {
                'name': name,
                'value': self.any_of(*self.CONFIGS[name]),
                'config_operation': self.usually(0, 1, 1, 2, 3),
            }

        return self.some(config)

    def step_create(self):
        def topic():
            manual = self.usually(
                None, [(0, [1])], [(1, [1])], [(0, [1, 1])], [(0, [7])], [(0, [])], [(0, [1]), (0, [1])]
            )
            return {
                'name': self.a_name(),
                'num_partitions': self.usually(-1 if manual else 2, -1, 0, -2, 1),
                'replication_factor': self.usually(-1 if manual else 1, -1, 0, 2, -2),
                'configs': self.any_of([], self.configs()),
                'assignments': [{'partition_index': index, 'broker_ids': ids} for index, ids in manual or []],
            }

        self.both.administer(
            'CreateTopics', 7, topics=self.some(topic), validate_only=self.usually(False, True)
        )

    def step_delete(self):
        topics = self.some(
            lambda: self.usually(
                {'name': self.a_name()},
                {'topic_id': self.topic_id},
                {'topic_id': UNKNOWN_ID},
                {},
                {'name': self.topic, 'topic_id': self.topic_id},
            )
        )
        self.both.administer(
            'DeleteTopics',
            topics=topics,
            topic_names=[topic.get('name', '') for topic in topics],
            timeout_ms=30000,
        )

    def step_add_partitions(self):
        self.both.administer(
            'CreatePartitions',
            timeout_ms=30000,
            validate_only=self.usually(False, True),
            topics=self.some(
                lambda: {
                    'name': self.a_name(),
                    'count': self.any_of(-1, 0, 2, 3, 3, 4),
                    'assignments': self.any_of(
                        None, None, [], [{'broker_ids': self.any_of([1], [7], [], [1, 1])}]
                    ),
                }
            ),
        )

    def step_alter_configs(self):
        api = self.any_of('IncrementalAlterConfigs', 'AlterConfigs')
        resources = self.some(
            lambda: {
                'resource_type': self.usually(2, 0, 99),
                'resource_name': self.a_name(),
                'configs': self.configs(),
            }
        )
        # Kafka never answers an AlterConfigs request that names a resource twice.
        self.both.administer(
            api,
            validate_only=self.usually(False, True),
            resources=resources[: 1 if api == 'AlterConfigs' else None],
        )

    def step_describe_configs(self):
        self.both.read(
            'DescribeConfigs',
            resources=[
                {
                    'resource_type': self.usually(2, 0),
                    'resource_name': self.a_name(),
                    'configuration_keys': [key for key in self.CONFIGS if key != 'min.insync.replicas'],
                }
            ],
        )

    def step_describe(self):
        topics = self.some(lambda: {'name': self.a_name()}) or [{'name': self.topic}]
        self.both.read(
            'Metadata',
            self.both.version('Metadata', lowest=4),
            topics=topics,
            allow_auto_topic_creation=False,
            include_topic_authorized_operations=self.any_of(False, True),
        )
        self.both.read(
            'DescribeTopicPartitions',
            topics=topics,
            response_partition_limit=self.any_of(2000, 1, 2, 0),
            cursor=self.any_of(
                None, None, {'topic_name': self.topic, 'partition_index': self.any_of(0, 1, 9, -1)}
            ),
        )

    def step_produce(self):
        self.produce(self.both.version('Produce', 3, 12), self.a_partition(), count=3)

    def step_delete_records(self):
        self.both.write(
            'DeleteRecords',
            timeout_ms=30000,
            topics=[
                {
                    'name': self.a_name(),
                    'partitions': [
                        {
                            'partition_index': self.a_partition(),
                            'offset': self.any_of(-2, -1, 0, 1, 3, INT64_MAX),
                        }
                    ],
                }
            ],
        )

    def step_list_offsets(self):
        self.both.read(
            'ListOffsets',
            timeout_ms=30000,
            topics=[
                {
                    'name': self.a_name(),
                    'partitions': self.some(
                        lambda: {
                            'partition_index': self.a_partition(),
                            'current_leader_epoch': self.usually(-1, 0, 1),
                            'timestamp': self.any_of(-1, -2, -4, -5, -9, INT64_MAX),
                        }
                    ),
                }
            ],
        )

    def step_elect_leaders(self):
        self.both.write(
            'ElectLeaders',
            election_type=self.any_of(0, 1),
            topic_partitions=[{'topic': self.a_name(), 'partitions': [self.a_partition()]}],
        )

    def step_reassign(self):
        self.both.administer(
            'AlterPartitionReassignments',
            topics=[
                {
                    'name': self.a_name(),
                    'partitions': [
                        {
                            'partition_index': self.a_partition(),
                            'replicas': self.any_of([1], None, [], [7], [1, 1], [-1]),
                        }
                    ],
                }
            ],
        )


class Security(Scenario):
    """ACLs, quotas and SCRAM credentials, all on names that no other scenario uses."""

    def set_up(self):
        pass

    def acl(self):
        return {
            'resource_type': self.usually(self.any_of(2, 3, 5), 0, 1, 4),
            'resource_name': self.name(self.any_of('acl', 'acl-2')),
            'resource_pattern_type': self.usually(self.any_of(3, 4), 0, 1, 2),
            'principal': self.usually('User:alice', 'User:*', 'alice', ''),
            'host': self.usually('*', '10.0.0.1', ''),
            'operation': self.usually(self.any_of(2, 3, 4), 0, 1),
            'permission_type': self.usually(3, 0, 1, 2),
        }

    def acl_filter(self):
        return {
            'resource_type_filter': self.any_of(1, 1, 2, 3),
            'resource_name_filter': self.name(self.any_of('acl', 'acl-2')),
            'pattern_type_filter': self.any_of(1, 2, 3, 4),
            'principal_filter': self.any_of(None, 'User:alice', 'User:*'),
            'host_filter': self.any_of(None, '*'),
            'operation': self.usually(1, 2, 3),
            'permission_type': self.usually(1, 2, 3),
        }

    def step_create_acls(self):
        self.both.administer('CreateAcls', creations=self.some(self.acl))

    def step_describe_acls(self):
        self.both.read('DescribeAcls', **self.acl_filter())

    def step_delete_acls(self):
        self.both.administer('DeleteAcls', filters=self.some(self.acl_filter))

    def step_alter_quotas(self):
        user, client = (
            {'entity_type': kind, 'entity_name': self.name(kind)} for kind in ('user', 'client-id')
        )
        address = {'entity_type': 'ip', 'entity_name': 'not an address'}
        self.both.administer(
            'AlterClientQuotas',
            validate_only=self.usually(False, True),
            entries=self.some(
                lambda: {
                    'entity': self.usually(
                        self.any_of([user], [client], [user, client]),
                        [],
                        [user, user],
                        [user, address],
                        [{**user, 'entity_type': 'x'}],
                        [{**user, 'entity_name': ''}],
                    ),
                    'ops': self.some(
                        lambda: {
                            'key': self.usually(
                                self.any_of('producer_byte_rate', 'request_percentage'),
                                'connection_creation_rate',
                                '',
                            ),
                            'value': self.usually(1024.0, 0.0, -1.0, 1.5, 1e30),
                            'remove': self.usually(False, True),
                        }
                    ),
                }
            ),
        )

    def step_describe_quotas(self):
        own = lambda kind: {'entity_type': kind, 'match_type': 0, 'match': self.name(kind)}
        other = {
            'entity_type': self.usually('client-id', 'user', 'ip', 'x', ''),
            'match_type': self.usually(self.any_of(1, 2), 0, 9),
            'match': self.usually(None, 'x'),
        }
        self.both.read(
            'DescribeClientQuotas',
            components=self.any_of([own('user')], [own('client-id')], [own('user'), other]),
            strict=self.any_of(False, True),
        )

    def credential(self):
        return {
            'name': self.usually(self.name(self.any_of('alice', 'bob')), ''),
            'mechanism': self.usually(self.any_of(1, 2), 0, 3),
            'iterations': self.usually(4096, 4095, 16384, 16385, -1),
            'salt': b'salt',
            'salted_password': b'p' * 32,
        }

    def step_alter_credentials(self):
        self.both.administer(
            'AlterUserScramCredentials',
            upsertions=self.some(self.credential),
            deletions=self.any_of([], [], self.some(self.credential)),
        )

    def step_describe_credentials(self):
        self.both.read(
            'DescribeUserScramCredentials', users=[self.credential() for _ in range(self.any_of(1, 2))]
        )


def pipelined_requests(topic, group, offset):
    """Returns (api, version, request) by API, for partition 0. The Fetch waits for `offset`, and the
    OffsetCommit commits it.
    """

    def topics(**partition):
        return [
            {
                'name': topic,
                'topic': topic,
                'partitions': [partition],
                'partition_data': [partition],
                'partition_indexes': [0],
            }
        ]

    requests = [
        (
            'Fetch',
            4,
            {
                'replica_id': -1,
                'max_wait_ms': 20000,
                'min_bytes': 1,
                'topics': topics(fetch_offset=offset, partition_max_bytes=4096),
            },
        ),
        (
            'Produce',
            7,
            {
                'transactional_id': None,
                'acks': -1,
                'timeout_ms': 20000,
                'topic_data': topics(records={'count': 1}),
            },
        ),
        ('ListOffsets', 2, {'replica_id': -1, 'topics': topics(timestamp=-1)}),
        ('OffsetCommit', 7, {'group_id': group, 'topics': topics(committed_offset=offset)}),
        ('OffsetFetch', 5, {'group_id': group, 'topics': topics()}),
    ]
    return {request[0]: request for request in requests}


class Pipelining(Scenario):
    """Each request must see the effects of the requests before it on its connection."""

    steps = 10

    def set_up(self):
        super().set_up()
        self.end_offset = 0
        self.both.read(
            'OffsetFetch', 5, group_id=self.group, topics=[]
        )  # It waits until the coordinator has loaded.

    def send(self, first, meanwhile):
        requests = pipelined_requests(self.topic, self.group, self.end_offset)
        apis = self.draw.choices([api for api in requests if api != 'Fetch'], k=6)
        self.both.pipeline([requests[api] for api in first + apis], meanwhile)
        self.end_offset += apis.count('Produce')

    def step_writes_and_reads(self):
        self.send([], lambda: None)

    def step_behind_a_waiting_fetch(self):
        self.send(['Fetch'], lambda: self.produce(7, 0, count=1))
        self.end_offset += 1


ALL = [
    ClassicGroups,
    ConsumerGroups,
    ShareMembership,
    ShareDelivery,
    Transactions,
    Topics,
    Security,
    Pipelining,
]
