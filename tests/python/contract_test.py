"""The pinned MiniStack has every name that adapter/ uses, and no other code uses MiniStack.

The names come from the adapter's syntax trees. A variable stands for a part of MiniStack if the file imports
it, or if it is a parameter of the type Module with the name of one of MiniStack's modules.
"""

import ast
import functools
import pathlib
import pkgutil
import re
import unittest

import ministack
import riparium_aws

MINISTACK = pathlib.Path(ministack.__file__).parent
PACKAGE = pathlib.Path(riparium_aws.__file__).parent
TREES = {path.relative_to(PACKAGE): ast.parse(path.read_text()) for path in PACKAGE.rglob('*.py')}
ADAPTER = {path: tree for path, tree in TREES.items() if path.parts[0] == 'adapter'}
MODULES = {
    path.stem: '.'.join(['ministack', *path.relative_to(MINISTACK).with_suffix('').parts])
    for pattern in ('app.py', 'core/*.py', 'services/*.py')
    for path in MINISTACK.glob(pattern)
}


def bindings(tree):
    """Yields each variable that stands for a part of MiniStack, and that part's dotted name."""
    for node in ast.walk(tree):
        match node:
            case ast.Import(names=names):
                yield from (
                    (it.asname or it.name, it.name) for it in names if it.name.startswith('ministack')
                )
            case ast.ImportFrom(module=str(module), names=names) if module.startswith('ministack'):
                yield from ((it.asname or it.name, f'{module}.{it.name}') for it in names)
            case ast.arg(arg=name, annotation=ast.Name(id='Module')) if name in MODULES:
                yield name, MODULES[name]


def members(tree):
    """Yields the owner and the name of each member that is read, assigned or replaced."""
    for node in ast.walk(tree):
        match node:
            case ast.Attribute(value=owner, attr=name):
                yield ast.unparse(owner), name
            case ast.Call(func=ast.Name(id='replaces'), args=[owner, *names]):
                yield from ((ast.unparse(owner), it.value) for it in names if isinstance(it, ast.Constant))


def is_foreign_private(owner, name):
    return (
        re.match('_[A-Za-z]', name)
        and owner not in ('self', 'cls', 'os')
        and name not in ('_replace', '_asdict', '_fields')
    )


def exists(dotted_name):
    try:
        pkgutil.resolve_name(dotted_name)
    except (AttributeError, ImportError):
        return False
    return True


@functools.cache
def private_names():
    return {name for path in MINISTACK.rglob('*.py') for name in re.findall(r'[\s.](_\w+)', path.read_text())}


def missing_names(tree):
    parts = dict(bindings(tree))
    used, untraced = set(parts.values()), set()
    for owner, name in members(tree):
        if part := parts.get(owner.removeprefix('self.')):
            used.add(f'{part}.{name}')
        elif is_foreign_private(owner, name):  # Its owner is known only at run time.
            untraced.add(name)

    return {name for name in used if not exists(name)} | (untraced - private_names())


class Contract(unittest.TestCase):
    def test_ministack_has_every_name_that_the_adapter_uses(self):
        self.assertTrue(ADAPTER)
        for path, tree in ADAPTER.items():
            with self.subTest(str(path)):
                self.assertFalse(missing_names(tree))

    def test_only_the_adapter_spells_the_private_keys_of_a_stack(self):
        sources = ''.join(path.read_text() for path in MINISTACK.glob('services/cloudformation/*.py'))
        for path, tree in TREES.items():
            keys = set(re.findall(r"'(_[a-z][a-z_]+)'", ast.unparse(tree)))
            with self.subTest(str(path)):
                if path not in ADAPTER:
                    self.assertFalse({key for key in keys if f'"{key}"' in sources})
                elif path.name == 'engine.py':
                    self.assertFalse({key for key in keys if f'"{key}"' not in sources})

    def test_a_renamed_member_is_noticed(self):
        for source in (
            'from ministack.core import renamed',
            'from ministack import app; app.renamed = 1',
            'worker._renamed_member',
            'def install(sqs: Module): replaces(sqs, "_fanout")',
        ):
            self.assertTrue(missing_names(ast.parse(source)), source)

    def test_only_the_adapter_uses_ministack(self):
        for path in TREES.keys() - ADAPTER.keys():
            with self.subTest(str(path)):
                self.assertFalse(dict(bindings(TREES[path])))
                self.assertFalse(
                    {name for owner, name in members(TREES[path]) if is_foreign_private(owner, name)}
                    & private_names()
                )
