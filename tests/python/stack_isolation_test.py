"""The limited process that reads templates."""

import os
import re
import unittest
from functools import partial

from riparium_aws.stacks import isolation


class Isolation(unittest.TestCase):
    def test_one_other_process_serves_steps_and_survives_their_errors(self) -> None:
        worker = isolation.run(os.getpid, 5).value
        self.assertNotEqual(worker, os.getpid())

        self.assertIsInstance(isolation.run(partial(int, 'x'), 5).error, ValueError)
        self.assertEqual(isolation.run(os.getpid, 5).value, worker)

    def test_an_exhausted_worker_is_replaced(self) -> None:
        for step in partial(re.fullmatch, '(a+)+', 'a' * 60 + '!'), partial(bytearray, 1 << 30):
            self.assertTrue(isolation.run(step, 0.1).is_exhausted)
            self.assertEqual(isolation.run(partial(int, '1'), 5).value, 1)

    def test_a_crash_is_not_blamed_on_the_template(self) -> None:
        self.assertRaisesRegex(OSError, 'status 7', isolation.run, partial(os._exit, 7), 5)
