"""An operator's tasks on the groups of a served cluster."""

import unittest

from harness.group_tasks import GroupTasks
from harness.server import Folder, Server


class ServedCluster(GroupTasks, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.selection = ('--data-dir', cls.enterClassContext(Folder()))
        cls.server = cls.enterClassContext(Server('--preset', 'single', *cls.selection))

    def test_an_alarm_on_a_misspelt_name_is_refused(self):
        self.task('topic create invoices')
        self.task('group reset billing --topic invoices --to-earliest --yes')
        add = 'alarm create --metric SumOffsetLag --above 1'

        self.assertIn('Did you mean billing?', self.task(f'{add} typo --group biling', code=1))
        self.assertIn('Did you mean invoices?', self.task(f'{add} typo --topic invoics', code=1))
        self.assertNotIn('typo', self.task('alarm list'))

        for rest in ('exact --group billing', 'future --group warehouse', 'forced --group billing2 --force'):
            self.task(f'{add} {rest}')

    def test_log4j_levels_point_to_the_command_for_local_logs(self):
        for line in ('config describe broker-logger 1', 'config set broker-logger 1 root=DEBUG'):
            self.assertIn('logs level', self.task(line, code=1))


if __name__ == '__main__':
    unittest.main(warnings='ignore')
