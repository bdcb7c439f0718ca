"""Runs the programs and servers that the tests need. Every server listens on 127.0.0.1."""
import contextlib
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
_taken_ports = set()


def program(name):
    path = shutil.which(name)
    if path is None:
        raise AssertionError(f'{name} is not on the PATH; deploy/README.md says how to install it')
    return path


def attempt(name, *arguments, **options):
    command = [program(str(name)), *map(str, arguments)]
    return subprocess.run(command, capture_output=True, text=True, timeout=1800, **options)


def run(name, *arguments, **options):
    """Returns the standard output of a program that must succeed."""
    result = attempt(name, *arguments, **options)
    if result.returncode != 0:
        raise AssertionError(f'{name} exited with {result.returncode}:\n{result.stdout[-4000:]}{result.stderr[-4000:]}')
    return result.stdout


def free_port():
    """Returns a port below the range of outgoing connections, which could take it before its server starts."""
    while True:
        port = 20000 + int.from_bytes(os.urandom(2), 'big') % 10000
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(('127.0.0.1', port))
            if port not in _taken_ports:
                _taken_ports.add(port)
                return port


class Servers:
    """A temporary folder and the processes that use it. Closing stops them in reverse order."""

    def __init__(self):
        self.folder = Path(tempfile.mkdtemp(prefix='yike-check-'))
        self.folder.chmod(0o755)
        self._running = {}

    def start(self, name, command, **options):
        with open(self.folder / f'{name}.log', 'w') as log:
            self._running[name] = subprocess.Popen(
                [program(str(command[0])), *map(str, command[1:])], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                start_new_session=True, **{'cwd': self.folder, **options})

    def log(self, name):
        """The end of a log. A line of JSON can hold a whole stack trace, so each line is shortened."""
        lines = (self.folder / f'{name}.log').read_text(errors='replace').splitlines()
        return '\n'.join(line[:2000] for line in lines[-20:])

    def wait_for(self, description, condition, seconds=600):
        """Returns the condition's first true value. Fails as soon as a server has exited."""
        deadline = time.monotonic() + seconds
        while not (value := condition()):
            for name, process in self._running.items():
                if process.poll() is not None:
                    raise AssertionError(f'{name} exited with {process.returncode}:\n{self.log(name)}')
            if time.monotonic() > deadline:
                raise AssertionError(f'timed out waiting for {description}')
            time.sleep(0.5)
        return value

    def close(self):
        for process in reversed(self._running.values()):
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        shutil.rmtree(self.folder)
