"""Checks that every count has plural forms, that Vietnamese has one word for each term, and that scenarios
and labs are translated.
"""

import pathlib
import re
import runpy
import sys
from xml.etree import ElementTree

# The English term, its Vietnamese word, and the other words that must not translate it.
TERMS = (
    ('cluster', 'cluster', 'cụm'),
    ('client', 'client', 'máy khách|trình khách'),
    ('broker', 'broker', 'môi giới'),
    ('topic', 'topic', 'chủ đề'),
    ('partition', 'partition', 'phân vùng'),
    ('replica', 'replica', 'bản sao'),
    ('leader', 'leader', 'dẫn đầu'),
    ('follower', 'follower', 'theo sau'),
    ('controller', 'controller', 'bộ điều khiển'),
    ('consumer', 'consumer', 'người tiêu thụ|trình tiêu thụ'),
    ('producer', 'producer', 'nhà sản xuất|trình sản xuất'),
    ('offset', 'offset', 'độ dời'),
    ('group(?! by)', 'group', 'nhóm'),
    ('segment', 'segment', 'phân đoạn'),
    ('schema', 'schema', 'lược đồ'),
    ('node', 'node', 'nút'),
    ('record', 'bản ghi', 'mẩu tin|thông điệp'),
)
# These also have everyday meanings. The other words are wrong whatever the English text says.
AMBIGUOUS = ('bản sao', 'nhóm', 'nút', 'theo sau', 'mẩu tin|thông điệp')

NOUNS = (
    'ACLs|AZs|alarms|batches|brokers|bytes|changes|characters|clients|connections|connectors|consumers|'
    'controllers|days|entries|'
    'errors|events|faults|fields|files|groups|hours|keys|leaders|lines|matches|members|minutes|moves|nodes|'
    'objects|offsets|'
    'partitions|problems|processes|producers|queries|racks|records|replicas|requests|rows|schemas|seconds|'
    'segments|settings|'
    'statements|steps|subjects|tasks|times|topics|transactions|users|versions|warnings|workers'
)
# A noun that "the" or "its" follows is a verb, as in "%1 matches the document".
COUNT = re.compile(
    rf'%L?[\dn] (?:(?:more|new|other|live|internal|acknowledged) )?(?:{NOUNS})\b(?! the| its)|\w\(e?s\)'
)


def wrong_terms(english, vietnamese):
    for term, word, others in TERMS:
        found = re.search(rf'\b(?:{others})\b', vietnamese, re.I)
        if found and (others not in AMBIGUOUS or re.search(term, english, re.I)):
            yield f'write "{word}" instead of "{found[0]}"'


def untranslated_engine_texts(root):
    catalog = ElementTree.parse(root / 'translations/riparium_vi.ts')
    messages = catalog.iterfind('context[name="engine"]/message')
    translated = {it.findtext('source') for it in messages if not it.find('translation').get('type')}

    for source in runpy.run_path(str(root / 'translations/update.py'))['engine_texts']():
        if source not in translated:
            yield f'"{source}": run translations/update.py, and translate it'


def violations(root):
    english = ElementTree.parse(root / 'translations/riparium_en.ts')
    forms = {
        message.findtext('source'): [form.text for form in message.iter('numerusform')]
        for message in english.iter('message')
    }

    for message in ElementTree.parse(root / 'translations/riparium_vi.ts').iter('message'):
        source = message.findtext('source')
        for problem in wrong_terms(source, ''.join(message.find('translation').itertext())):
            yield f'"{source}": {problem}'

        if not message.get('numerus') and COUNT.search(source):
            yield f'"{source}": pass the count to tr(); see format::plural and Text::plural'
        if message.get('numerus') and not all(
            form and not re.search(r'\w\(e?s\)', form) for form in forms.get(source, [''])
        ):
            yield f'"{source}": write both English forms in riparium_en.ts'

    yield from untranslated_engine_texts(root)


if __name__ == '__main__':
    sys.exit('\n'.join(violations(pathlib.Path(__file__).resolve().parents[2])) or 0)
