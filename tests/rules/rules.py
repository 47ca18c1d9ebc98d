#!/usr/bin/env python3
"""rules.py ROOT: checks the project's source rules, prints each violation, and fails if there is one.

The allowed dependencies are read from engine/README.md, so the documentation and the check cannot differ.
"""

import os
import pathlib
import re
import sys
from xml.etree import ElementTree

import assertions
import platform_boundary
import source
import structure

FOLDERS = ('app', 'engine', 'ui', 'tests')
ASIO_HOMES = (
    'net',
    'client',
    'copy',
    'schemas',
    'connect',
    'node',
    'controller',
    'broker',
    'ipc',
    'admin',
    'external',
    'local',
)
# Which headers of other libraries may be included, and by whom: pattern, folders, only in .cpp files, why.
LIBRARIES = [
    (
        r'boost/asio',
        ASIO_HOMES + ('http', 'pipelines', 'scenarios'),
        False,
        'Asio lives in net, http, client, the nodes and the sessions',
    ),
    (r'boost/beast|curl/', ('http',), True, 'Beast and libcurl stay behind io/http'),
    (r'openssl/', ASIO_HOMES + ('crypto', 'security'), False, 'OpenSSL lives where Asio does'),
    (r'spdlog/', ('base', 'app'), True, 'spdlog is behind base/log.h'),
    (r're2/', ('groups', 'serde'), True, 'RE2 stays behind the wrappers in groups and serde'),
    (r'google/protobuf/', ('serde',), False, 'libprotobuf stays behind serde/protobuf/protobuf_schema.h'),
    (r'zlib\.h|zstd', ('records', 'serde'), True, 'codecs live in records'),
    (r'lz4|snappy', ('records',), True, 'codecs live in records'),
    (r'archive(_entry)?\.h', ('components',), True, 'libarchive is behind components/jars/archives.h'),
    (r'readline/', ('app',), True, 'Readline is behind app/ctl/features/sql/line_editor.h'),
    (r'unicode/', ('base',), True, 'ICU is behind base/text_decoder.h'),
    (r'isa-l|crc\.h', ('base',), True, 'ISA-L is behind base/crc32c.h'),
    (
        r'librdkafka/',
        ('load_generators', 'pipelines', 'tests'),
        False,
        'librdkafka is a client: load_generators, pipelines and tests',
    ),
    (r'Q[A-Z]|Qt[A-Z]', ('ui', 'app', 'tests'), False, 'no Qt in engine'),
]
# In lines of code. Blank lines, comments and closing braces count towards no limit.
LIMITS = {'.h': 300, '.cpp': 700, '.java': 700}
OWN_LIMITS = {'ui/shell/main_window.cpp': 400}
FUNCTION_LIMIT = 80
# The formatters have the same limit, but cannot break literals, and only clang-format breaks comments.
SOURCE_COLUMNS = 110
OTHER_COLUMNS = 140
SHELL_SCRIPT = re.compile(r'#!.*\b(?:ba)?sh\b')
TEXT_BLOCK = re.compile(r'("{3}|\'{3}).*?\1', re.S)
URL = re.compile(r'https?://[^\s"]+')
# A header marked as private may be included only by its own folder, and may include Asio.
PRIVATE = re.compile(r'^// .*\bPrivate\s+(?://\s+)?to\s+(?://\s+)?engine/', re.M)
FORBIDDEN = [
    (r'(?<![\w.])/(?:home|root|work|Users)/', 'a path of one machine'),
    (
        r'(?:deb\.debian|archive\.ubuntu|repo1?\.maven|registry\.npmjs|pypi|pypi\.python|proxy\.golang)\.'
        r'(?:org|com|apache)',
        'the host of a package registry',
    ),
    (r'\b(?:TODO|FIXME|XXX)\b', 'unfinished work'),
]
NUMBERED_COLUMN = re.compile(
    r'(?:cells_?\[|(?:At|For|By)Column\(|setColumn(?:Hidden|Width)\(|column\(\) [=!]= )\d'
)
# A citation can list several numbers, and can continue on the next line of a comment.
CITATION = re.compile(r'[Dd]ecisions?(?:(?:[\s/*#,]|and)+0\d{3}\b)+')
SLEEPS = r'\b(?:sleep_for|sleep_until|usleep|qSleep|qWait)\s*\(|\btime\.sleep\('


