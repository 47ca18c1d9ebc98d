"""Rebuilds programs of a build folder with some sources replaced, without modifying the existing build
outputs.
"""

import pathlib
import re
import subprocess

RULES = """builddir = {folder}
rule compile
  command = $command
  depfile = $out.d
  deps = gcc
  description = compile $what
rule link
  command = $command
  description = link $what
"""


class Overlay:
    """`build` is a CMake folder for Ninja. All new files go into `folder`."""

    def __init__(self, build, folder, flags):
        self.build, self.folder, self.flags = build, folder, flags
        self.moved = {}  # Maps a path in the original build commands to its replacement.
        self.steps = []

    def change(self, path, text):
        """Replaces the text of a source file in the overlay."""
        place = self.folder / 'sources' / str(path).strip('/')
        place.parent.mkdir(parents=True, exist_ok=True)
        if not place.exists() or place.read_text() != text:  # Keep the timestamp, so that Ninja can skip it.
            place.write_text(text)
        self.moved[str(path)] = str(place)

    def programs(self, paths, jobs):
        """Builds the programs and returns {original path: overlay path}. Raises CalledProcessError with the
        compiler output.
        """
        names = {path: str(pathlib.Path(path).relative_to(self.build)) for path in paths}
        listed = subprocess.run(
            ['ninja', '-C', self.build, '-t', 'commands', *names.values()],
            check=True,
            capture_output=True,
            text=True,
        )
        for command in dict.fromkeys(listed.stdout.splitlines()):
            self.follow(command)

        script = self.folder / 'build.ninja'
        script.write_text('\n'.join([RULES.format(folder=self.folder), *self.steps, '']))
        subprocess.run(
            ['ninja', '-C', self.build, '-j', str(jobs), '-k', '0', '-f', script],
            check=True,
            capture_output=True,
            text=True,
        )

        return {path: self.moved.get(name, path) for path, name in names.items()}

    def follow(self, command):
        """Repeats a build command in the overlay if one of its inputs was replaced. Its output then counts as
        replaced.
        """
        words = command.split()
        compiles = '-c' in words
        if compiles:
            self.look_into(words[words.index('-c') + 1])
        if not any(word in self.moved for word in words):
            return

        output = words[words.index('-o' if '-o' in words else 'qc') + 1]
        inputs = dict.fromkeys(
            self.moved.get(word, word)
            for word in words
            if word != output and (word in self.moved or word.endswith(('.o', '.a')))
        )
        made = self.moved[output] = str(self.folder / output)
        pathlib.Path(made).parent.mkdir(parents=True, exist_ok=True)

        if compiles:
            self.moved[words[words.index('-MF') + 1]] = made + '.d'
            command = command.replace(' -c ', f' {" ".join(self.flags)} -c ', 1)
        for word in set(words) & set(self.moved):
            command = re.sub(rf'(?<!\S){re.escape(word)}(?!\S)', lambda _, new=self.moved[word]: new, command)

        self.steps.append(
            f'build {made}: {"compile" if compiles else "link"} {" ".join(inputs)}\n'
            f'  command = {command.replace("$", "$$")}\n  what = {output}'
        )

    def look_into(self, path):
        """Rewrites a unity batch file to include the replaced sources."""
        if path in self.moved or '/Unity/' not in path:
            return
        before = pathlib.Path(self.build, path).read_text()
        text = re.sub(r'#include "([^"]+)"', lambda m: f'#include "{self.moved.get(m[1], m[1])}"', before)
        if text != before:
            self.change(path, text)
