"""A Kafka config that has no effect is reported, however it is set."""

import subprocess
import unittest

from harness.server import CTL, Server
from harness.waiting import until


class IneffectiveConfigs(unittest.TestCase):
    def test_the_command_the_log_and_the_events_name_the_config(self):
        with Server('--preset', 'single', '--config', 'ssl.key.password=hunter2') as server:

            def warnings(command):
                return subprocess.run(
                    [CTL, *command.split(), '--data-dir', server.ready['data_dir']],
                    capture_output=True,
                    text=True,
                    timeout=60,
                    check=True,
                ).stderr

            self.assertIn(
                'file.delete.delay.ms has no effect', warnings('topic create t -c file.delete.delay.ms=5')
            )
            self.assertIn('as a dynamic config', warnings('config set cluster max.connections=500'))
            self.assertNotIn('no effect', warnings('config set topic t retention.ms=5000'))
            for output in server.stderr, lambda: server.ctl('cluster', 'events'):
                for key in 'ssl.key.password', 'file.delete.delay.ms', 'max.connections':
                    until(lambda: f'{key} has no effect' in output(), output)
                self.assertNotIn('hunter2', output())


if __name__ == '__main__':
    unittest.main()
