"""Runs a step of reading a template in a child process, because a thread can be neither limited nor stopped. Called with store.lock."""

import gc
import os
import pathlib
import pickle
import resource
import signal
import threading

from . import operation, store

MAX_CPU_SECONDS = 30  # For all steps of a request. The largest YAML template needs several seconds.
MAX_ADDED_BYTES = 256 << 20
MAX_WAIT_SECONDS = 300  # Ends a child that needs a lock which another thread held at the fork.

free_children = threading.BoundedSemaphore(2)  # Bounds the memory and the CPU of concurrent requests.


def run(subject, step, cpu_seconds=MAX_CPU_SECONDS):
    """Returns step(), whose side effects are lost. It must not call the gateway. Raises ValueError, or OSError if no process can start."""
    current = operation.current.get()
    cpu_seconds = min(cpu_seconds, MAX_CPU_SECONDS - current.cpu_seconds)
    exhausted = ValueError(f'{subject} needs too much time or memory. Simplify it.')
    if cpu_seconds <= 0:
        raise exhausted

    with store.unlocked():
        free_children.acquire()
    try:
        content, status, usage = _fork_and_wait(step, cpu_seconds)
    finally:
        free_children.release()

    current.cpu_seconds += usage.ru_utime
    outcome = pickle.loads(content) if status == 0 else exhausted
    if isinstance(outcome, Exception):
        raise outcome
    return outcome


def _fork_and_wait(step, cpu_seconds):
    """Returns the pickled outcome, and the child's exit status and resource usage."""
    read_end, write_end = os.pipe()
    with open(read_end, 'rb') as reader, open(write_end, 'wb') as writer:
        child = os.fork()
        if child == 0:
            _run_child(step, writer, cpu_seconds)

        writer.close()
        with store.unlocked():
            content = reader.read()
            _, status, usage = os.wait4(child, 0)
    return content, status, usage


def _run_child(step, writer, cpu_seconds):
    try:
        # The child must not keep the emulator's sockets and file locks, or finalize its objects.
        gc.freeze()
        signal.set_wakeup_fd(-1)
        os.closerange(3, writer.fileno())
        os.closerange(writer.fileno() + 1, max(map(int, os.listdir('/proc/self/fd'))) + 1)
        _set_limits(cpu_seconds)

        pickle.dump(_outcome_of(step), writer)
        writer.flush()
        os._exit(0)
    finally:
        os._exit(1)


def _set_limits(cpu_seconds):
    size = (
        int(pathlib.Path('/proc/self/statm').read_text().split()[0]) * resource.getpagesize()
        + MAX_ADDED_BYTES
    )
    inherited, hard = resource.getrlimit(resource.RLIMIT_AS)
    if inherited == resource.RLIM_INFINITY or size < inherited:
        resource.setrlimit(resource.RLIMIT_AS, (size, hard))

    signal.pthread_sigmask(signal.SIG_SETMASK, ())
    for number in (signal.SIGVTALRM, signal.SIGALRM, signal.SIGTERM):
        signal.signal(number, signal.SIG_DFL)
    signal.setitimer(signal.ITIMER_VIRTUAL, cpu_seconds)
    signal.alarm(MAX_WAIT_SECONDS)


def _outcome_of(step):
    try:
        return step()
    except MemoryError:
        raise
    except ValueError as error:
        return error
    except Exception as error:  # Not every library's exceptions can be unpickled.
        return ValueError(str(error))
