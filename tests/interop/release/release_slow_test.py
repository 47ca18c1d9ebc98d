"""The archive in bare Debian 12 and 13 roots, the wheel in a fresh virtual environment, and the Debian
packages.

It packages the build of RIPARIUM_BIN. To test a finished release instead, set RIPARIUM_RELEASE to its folder.
"""

import contextlib
import os
import platform
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness.bare_root import bare_root, sandbox
from harness.server import BIN, ROOT
from harness.waiting import until

TEMPORARY = tempfile.TemporaryDirectory()
WORK = Path(TEMPORARY.name)
RELEASE = Path(os.environ.get('RIPARIUM_RELEASE', WORK / 'release')).resolve()
UNPACKED = WORK / 'unpacked'
INSTALLED = '/tmp/a folder'


def run(*command, **options):
    done = subprocess.run(command, capture_output=True, text=True, timeout=900, check=False, **options)
    assert done.returncode == 0, f'{command}: exit code {done.returncode}: {done.stdout}{done.stderr}'
    return done.stdout


@contextlib.contextmanager
def background(*command):
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


def artifact(pattern):
    [file] = RELEASE.glob(pattern)
    return file


def setUpModule():
    unittest.addModuleCleanup(TEMPORARY.cleanup)
    run(ROOT / 'packaging/install', 'release-test')
    if 'RIPARIUM_RELEASE' not in os.environ:
        run(
            ROOT / 'packaging/release',
            '--from',
            BIN.parent,
            '--out',
            RELEASE,
            '--fast',
            'archive',
            'deb',
            'wheel',
        )
    UNPACKED.mkdir()
    run(
        'tar',
        '-xf',
        artifact(f'riparium-*-linux-{platform.machine()}.tar.xz'),
        '-C',
        UNPACKED,
        '--strip-components=1',
    )


