"""snapshots.py GB [PARTITIONS]: times a snapshot under load and its restore, with that much data on disk."""

import json
import pathlib
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'interop'))
from harness.server import Folder, Server
from harness.waiting import until


def seconds_of(action):
    began = time.monotonic()
    action()
    return time.monotonic() - began


def bytes_in(folder, pattern):
    return sum(path.stat().st_size for path in folder.glob(pattern))


def main(gigabytes, partitions='12'):
    with Folder() as name, Server('--preset', 'ha', '--data-dir', f'{name}/data') as server:
        data = pathlib.Path(name, 'data')
        server.ctl('topic', 'create', f'orders:{partitions}')
        server.ctl('workload', 'produce', 'orders', '--name', 'fill', '--rate', '20000', '--size', '4000')
        until(lambda: bytes_in(data, 'broker-*/orders-*/*.log') > float(gigabytes) * 1e9, 'it is full', 900)
        server.ctl('workload', 'stop', 'fill')

        server.ctl('workload', 'produce', 'orders', '--name', 'steady', '--rate', '2000')
        subprocess.run(['sync'], check=True)
        snapshot = json.loads(server.ctl('cluster', 'snapshot', 'create', 'full', '-o', 'json'))
        server.ctl('workload', 'run', 'orders', '--duration', '1s')
        server.ctl('workload', 'stop', 'steady')

        segments = [path.stat() for path in data.glob('cluster-snapshots/full/broker-*/orders-*/*.log')]
        shared = sum(each.st_size for each in segments if each.st_nlink > 1) / sum(
            each.st_size for each in segments
        )
        restore = seconds_of(lambda: server.ctl('cluster', 'snapshot', 'restore', 'full', '--yes'))
        server.stop()

        command = f'cp -r {data}/cluster-snapshots/full {name}/copy && sync'
        copy = seconds_of(lambda: subprocess.run(command, shell=True, check=True))
        print(
            f'{snapshot["bytes"] / 1e9:.1f} GB: writes paused for {snapshot["pause_ms"]:.0f} ms, '
            f'{shared:.0%} shared, restore {restore:.2f} s, copy {copy:.2f} s'
        )


if __name__ == '__main__':
    main(*sys.argv[1:])
