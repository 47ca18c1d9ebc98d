#!/usr/bin/env python3
"""Writes api_history.cpp from the message specifications in Apache Kafka's client jars.

Usage: generate.py kafka-clients-2.2.1.jar ... kafka-clients-4.2.0.jar
Give one jar for each minor release. Maven Central has them as org.apache.kafka:kafka-clients.
"""

import json
import pathlib
import re
import sys
import zipfile

DIGITS = '0123456789abcdefghijklmnopqrstuvwxyz'


def requests(jar):
    with zipfile.ZipFile(jar) as archive:
        for name in archive.namelist():
            if re.fullmatch(r'common/message/\w+Request\.json', name):
                text = re.sub(r'(?m)^\s*//.*$', '', archive.read(name).decode())
                yield json.JSONDecoder().raw_decode(text.strip())[0]  # Some files have stray text at the end.


def max_versions(jar, listener):
    highest = {}
    for request in requests(jar):
        # Specifications name their listeners since Kafka 2.8. Kafka 2.7 had the quorum's APIs but did not
        # serve them.
        listeners = request.get('listeners', [] if 52 <= request['apiKey'] <= 55 else [listener])
        if request['validVersions'] == 'none' or listener not in listeners:
            continue

        versions = [int(number) for number in request['validVersions'].split('-')]
        stable = versions[-1] - bool(request.get('latestVersionUnstable'))
        if stable >= versions[0]:
            highest[request['apiKey']] = DIGITS[stable]

    return ''.join(highest.get(key, '-') for key in range(max(highest) + 1))


def rows(jars):
    for version, jar in sorted((re.search(r'(\d)\.(\d)\.\d+\.jar$', jar).groups(), jar) for jar in jars):
        release = 100 * int(version[0]) + int(version[1])
        if release < 400:
            yield f'{{{release}, false, "{max_versions(jar, "zkBroker")}"}},\n'
        if release >= 307:  # Amazon MSK offers KRaft since 3.7.
            yield f'{{{release}, true,  "{max_versions(jar, "broker")}"}},\n'


pathlib.Path(__file__).with_name('api_history.cpp').write_text(f"""\
// Written by generate.py from Apache Kafka's message specifications. Do not edit.
#include "kafka/broker/releases/api_history.h"

namespace broker {{

// clang-format off
constexpr ReleaseApis release_apis[] = {{
// API key:   {''.join(f'{key:<10}' for key in range(0, 100, 10)).rstrip()}
{''.join(rows(sys.argv[1:]))}}};
// clang-format on

std::span<const ReleaseApis> api_history() {{
    return release_apis;
}}

}} // namespace broker
""")