class Debian13(unittest.TestCase):
    suite, glibc = 'trixie', (2, 41)

    def setUp(self):
        if tuple(map(int, platform.libc_ver()[1].split('.'))) > self.glibc:
            self.skipTest(f'A build of this machine needs a newer glibc than {self.suite} has.')

        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / 'bin').mkdir()
        for program in 'riparium', 'ripariumctl':
            (self.home / 'bin' / program).symlink_to(f'{INSTALLED}/bin/{program}')

        root = bare_root(self.suite)
        self.sandbox = [*sandbox(root, self.home), '--ro-bind', UNPACKED, INSTALLED]

        # Other distributions do not have these folders.
        for pattern in 'usr/lib/*/ossl-modules', 'usr/lib/ssl', 'etc/ssl', 'usr/share/zoneinfo':
            for folder in root.glob(pattern):
                self.sandbox += ['--tmpfs', f'/{folder.relative_to(root)}']

    def with_cluster(self, script, *options):
        return [
            *self.sandbox,
            'ripariumctl',
            'run',
            '--topic',
            'orders',
            *options,
            '--',
            'bash',
            '-ec',
            script,
        ]

    def test_a_cluster_serves_records(self):
        self.assertIn(
            'hello',
            run(*self.with_cluster('echo hello | ripariumctl produce orders; ripariumctl consume orders')),
        )

    def test_children_inherit_no_path_of_the_bundle(self):
        # Helpers are started through the host's prlimit.
        environment = run(*self.with_cluster('prlimit --locks=101: -- env'))
        self.assertIn('KAFKA_BOOTSTRAP_SERVERS=', environment)
        self.assertNotRegex(environment, f'LD_|{INSTALLED}')

    def test_both_kafka_clients_trust_the_cas_of_a_fedora_host(self):
        self.sandbox += ['--tmpfs', '/etc']
        run(
            *self.with_cluster(
                """
            tls="-b $KAFKA_BOOTSTRAP_SERVERS -X security.protocol=SSL"
            if ripariumctl topic list $tls; then exit 1; fi
            install -D $RIPARIUM_DATA_DIR/security/trusted.pem /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem
            ripariumctl topic list $tls
            ripariumctl workload run orders --duration 3s $tls""",
                '--listeners',
                'tls',
            )
        )

    def test_a_host_without_cas_uses_those_of_the_bundle(self):
        self.assertGreater(
            (UNPACKED / 'share/ca-certificates.crt').read_text().count('BEGIN CERTIFICATE'), 100
        )
        self.sandbox += ['--tmpfs', f'{INSTALLED}/share']
        run(
            *self.with_cluster(
                f'''
            cp $RIPARIUM_DATA_DIR/security/trusted.pem "{INSTALLED}/share/ca-certificates.crt"
            ripariumctl topic list -b $KAFKA_BOOTSTRAP_SERVERS -X security.protocol=SSL''',
                '--listeners',
                'tls',
            )
        )

    def test_a_key_store_with_legacy_encryption_opens(self):
        run(
            'openssl',
            'req',
            '-x509',
            '-newkey',
            'rsa:2048',
            '-nodes',
            '-subj',
            '/CN=app',
            '-keyout',
            'key',
            '-out',
            'crt',
            cwd=self.home,
        )
        run(
            'openssl',
            'pkcs12',
            '-export',
            '-legacy',
            '-in',
            'crt',
            '-inkey',
            'key',
            '-passout',
            'pass:secret',
            '-out',
            'old.p12',
            cwd=self.home,
        )
        run(
            *self.with_cluster(
                """
            printf 'ssl.keystore.%s\\n' location=old.p12 password=secret | cat $RIPARIUM_CLIENTS/tls/client.properties - > settings
            ripariumctl topic list -b $KAFKA_BOOTSTRAP_SERVERS --command-config settings""",
                '--listeners',
                'tls',
            )
        )

    def test_firehose_knows_time_zones(self):
        self.assertIn(
            'deliverystream/orders',
            run(
                *self.sandbox,
                'bash',
                '-ec',
                """
            exec 3< <(ripariumctl aws serve --data-dir account --upstream http://127.0.0.1:1)
            read -r ready <&3
            ripariumctl aws firehose create orders --bucket lake --time-zone Asia/Tokyo --account account""",
            ),
        )

    def test_the_window_opens_and_lays_out_the_data_flow(self):
        # This wrapper records the output of the bundled dot.
        wrapper, layout = self.home / 'dot', self.home / 'layout'
        wrapper.write_text('#!/bin/sh\n/opt/libexec/dot "$@" | tee -a /tmp/layout\n')
        wrapper.chmod(0o755)
        layout.touch()
        self.sandbox += ['--ro-bind', UNPACKED, '/opt', '--ro-bind', wrapper, f'{INSTALLED}/libexec/dot']
        # The window uses the X server's socket file, and xdotool its abstract socket in this network
        # namespace.
        (self.home / '.X11-unix').mkdir()
        server = self.enterContext(
            background(
                *self.sandbox, '--share-net', 'Xvfb', '-displayfd', '1', '-noreset', '-nolisten', 'tcp'
            )
        )
        display = f'DISPLAY=:{int(server.stdout.readline())}'
        window = self.enterContext(
            background(
                *self.with_cluster(
                    f'ripariumctl workload run orders > /dev/null & {display} riparium --data-dir '
                    '$RIPARIUM_DATA_DIR'
                )
            )
        )
        xdotool = ['env', display, 'timeout', '60', 'xdotool']
        run(*xdotool, 'search', '--sync', '--onlyvisible', '--name', 'Riparium', 'windowfocus')

        def open_page():
            run(*xdotool, 'key', 'Escape', 'ctrl+k', 'type', '--delay', '100', 'Data flow\r')
            return '\nedge ' in layout.read_text()

        until(open_page, 'the window runs the bundled dot')
        self.assertIsNone(window.poll())


class Debian12(Debian13):
    suite, glibc = 'bookworm', (2, 36)


