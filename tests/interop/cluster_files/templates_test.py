"""Record templates in cluster files and contexts, and everything that sends them."""

import json
import unittest
import zlib
from concurrent.futures import ThreadPoolExecutor

from harness.document_case import DocumentTest
from harness.server import Server
from harness.waiting import until

SHOP = """\
name: shop # The team's cluster.
preset: single
templates:
  - name: order
    topic: orders
    key: '{{uuid as id}}'
    value: '{"id": "{{id}}", "n": {{sequence}}, "at": {{now}}}'
    headers: {source: test}
  - name: reading
    value: {subject: readings-value, text: '{"n": {{sequence}}}'}
schemas:
  - subject: readings-value
    file: reading.avsc
topics:
  - {name: orders, partitions: 2, seed: {template: order, count: 5}}
  - {name: readings, seed: {template: reading, count: 3}}
  - {name: load}
"""


class Templates(DocumentTest):
    cluster = '-d', 'shop.yaml'

    def setUp(self):
        super().setUp()
        self.write(
            'reading.avsc', {'type': 'record', 'name': 'Reading', 'fields': [{'name': 'n', 'type': 'int'}]}
        )
        self.file = self.folder / self.write('shop.yaml', SHOP)

    def numbers(self, topic):
        return sorted(json.loads(value)['n'] for value in self.values(topic, *self.cluster))

    def test_a_stopped_cluster_saves_only_what_keeps_its_file_valid(self):
        self.ctl('template', 'save', 'ping', '--value', 'x', *self.cluster)
        self.assertIn('name: ping', self.file.read_text())
        self.assertIn(
            'already exists',
            self.ctl('template', 'save', 'ping', '--value', 'y', *self.cluster, code=1).stderr,
        )
        self.assertIn(
            'Did you mean uuid',
            self.ctl('template', 'save', 'b', '--value', '{{uid}}', *self.cluster, code=1).stderr,
        )
        self.assertIn(
            'seed.template', self.ctl('template', 'delete', 'order', *self.cluster, '--yes', code=1).stderr
        )

        self.ctl('template', 'delete', 'ping', *self.cluster, '--yes')
        self.assertEqual(self.file.read_text(), SHOP)
        self.assertIn('bad.yaml:7: templates[0].value', self.error(SHOP.replace('{{now}}', '{{nw}}')))

    def test_seeds_produce_and_load_generators_share_templates(self):
        with Server(str(self.file)):
            self.assertIn('No changes', self.ctl('apply', '-f', 'shop.yaml', *self.cluster).stdout)
            self.write('more.yaml', SHOP.replace('count: 5', 'count: 6'))
            self.ctl('apply', '-f', 'more.yaml', *self.cluster)
            self.ctl('template', 'save', 'copy', '--template', 'order', *self.cluster)

        with Server(str(self.file)):
            self.ctl('produce', '--template', 'copy', '--count', '2', '--rate', '100', *self.cluster)
            self.assertEqual(self.numbers('orders'), [1, 1, 2, 2, 3, 4, 5, 6])
            for line in self.ctl(
                'consume', 'orders', '--format', r'%k %s\n', *self.cluster
            ).stdout.splitlines():
                key, value = line.split(' ', 1)
                self.assertEqual(json.loads(value)['id'], key)

            readings = self.ctl('consume', 'readings', '-o', 'json', *self.cluster).stdout.splitlines()
            self.assertEqual(sorted(json.loads(line)['value']['n'] for line in readings), [1, 2, 3])

            self.ctl(
                'workload',
                'produce',
                'load',
                '--template',
                'copy',
                '--count',
                '2',
                '--size',
                '200',
                *self.cluster,
            )
            until(lambda: len(self.numbers('load')) > 50, 'the generators have written')
            numbers = self.numbers('load')
            self.assertEqual(len(numbers), len(set(numbers)))
            self.assertEqual({len(value) for value in self.values('load', *self.cluster)}, {200})

            dump = json.loads(self.ctl('dump', '-o', 'json', *self.cluster).stdout)
            self.assertEqual([one['name'] for one in dump['templates']], ['order', 'reading', 'copy'])

    def test_an_unreachable_context_keeps_its_templates_in_a_private_file(self):
        self.ctl('context', 'create', 'far', '--bootstrap-server', '127.0.0.1:1')
        self.addCleanup(self.ctl, 'context', 'delete', 'far', '--yes')
        self.ctl('template', 'save', 'ping', '--value', 'x', '--context', 'far')

        path = self.ctl('template', 'list', '--context', 'far').stdout.splitlines()[1].split()[-1]
        self.assertEqual((self.folder / path).stat().st_mode & 0o777, 0o600)

    def test_concurrent_saves_keep_each_other_and_the_mode_of_a_linked_file(self):
        target = self.file.rename(self.folder / 'target.yaml')
        target.chmod(0o640)
        self.file.symlink_to(target)

        with ThreadPoolExecutor(6) as pool:
            list(
                pool.map(
                    lambda n: self.ctl('template', 'save', f'ping{n}', '--value', 'x', *self.cluster),
                    range(6),
                )
            )
        self.assertEqual(target.read_text().count('name: ping'), 6)
        self.assertEqual(target.stat().st_mode & 0o777, 0o640)

    def test_a_save_never_changes_another_file(self):
        other = self.folder / self.write('shop.riparium', SHOP)
        self.ctl('template', 'save', 'ping', '--value', 'x', *self.cluster, code=None)
        self.assertEqual(other.read_text(), SHOP)

        (self.folder / 'data').mkdir()
        self.write('data/nodes.json', {})
        (self.folder / 'data/templates.yaml').symlink_to(other)
        self.assertIn(
            'symbolic link', self.ctl('template', 'save', 'ping', '--value', 'x', '-d', 'data', code=1).stderr
        )
        self.assertEqual(other.read_text(), SHOP)

    def test_a_seed_or_a_template_that_cannot_be_sent_is_invalid(self):
        def error(template, count=1, topics=1):
            seed = {'template': 'a', 'count': count}
            return self.error(
                {
                    'templates': [{'name': 'a', **template}],
                    'topics': [{'name': f't{n}', 'partitions': 1, 'seed': seed} for n in range(topics)],
                }
            )

        self.assertIn("template's partition", error({'value': 'x', 'partition': 1}))
        self.assertIn('seed is too large', error({'value': '{{choice ""}}' * 1000}, count=1_000_000))
        self.assertIn('all seeds together', error({'value': 'x' * 100_000}, topics=200))
        self.assertIn(
            'too much text', error({'value': '{{choice ' + 'x' * 4000 + ' as a}}' + '{{a}}' * 4000})
        )

    def test_a_seed_is_refused_if_the_default_partitions_lack_its_own(self):
        self.write(
            'more.yaml',
            {
                'templates': [{'name': 'far', 'value': 'x', 'partition': 99}],
                'topics': [{'name': 'load', 'seed': {'template': 'far', 'count': 1}}],
            },
        )
        with Server(str(self.file)):
            refused = self.ctl('apply', '-f', 'more.yaml', *self.cluster, code=1)
            self.assertIn("template's partition", refused.stdout + refused.stderr)

    def test_a_seed_that_waits_for_its_schema_is_not_reported_if_the_topic_has_records(self):
        self.write(
            'more.yaml',
            {
                'templates': [{'name': 'new', 'value': {'subject': 'new-value', 'text': '{"n": 1}'}}],
                'schemas': [{'subject': 'new-value', 'file': 'reading.avsc'}],
                'topics': [{'name': 'orders', 'seed': {'template': 'new', 'count': 2}}],
            },
        )
        with Server(str(self.file)):
            changes = json.loads(self.ctl('apply', '-f', 'more.yaml', '-o', 'json', *self.cluster).stdout)[
                'changes'
            ]
            self.assertEqual(len(self.numbers('orders')), 5)
        self.assertEqual([it for it in changes if it['name'] == 'orders' and it['action'] == 'update'], [])

    def test_another_key_does_not_go_to_the_partition_of_the_templates_key(self):
        with Server(str(self.file)):
            self.ctl('topic', 'create', 'keyed:2', *self.cluster)
            self.ctl(
                'template',
                'save',
                'found',
                '--topic',
                'keyed',
                '--key',
                'old',
                '--value',
                'x',
                '--partition',
                '1',
                *self.cluster,
            )
            self.ctl('produce', '--template', 'found', *self.cluster)
            self.ctl(
                'produce', '--template', 'found', '--key', '{{sequence}}', '--count', '20', *self.cluster
            )
            places = self.ctl('consume', 'keyed', '--format', r'%k %p\n', *self.cluster).stdout.splitlines()
        self.assertIn('old 1', places)
        self.assertEqual({place.split()[1] for place in places}, {'0', '1'})

    def test_a_clone_has_the_templates_of_a_cluster_file_but_not_of_a_context(self):
        self.write('shop.yaml', 'name: shop\npreset: single\ntemplates: [{name: ping, value: shared}]\n')
        with Server(str(self.file)) as server:
            self.ctl('context', 'create', 'real', '--bootstrap-server', server.bootstrap)
            self.addCleanup(self.ctl, 'context', 'delete', 'real', '--yes')
            self.ctl('template', 'save', 'ping', '--value', 'private', '--context', 'real')

            self.ctl('cluster', 'clone', 'a.yaml', '--from', './shop.data')
            self.assertIn('value: shared', (self.folder / 'a.yaml').read_text())
            self.assertIn(
                'templates were left out', self.ctl('cluster', 'clone', 'b.yaml', '--from', 'real').stderr
            )
            self.assertNotIn('templates', (self.folder / 'b.yaml').read_text())

    def test_the_shell_completes_the_names(self):
        self.assertEqual(
            self.ctl('__complete', 'produce', *self.cluster, '--template', 'o').stdout, 'order\torders\n'
        )

    def test_a_scenario_sends_its_own_template_instead_of_the_clusters(self):
        self.write(
            'own.yaml',
            {
                'templates': [{'name': 'order', 'value': 'own'}],
                'load': [{'produce': 'load', 'template': 'order'}],
                'steps': [{'wait': '1s'}],
            },
        )
        with Server(str(self.file)):
            self.ctl('scenario', 'run', 'own.yaml', '--yes', '--allow-no-comparison', *self.cluster)
            self.assertEqual(set(self.values('load', *self.cluster)), {'own'})
        self.assertEqual(self.file.read_text(), SHOP)

    def test_every_sender_uses_the_templates_partitioner(self):
        def placed():
            return [
                line.split()
                for line in self.ctl(
                    'consume', 'orders', '--format', r'%k %p\n', *self.cluster
                ).stdout.splitlines()
            ]

        self.write('shop.yaml', SHOP.replace('count: 5', 'count: 20'))
        self.ctl(
            'template',
            'save',
            'order',
            '--template',
            'order',
            '--partitioner',
            'consistent_random',
            '--replace',
            *self.cluster,
        )
        with Server(str(self.file)):
            self.ctl('produce', '--template', 'order', '--count', '20', *self.cluster)
            self.ctl('workload', 'produce', 'orders', '--template', 'order', *self.cluster)
            until(lambda: len(placed()) >= 60, 'the generator has written')
            for key, partition in placed():
                self.assertEqual(int(partition), zlib.crc32(key.encode()) % 2)


if __name__ == '__main__':
    unittest.main()