def allowed_folders(root):
    """{folder: folders it may include} from the fenced block of engine/README.md."""
    table = {}
    for line in (root / 'engine/README.md').read_text().splitlines():
        match = re.match(r'^(\w+)\s+<-\s*([\w ]*)$', line)
        if match:
            table[match.group(1)] = set(match.group(2).split())
    return table


def layer_order(root):
    """The top-level folders of engine/ from the line "a < b < c" of engine/README.md."""
    return re.search(r'^\w+( < \w+)+$', (root / 'engine/README.md').read_text(), re.M)[0].split(' < ')


def layer_of(path):
    return (structure.library_folder(path) or path.parts[: 2 if path.parts[0] == 'engine' else 1])[-1]


def library_folders(root):
    for folder in sorted((root / 'engine').iterdir()):
        if folder.is_dir() and folder.name not in ('docs', 'java', 'python'):
            yield from (
                sorted(filter(pathlib.Path.is_dir, folder.iterdir()))
                if folder.name in structure.GROUPS
                else [folder]
            )


def is_private(root, name):
    header = root / 'engine' / name
    return header.is_file() and PRIVATE.search(header.read_text()) is not None


def check_includes(root, path, text, table):
    layer = layer_of(path)
    for line, name, quoted in source.includes(text):
        parts = name.split('/')
        target = parts[1] if parts[0] in structure.GROUPS and len(parts) > 2 else parts[0]

        if (
            quoted
            and target in table
            and target != 'features'
            and layer != 'tests'
            and target != layer
            and target not in table.get(layer, set())
        ):
            yield line, f'{layer} may not include {target}: engine/README.md'
        if quoted and target != layer and layer != 'tests' and is_private(root, name):
            yield line, f'{name} is private to its folder'
        if quoted and target in ('app', 'tests') and layer not in (target, 'tests'):
            yield line, f'{target} must not be included'

        if quoted:
            continue
        for pattern, homes, only_cpp, why in LIBRARIES:
            if re.match(pattern, name) and layer not in homes + ('tests',):
                yield line, f'<{name}>: {why}'
            elif re.match(pattern, name) and only_cpp and path.suffix == '.h':
                yield line, f'<{name}>: {why}, and only in .cpp files'
        if (
            name.startswith('boost/asio')
            and path.suffix == '.h'
            and layer not in ('net', 'tests')
            and name != 'boost/asio/awaitable.hpp'
            and not PRIVATE.search(text)
        ):
            yield line, f'<{name}>: public headers outside net take no Asio but awaitable.hpp'
        if re.fullmatch(r'Qt[A-Z]\w*(?:/Qt[A-Z]\w*)?', name) and name not in (
            'QtTest',
            'QtGlobal',
            'QtEndian',
        ):
            yield line, f'<{name}>: name the class, a whole module is slow to compile'


def check_braces(code):
    for line, _ in source.unbraced_bodies(code):
        yield line, 'a body of several lines needs braces: run tests/reformat'


def check_connects(code):
    for offset, arguments in source.calls(code, 'connect'):
        if len(arguments) == 3 and arguments[2].lstrip().startswith('['):
            yield source.line_of(code, offset), 'connect a lambda with a context object (four arguments)'


def check_columns(path, code):
    if path.parts[0] in ('app', 'ui'):
        for match in NUMBERED_COLUMN.finditer(code):
            yield (
                source.line_of(code, match.start()),
                f'{match.group(0)}: name the column with an enum',
            )


def check_clock(path, code):
    if path.parts[0] == 'ui':
        for match in re.finditer(r'QDateTime::current\w+', code):
            yield source.line_of(code, match.start()), f'{match[0]}: use ui::wallMs(), which tests can set'