class FromSource(unittest.TestCase):
    def test_the_install_works_outside_the_clone_and_can_be_removed(self):
        prefix = WORK / 'a home/.local'
        run(ROOT / 'app/install', prefix)

        entry = prefix / 'share/applications/org.riparium.Riparium.desktop'
        self.assertIn(f'\nExec="{prefix}/bin/riparium" %f\n', entry.read_text())
        self.assertEqual(list(prefix.rglob('*.service')), [])
        self.assertNotIn(str(ROOT), run('ldd', *prefix.glob('bin/riparium*')))

        environment = {'PATH': f'{prefix}/bin:/usr/bin', 'HOME': str(prefix.parent)}
        script = 'riparium --version; echo hello | ripariumctl produce orders; ripariumctl consume orders'
        printed = run(
            'ripariumctl', 'run', '--topic', 'orders', '--', 'sh', '-ec', script, env=environment, cwd=WORK
        )
        self.assertRegex(printed, r'(?s)Riparium \d.*hello')

        run('xargs', '-d', '\\n', 'rm', input=(prefix / 'share/riparium/installed.txt').read_text())
        self.assertEqual([*prefix.glob('bin/*'), *prefix.glob('share/applications/*.desktop')], [])


class Files(unittest.TestCase):
    def test_every_file_has_a_checksum(self):
        checked = re.findall(r'(.+): OK', run('sha256sum', '--check', 'SHA256SUMS', cwd=RELEASE))
        self.assertCountEqual([*checked, 'SHA256SUMS'], os.listdir(RELEASE))

    def test_the_archive_has_licences_and_names_its_sources(self):
        for pattern in 'libqt6core6*', 'librdkafka1*', 'libgvc*', 'libboost*', 'common-licenses/LGPL-3':
            self.assertTrue(list((UNPACKED / 'licenses').glob(pattern)), pattern)
        self.assertRegex((UNPACKED / 'licenses/SOURCES').read_text(), r'\nqt6-base=6\.')

    def test_the_archive_needs_only_glibc_from_the_host(self):
        libraries = list((UNPACKED / 'lib').rglob('*.so*'))
        headers = run('objdump', '-p', *libraries, *UNPACKED.glob('bin/riparium*'), UNPACKED / 'libexec/dot')
        for name in set(re.findall(r'NEEDED +(\S+)', headers)) - {library.name for library in libraries}:
            self.assertRegex(name, r'ld-linux|lib(c|m|dl|rt|pthread|resolv)\.so')

    def test_debian_packages_depend_on_libraries_that_are_loaded_later(self):
        for package in 'riparium', 'ripariumctl':
            depends = run('dpkg-deb', '--field', artifact(f'{package}_*.deb'), 'Depends')
            for library in 'libssl3', 'librdkafka1', 'libcurl4', 'libarchive13':
                self.assertIn(library, depends)

    def test_the_debian_package_has_the_systemd_unit(self):
        files = run('dpkg-deb', '--contents', artifact('ripariumctl_*.deb'))
        self.assertIn('/usr/lib/systemd/user/riparium@.service', files)

    def test_debug_symbols_are_in_their_own_packages(self):
        for package in 'riparium', 'ripariumctl':
            run('dpkg-deb', '--extract', artifact(f'{package}_*.deb'), WORK / package)
            headers = run('readelf', '--sections', '--notes', WORK / package / 'usr/bin' / package)
            self.assertNotIn('.debug_info', headers)
            build_id = re.search(r'Build ID: (\w+)', headers)[1]
            self.assertIn(
                f'{build_id[:2]}/{build_id[2:]}.debug',
                run('dpkg-deb', '--contents', artifact(f'{package}-dbgsym_*')),
            )

    def test_the_wheel_works_in_a_fresh_virtual_environment(self):
        venv = WORK / 'venv'
        run('python3', '-m', 'venv', venv)
        run(venv / 'bin/pip', 'install', artifact('*.whl'), 'pytest')
        environment = {'PATH': f'{venv}/bin:/usr/bin', 'HOME': str(WORK)}
        self.assertIn(
            'orders',
            run(
                'ripariumctl',
                'run',
                '--topic',
                'orders',
                '--',
                'ripariumctl',
                'topic',
                'list',
                env=environment,
            ),
        )
        (WORK / 'test_fixture.py').write_text(
            'def test_cluster(kafka_cluster):\n    assert kafka_cluster.bootstrap_servers\n'
        )
        self.assertIn('1 passed', run('pytest', 'test_fixture.py', cwd=WORK, env=environment))


if __name__ == '__main__':
    unittest.main()
