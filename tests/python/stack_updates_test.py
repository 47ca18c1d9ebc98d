"""What a failed update in place leaves in force, and whether the handler says so."""

import unittest
from unittest import mock

from riparium_aws.json_types import JsonObject
from riparium_aws.stacks.resource import Resource, ResourceError, updates


class Volume(Resource):
    """Its size can only grow, and its client is the list of accepted writes."""

    kept_if_removed = ('Label',)

    @updates('Size')
    def grow(self, old: Resource) -> None:
        if self['Size'] < old['Size']:
            raise ResourceError('It cannot shrink.')
        self.client.append(self['Size'])

    @updates('Label')
    def label(self, _old: Resource) -> None:
        self.client.append(self.get('Label'))

    @updates('Refused')
    def refuse(self, _old: Resource) -> None:
        raise ResourceError('Refused.')


class Updates(unittest.TestCase):
    def failed_change(self, old: JsonObject, new: JsonObject, is_rollback: bool = False) -> Volume:
        writes: list[object] = []
        context = mock.Mock(client=lambda _: writes, write_count=writes.__len__, is_rollback=is_rollback)
        volume = Volume(context, new)
        self.assertRaises(ResourceError, volume.change, Volume(context, old))
        return volume

    def test_only_steps_that_have_written_are_undone(self) -> None:
        volume = self.failed_change({'Label': 'a'}, {'Label': 'b', 'Refused': 1})
        self.assertEqual((volume.client, volume.is_partly_changed), (['b', 'a'], False))

    def test_a_step_that_cannot_be_undone_is_reported(self) -> None:
        self.assertTrue(self.failed_change({'Size': 1}, {'Size': 2, 'Refused': 1}).is_partly_changed)

    def test_a_setting_that_cannot_be_reset_fails_a_rollback(self) -> None:
        self.assertTrue(self.failed_change({'Label': 'a'}, {}, is_rollback=True).is_partly_changed)

    def test_a_failing_rollback_restores_the_rest(self) -> None:
        volume = self.failed_change({'Size': 2, 'Label': 'b'}, {'Size': 1, 'Label': 'a'}, is_rollback=True)
        self.assertEqual(volume.client, ['a'])