def check_sizes(path, code):
    lines = source.code_lines(code)
    limit = OWN_LIMITS.get(str(path), LIMITS[path.suffix])
    if lines > limit:
        yield 1, f'{lines} lines: at most {limit}'
    for first, length in source.java_methods(code) if path.suffix == '.java' else source.functions(code):
        if length > FUNCTION_LIMIT:
            yield first, f'a function of {length} lines: at most {FUNCTION_LIMIT}'


def column_limit(path, text):
    """Returns None for the kinds of file that have no limit here."""
    if path.suffix in ('.h', '.cpp', '.java', '.py'):
        return SOURCE_COLUMNS
    if path.suffix in ('.cmake', '.sh') or path.name == 'CMakeLists.txt' or SHELL_SCRIPT.match(text):
        return OTHER_COLUMNS
    return None


def check_line_lengths(path, text):
    """A URL must stay in one piece, and a text block has a table or another language, so neither counts."""
    limit = column_limit(path, text)
    if limit is None:
        return
    if path.suffix in ('.java', '.py'):
        text = TEXT_BLOCK.sub(lambda block: '\n' * block[0].count('\n'), text)

    for number, line in enumerate(text.split('\n'), 1):
        if len(line) > limit and len(URL.sub('', line)) > limit:
            yield number, f'a line of {len(line)} columns: at most {limit}'


def check_words(path, text):
    if path.parts[:2] == ('tests', 'rules'):
        return
    for pattern, what in FORBIDDEN:
        for match in re.finditer(pattern, text):
            yield source.line_of(text, match.start()), f'{match.group(0)}: {what}'
    if (
        path.parts[0] == 'tests'
        and path.parts[1] != 'bench'
        and path.parts[1:] != ('interop', 'harness', 'waiting.py')
    ):
        for match in re.finditer(SLEEPS, text):
            yield (
                source.line_of(text, match.start()),
                f'{match.group(0)}: a test waits for something, never for time',
            )


def check_python_imports(text):
    for line, name in source.python_imports(text):
        if any(part.endswith('_test') for part in name.split('.')):
            yield (
                line,
                f'{name}: a test is never imported; move what is shared to a helper module, such as '
                'tests/interop/harness',
            )


def check_pages(root):
    for folder in library_folders(root):
        if any(folder.rglob('*.h')) and not (folder / 'README.md').exists():
            yield f'{folder.relative_to(root)}: a folder opens with a README.md'

    index = root / 'engine/docs/decisions/README.md'
    for page in sorted(set(index.parent.glob('*.md')) - {index}):
        if index.exists() and f'({page.name})' not in index.read_text():
            yield f'{page.relative_to(root)}: not in the index, README.md'


def check_citations(root):
    numbers = {page.name[:4] for page in root.glob('engine/docs/decisions/*.md')}
    for name in [*files(root), *root.glob('.github/*.md')]:
        if name.name == 'rules_test.py':
            continue

        text = name.read_text(errors='replace')
        for citation in CITATION.finditer(text):
            for number in sorted(set(re.findall(r'\d{4}', citation[0])) - numbers):
                line = source.line_of(text, citation.start())
                yield f'{name.relative_to(root)}:{line}: decision {number} is not in engine/docs/decisions'


def check_index(root):
    """Links must lead from the contributors' index to every document."""
    root = root.resolve()
    index = root / 'engine/docs/README.md'
    if not index.parent.exists():
        return

    reached, pending = set(), [index]
    while pending:
        page = pending.pop()
        if page in reached or not page.exists():
            continue
        reached.add(page)
        links = re.findall(r'\]\(([^):#]+\.md)[#)]', page.read_text())
        pending += [(page.parent / link).resolve() for link in links]

    for top in FOLDERS + ('packaging', '.github'):
        for page in sorted(set((root / top).rglob('*.md')) - reached):
            if not {'node_modules', '.pytest_cache'} & set(page.parts):
                yield f'{page.relative_to(root)}: no link leads here from engine/docs/README.md'


