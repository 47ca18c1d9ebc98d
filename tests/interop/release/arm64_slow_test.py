"""The archive and the image for arm64, under qemu-user: a real client writes and reads through a failover.

It cross-compiles them, unless RIPARIUM_RELEASE names the folder of a finished release.
"""

import os
import unittest

import confluent_kafka
from harness import containers, registries
from harness.containers import podman, run
from harness.image_case import IMAGE, Case, artifact, ctl_in, inspect, main, read, wait_until_healthy
from harness.server import ROOT, Folder, Server
from harness.waiting import TIMEOUT_SECONDS, until

CODECS = 'none', 'gzip', 'snappy', 'lz4', 'zstd'
MAX_RECORDS = 100_000


def setUpModule():
    unittest.enterModuleContext(containers.engine())


class Arm64(Case):
    def check_failover(self, servers, ctl):
        """Writes without a pause, with each codec in turn, while the leader is killed."""
        ctl('topic', 'create', 'orders:1')
        sent, acknowledged, errors = [], [], []
        config = {'bootstrap.servers': servers, 'enable.idempotence': True, 'log_level': 0}
        producers = [confluent_kafka.Producer({**config, 'compression.type': codec}) for codec in CODECS]

        def on_delivery(error, message):
            (errors if error else acknowledged).append(error or message.value().decode())

        def write_some():
            self.assertLess(len(sent), MAX_RECORDS)
            for producer in producers:
                for _ in range(20):
                    sent.append(f'{len(sent)} {"đơn hàng " * 20}.')
                    producer.produce('orders', sent[-1], on_delivery=on_delivery)
                producer.poll(0)

        def leader():
            return producers[0].list_topics('orders', TIMEOUT_SECONDS).topics['orders'].partitions[0].leader

        until(lambda: write_some() or len(acknowledged) >= 500, 'the first acknowledgements')
        first_leader = leader()
        write_some()
        ctl('fault', 'broker', 'kill', str(first_leader))
        until(lambda: write_some() or leader() not in (first_leader, -1), 'a new leader')
        write_some()

        for producer in producers:
            self.assertEqual(producer.flush(TIMEOUT_SECONDS), 0)
        self.assertEqual(errors, [])
        self.assertCountEqual(read(servers, 'orders', '-X', 'check.crcs=true'), sent)

        # This decompresses the records on arm64.
        self.assertCountEqual(ctl('consume', 'orders').splitlines(), sent)

    def test_the_archive_keeps_every_record_through_a_failover(self):
        folder = self.enterContext(Folder())
        run('tar', '-xf', artifact('riparium-*-linux-aarch64.tar.xz'), '-C', folder, '--strip-components=1')
        program, data_dir = f'{folder}/bin/ripariumctl', f'{folder}/data'
        self.assertIn('AArch64', run('readelf', '--file-header', program))

        # Only glibc is here. The archive must bring every other library.
        environment = {**os.environ, 'QEMU_LD_PREFIX': '/usr/aarch64-linux-gnu'}
        server = Server('--preset', 'ha', '--data-dir', data_dir, environment=environment)
        server.arguments[0] = program
        self.enterContext(server)

        self.check_failover(
            server.bootstrap, lambda *words: run(program, *words, '--data-dir', data_dir, env=environment)
        )

    def test_the_image_keeps_every_record_through_a_failover(self):
        podman('load', '--input', artifact('riparium-image-*-arm64.tar'))
        self.assertEqual(podman('image', 'inspect', '--format={{.Architecture}}', IMAGE), 'arm64')

        options = '--publish=10201-10203:10201-10203', '--env=RIPARIUM_PRESET=ha'
        kafka = wait_until_healthy(podman('run', '--detach', *options, IMAGE))
        servers = 'localhost:10201,localhost:10202,localhost:10203'
        self.check_failover(servers, lambda *words: ctl_in(kafka, *words))

        podman('stop', '--time=60', kafka)
        self.assertEqual(inspect(kafka, 'State.ExitCode'), '0')


if __name__ == '__main__':
    main(
        lambda: registries.run(ROOT / 'packaging/install', 'arm64'),
        'arm64',
        builder=(ROOT / 'packaging/release', '--out'),
    )
