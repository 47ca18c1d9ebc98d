"""Real CPU load, a long suspension and a large cluster (decision 0049)."""

import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import time
import unittest

from harness import fault_harness
from harness.busy_machine import TLS, cluster, cpu_seconds, disruptions, hold, suspend
from harness.control import await_settled, ctl
from harness.raw_client import RawConnection
from harness.server import Folder, Server, die_with_parent

REQUEST_TIMED_OUT = 7


@contextlib.contextmanager
def busy_loops():
    """Runs ten busy loops per core."""
    loops = [
        subprocess.Popen(['sh', '-c', 'while :; do :; done'], preexec_fn=die_with_parent)
        for _ in range(10 * len(os.sched_getaffinity(0)))
    ]
    try:
        yield
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()


def seconds_to_start(*arguments):
    started = time.monotonic()
    with cluster(*arguments):
        return time.monotonic() - started


class BusyMachine(unittest.TestCase):
    def test_plaintext_and_tls_clusters_start_beside_busy_loops(self):
        """Fails if a cluster does not become ready. The ratio is only printed."""
        with busy_loops():
            runs = [(seconds_to_start(), seconds_to_start(*TLS)) for _ in range(5)]
        plaintext, tls = map(statistics.median, zip(*runs))
        print(
            f'start beside busy loops: plaintext {plaintext:.2f} s, TLS {tls:.2f} s, ratio '
            f'{tls / plaintext:.1f}',
            flush=True,
        )

    def test_busy_loops_and_a_long_suspension_disrupt_nothing(self):
        with cluster(*TLS) as (server, folder):
            before = disruptions(folder)
            with busy_loops():
                for number in range(20):
                    self.assertEqual(
                        ctl(folder, 'topic', 'create', f'topic-{number}', '--partitions', '30')[0], 0
                    )
                print(ctl(folder, 'status')[1], flush=True)
            suspend(server, 30)
            self.assertEqual(ctl(folder, 'topic', 'create', 'last')[0], 0)
            self.assertEqual(disruptions(folder), before)

    def test_thirty_brokers_create_ten_thousand_partitions_without_an_election_and_idle_cheaply(self):
        with Folder() as folder:
            document, data = pathlib.Path(folder, 'large.riparium'), f'{folder}/data'
            azs = [
                {'name': name, 'brokers': [{'id': node, 'storage_gib': 10} for node in range(first, 31, 3)]}
                for first, name in enumerate('abc', 1)
            ]
            document.write_text(json.dumps({'version': 1, 'name': 'large', 'azs': azs}))

            with Server(str(document), '--data-dir', data) as server:
                before = disruptions(data)
                fault_harness.create(server, 'wide', 10_000, 3)
                await_settled(data)

                percents = []
                for _ in range(4):
                    used = cpu_seconds(server)
                    hold(server, 8)
                    percents.append(100 * (cpu_seconds(server) - used) / 8)

                print(f'idle with 30 brokers: {min(percents):.1f} % of a core', flush=True)
                self.assertEqual(disruptions(data), before)
                self.assertLess(min(percents), 7)

    def test_a_forwarded_request_times_out_with_an_error_code_when_no_controller_returns(self):
        with cluster() as (server, folder), RawConnection(server.bootstrap) as connection:
            for node in (
                '101',
                '102',
                '103',
            ):  # A survivor could lead for a moment, and refuse the request from its own state.
                self.assertEqual(ctl(folder, 'fault', 'controller', 'kill', node)[0], 0)
            connection.socket.settimeout(120)
            self.assertEqual(
                connection.response_fields('DeleteTopics', 3, 'error_code', topic_names=['a', 'b']),
                [REQUEST_TIMED_OUT] * 2,
            )
            self.assertTrue(connection.responds())


if __name__ == '__main__':
    unittest.main(warnings='ignore')