def check_translations(root):
    """A finished translation must have the same placeholders as its source text."""
    declared = {
        name
        for file in root.glob('ui/**/*.cpp')
        for name in re.findall(r'TR_FUNCTIONS\(ui::(\w+)', file.read_text())
    }
    for path in sorted(root.glob('translations/*.ts')):
        for name in declared & {context.text for context in ElementTree.parse(path).getroot().iter('name')}:
            yield (
                f'{path.relative_to(root)}: lupdate has filed {name} without ui::, where the program does '
                'not look: declare it so'
            )

        for message in ElementTree.parse(path).getroot().iter('message'):
            wanted = set(re.findall(r'%\d', message.findtext('source')))
            translation = message.find('translation')
            forms = [form.text for form in translation.iter('numerusform')] or [translation.text]

            for form in forms:
                if translation.get('type') != 'unfinished' and set(re.findall(r'%\d', form or '')) != wanted:
                    yield (
                        f'{path.relative_to(root)}: "{message.findtext("source")}": other %1 than in "{form}"'
                    )


def check_batches(sources):
    """The sources of a batch are compiled together, so they share one anonymous namespace."""
    seen = {}
    for path, (_, code) in sources.items():
        for line, declared in source.anonymous_names(code) if path.suffix == '.cpp' else ():
            declared, _, means = declared.partition(' = ')
            first, meant = seen.setdefault((structure.batch_folder(path), declared), (path, means))
            if first != path and (not means or means != meant):
                yield f'{path}:{line}: {declared} is also declared in {first.name}, which is compiled with it'


def check_file(root, path, text, table, sources):
    """Also adds a C++ file to `sources`."""
    yield from check_words(path, text)
    yield from check_line_lengths(path, text)

    if path.suffix == '.py':
        yield from check_python_imports(text)
    elif path.suffix == '.java':
        yield from check_sizes(path, source.blank(text, source.JAVA_LITERALS))
    elif path.suffix in LIMITS:
        code = source.blank(text)
        sources[path] = text, code

        yield from check_includes(root, path, text, table)
        yield from platform_boundary.violations(path, text, code)
        yield from check_connects(code)
        yield from check_braces(code)
        yield from assertions.violations(code)
        yield from check_columns(path, code)
        yield from check_clock(path, code)
        yield from check_sizes(path, code)


def files(root):
    for top in FOLDERS + (
        'packaging',
        'resources/guide',
        '.ci',
        'README.md',
        'CMakeLists.txt',
        'CMakePresets.json',
    ):
        here = root / top
        for name in [here] if here.is_file() else sorted(here.rglob('*')):
            if (
                name.is_file()
                and '__pycache__' not in name.parts
                and name.suffix not in ('.gz', '.png', '.qm', '.ts')
            ):
                yield name


def violations(root):
    """Every violation as one line of text."""
    root = pathlib.Path(root)
    table = allowed_folders(root)
    if not table:
        yield 'engine/README.md: the table of folders is missing'
    for folder in library_folders(root):
        if folder.name not in table:
            yield f'{folder.relative_to(root)}: not in the table of engine/README.md'

    sources = {}
    for name in files(root):
        try:
            text = name.read_text()
        except UnicodeDecodeError:
            continue
        path = name.relative_to(root)
        for line, what in check_file(root, path, text, table, sources):
            yield f'{path}:{line}: {what}'

    yield from check_batches(sources)
    yield from structure.violations(sources)
    yield from structure.check_layers(sources, layer_order(root))
    yield from check_pages(root)
    yield from check_citations(root)
    yield from check_index(root)
    yield from check_translations(root)


def main():
    root = sys.argv[1] if len(sys.argv) > 1 else os.path.join(os.path.dirname(__file__), '..', '..')
    found = list(violations(root))
    print('\n'.join(found))
    print(f'{len(found)} violations')
    return 1 if found else 0


if __name__ == '__main__':
    sys.exit(main())
