"""One of three disks is full or hangs under an idempotent acks=all producer.

Every partition must accept writes again within seconds, no acknowledged record may be lost, and the broker
must rejoin every ISR.
"""

import concurrent.futures
import fcntl
import os
import pathlib
import subprocess
import unittest

from harness import fault_harness
from harness.control import await_settled, ctl, status
from harness.server import Folder, Server
from harness.waiting import until

TOPIC = 'survivor'
PARTITIONS = 6
# Apache Kafka, whose broker halts, takes 4 s. Riparium takes a third of a second on an idle machine.
SECONDS = 15  # Allows for a busy machine. A write that waits for the disk would never finish.
SILENT_SECONDS = 25  # Includes the client's 5 s request timeout.
FAULTS = (('full', '1'), ('slow', '2', '--delay', '60s'), ('full', '3'), ('slow', '1', '--delay', '60s'))

# An LD_PRELOAD library that blocks the writes that meet CONDITION while the test holds a file lock.
HANGS = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/uio.h>
#include <unistd.h>
ssize_t pwritev(int fd, const struct iovec* parts, int count, off_t at) {
    static ssize_t (*real)(int, const struct iovec*, int, off_t);
    static _Atomic int writes, hangs;
    char link[64], path[4096] = "";
    if (!real) *(void**)&real = dlsym(RTLD_NEXT, "pwritev");
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (readlink(link, path, sizeof path - 1) > 0 && CONDITION) {
        int lock = open(getenv("HANG_WHILE"), O_RDONLY);
        flock(lock, LOCK_SH);
        close(lock);
    }
    return real(fd, parts, count, at);
}
"""


class Disks(unittest.TestCase):
    def hanging_disk(self, condition):
        """Returns a folder, a lock file, and the environment of a server whose matching writes hang while
        that file is locked.
        """
        folder = Folder()
        self.addCleanup(folder.__exit__)
        library = pathlib.Path(folder.path, 'hangs.so')
        lock = open(pathlib.Path(folder.path, 'lock'), 'w')
        self.addCleanup(lock.close)
        subprocess.run(
            ['cc', '-shared', '-fPIC', f'-DCONDITION={condition}', '-x', 'c', '-', '-o', library, '-ldl'],
            input=HANGS.encode(),
            check=True,
        )
        environment = {
            **os.environ,
            'LD_PRELOAD': str(library),
            'HANG_WHILE': lock.name,
            'ASAN_OPTIONS': 'verify_asan_link_order=0',
        }
        return pathlib.Path(folder.path), lock, environment

    def test_a_start_waits_for_a_fenced_broker_to_load_the_declared_acls(self):
        # One follower hangs on the seed. The leader writes first, and broker 1 serves the start's own
        # requests.
        folder, lock, environment = self.hanging_disk(
            'strstr(path, "/orders-0/00000000000000000000.log") && writes++ > 0'
            ' && !strstr(path, "/broker-1/") && hangs++ == 0'
        )
        (folder / 'seed.jsonl').write_text('1\n')
        (folder / 'shop.yaml').write_text(
            'name: shop\npreset: ha\ntopics: [{name: orders, partitions: 1, seed: seed.jsonl}]\n'
            'acls: [{principal: "User:admin", topic: orders, operations: [all]}]\n'
        )
        server = Server(folder / 'shop.yaml', '--threads', '6', environment=environment)
        fcntl.flock(lock, fcntl.LOCK_EX)

        def release_once_the_start_waits():
            with lock:
                until(
                    lambda: server.ready or 'Clients wait until broker' in server.stderr(),
                    'the ACLs are written',
                )
                self.assertIsNone(server.ready)

        with concurrent.futures.ThreadPoolExecutor() as pool:
            released = pool.submit(release_once_the_start_waits)
            with server:
                released.result()

    def test_a_broker_with_its_own_event_loop_is_fenced_when_a_write_hangs(self):
        folder, lock, environment = self.hanging_disk('strstr(path, "/broker-2/")')
        data = str(folder / 'data')
        with Server(
            '--preset', 'ha', '--data-dir', data, '--threads', '6', environment=environment
        ) as running:
            fault_harness.create(running, TOPIC, PARTITIONS, 3)
            load = fault_harness.Load(running.bootstrap, TOPIC, PARTITIONS)
            load.start()

            try:
                self.assertIsNotNone(load.await_each())

                fcntl.flock(lock, fcntl.LOCK_EX)
                took = load.await_each(SILENT_SECONDS)
                self.assertIsNotNone(took, (load.failed[:3], fault_harness.diagnostics(data)))
                print(f'hangs in write(): {took:.2f} s', flush=True)
                self.assertEqual(
                    [row['state'] for row in status(data)['brokers']], ['online', 'fenced', 'online']
                )

                fcntl.flock(lock, fcntl.LOCK_UN)
                await_settled(data)
                self.assertIsNotNone(load.await_each())
            finally:
                fcntl.flock(lock, fcntl.LOCK_UN)
                load.finish()

            load.audit(self, running)

    def test_writes_continue_while_one_of_three_disks_is_full_or_hangs(self):
        folder = Folder()
        self.addCleanup(folder.__exit__)

        with Server('--preset', 'ha', '--data-dir', folder.path) as running:
            fault_harness.create(running, TOPIC, PARTITIONS, 3)
            load = fault_harness.Load(running.bootstrap, TOPIC, PARTITIONS)
            load.start()

            try:
                self.assertIsNotNone(load.await_each())

                for fault in FAULTS:
                    fault_harness.run_ctl(self, folder.path, 'fault', 'disk', *fault)
                    took = load.await_each(SECONDS)
                    self.assertIsNotNone(
                        took, (fault, load.failed[:3], fault_harness.diagnostics(folder.path))
                    )
                    print(f'disk {" ".join(fault)}: {took:.2f} s', flush=True)
                    self.assertTrue(load.await_more(1000))

                    fault_harness.run_ctl(self, folder.path, 'fault', 'disk', 'ok', fault[1])
                    await_settled(folder.path)
                    self.assertIsNotNone(load.await_each())
            finally:
                load.finish()

            load.audit(self, running)
            self.assertEqual(ctl(folder.path, 'status')[0], 0)


if __name__ == '__main__':
    unittest.main(warnings='ignore')
