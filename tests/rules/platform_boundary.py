"""Only the .cpp files of engine/platform use the operating system (decision 0121). Tests are exempt.

Asio, Qt and the standard library include system headers themselves, so the names in the code are checked too.
"""

import re

import source

SYSTEM_HEADER = re.compile(r'(?:sys|linux|asm|bits|net|netinet|arpa)/.*|\w+\.h')
LIBRARY_HEADER = re.compile(r'(?:archive|cbor|crc|lz4|snappy|sqlite3|zlib|zstd)\w*\.h')
SYSTEM_PATH = re.compile(r'(?<![\w/.}])/(?:proc|sys)(?=[/"])')

# Functions of zlib and of the C library that only compute. engine/docs/porting.md lists the latter.
COMPUTING = (
    'compress|uncompress|tolower|toupper|memmem|strdup|strcasecmp|timegm|localtime_r'
    '|newlocale|uselocale|iswalnum_l|iswspace_l|towupper_l'
)
SYSTEM_NAME = re.compile(
    rf"""
    (?<![\w>]) (?<!decltype\(&) (?:(?<=void\))|(?<!\))) :: (?!(?:{COMPUTING})\b) [a-z_][a-z_0-9]* (?=\s*[(,)])
  | (?<![\w.>:]) (?:
        (?: prctl | syscall | ioctl | fcntl | flock | v?fork | exec[lv]p?e? | waitp?id | get(?:p?pid|e?[ug]id|rusage|addrinfo)
          | [gs]et(?:rlimit|sockopt|priority|sid|pgid) | (?:un)?setenv | sysconf | isatty | mallopt | malloc_trim | m(?:un)?map
          | (?:signal|event|timer|mem)fd\w* | sig(?:action|\w+set|procmask|wait) | sendfile | (?:send|recv)msg | fallocate
          | dl(?:open|sym|close) | (?:u|nano)sleep | sched_\w+ | madvise | getrandom | gettid | gethostname | getpw\w+
          | (?:open|mkdir|unlink|rename)at | (?:mk|rm|open|read)dir | readlink | realpath | f?statv?fs | statx | syncfs
          | umask | uname | popen | pipe2 | dup[23] | socketpair | killpg | _exit | tc[gs]etattr
          | fsync | f?chmod | [fl]stat | mk[sd]temp | clock_gettime | inet_\w+ | hton[sl] | ntoh[sl] ) (?=\()
      | (?: pthread | epoll | inotify ) _\w+ | posix_(?!disk)\w+
      | (?: MSG | SO | SOL | SOCK | AF | IPPROTO | O | RLIMIT | PR | SA ) _[A-Z_0-9]+
      | LOCK_(?:SH|EX|NB|UN) | S_I[A-Z]+ | [FRWX]_OK | POLL(?:IN|OUT|HUP|RDHUP|ERR) | STD[A-Z]+_FILENO
      | SIG(?:HUP|QUIT|PIPE|CHLD|KILL|STOP|CONT|USR[12]|ALRM|WINCH)
      | (?: pid | uid | ssize | off | mode | sigset | socklen ) _t | sockaddr_\w+ | iovec | pollfd | environ | __linux__
    ) \b""",
    re.X,
)


def violations(path, text, code):
    """(line, message) for a C++ file. `code` is `text` without comments and literals."""
    is_implementation = path.parts[:2] == ('engine', 'platform') and path.suffix == '.cpp'
    if is_implementation or path.parts[0] == 'tests':
        return
    advice = 'only the .cpp files of engine/platform use the operating system'

    for line, name, quoted in source.includes(text):
        if not quoted and SYSTEM_HEADER.fullmatch(name) and not LIBRARY_HEADER.fullmatch(name):
            yield line, f'<{name}>: {advice}'

    for match in SYSTEM_NAME.finditer(code):
        yield source.line_of(code, match.start()), f'{match[0]}: {advice}'

    if '/proc' in text or '/sys' in text:
        for literal in source.LITERALS.finditer(text):
            is_comment = literal[0].startswith('/')
            if not is_comment and (match := SYSTEM_PATH.search(literal[0])):
                yield source.line_of(text, literal.start()), f'{match[0]}: {advice}'
