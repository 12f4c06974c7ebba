"""Keeps the disks of one environment, mounted below /volumes.

Reads `free`, `create NAME MEGABYTES` and `ACTION NAME` from standard input, and answers each line with a status
and a text. It thaws and releases all disks when its input ends, which also happens when Ordeal is killed.
"""

import os
import select
import shutil
import signal
import sys
from collections.abc import Callable, Iterator

from loop_disk import LoopDisk

FIRST_COMMAND_SECONDS = 120
ACTIONS: dict[str, Callable[[LoopDisk], str | None]] = {
    "freeze": LoopDisk.freeze,
    "thaw": LoopDisk.thaw,
    "fail": LoopDisk.fail,
    "remount": LoopDisk.remount,
    "sync": LoopDisk.sync,
    "probe": LoopDisk.probe,
    "list": lambda disk: " ".join(os.listdir(disk.folder)),
}


def commands() -> Iterator[list[str]]:
    """A signal ends them too, but never interrupts one: a freeze would otherwise go unrecorded."""
    signaled, wakeup = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)
    signal.set_wakeup_fd(wakeup)
    for number in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
        signal.signal(number, lambda *_: None)
    limit: int | None = FIRST_COMMAND_SECONDS
    with open(0, "rb", buffering=0) as lines:
        while select.select([0, signaled], [], [], limit)[0] == [0] and (line := lines.readline()):
            limit = None
            yield line.decode().split()


def perform(disks: dict[str, LoopDisk], words: list[str]) -> str:
    match words:
        case ["free"]:
            return str(shutil.disk_usage("/images").free >> 20)
        case ["create", name, megabytes]:
            disks[name] = LoopDisk(f"/volumes/{name}", int(megabytes))
            return disks[name].path
        case [action, name] if action in ACTIONS and name in disks:
            return ACTIONS[action](disks[name]) or ""
    raise OSError(f"invalid command: {words}")


def main() -> None:
    disks: dict[str, LoopDisk] = {}
    try:
        for words in commands():
            try:
                answer = f"0 {perform(disks, words)}"
            except OSError as error:
                answer = f"1 {error}"
            print(answer.replace("\n", " "), flush=True)
    finally:
        errors = []
        for disk in disks.values():
            try:
                # It also spares writing data that is about to be deleted.
                disk.fail()
            except OSError as error:
                errors.append(error)
        print(*errors, file=sys.stderr)


if __name__ == "__main__":
    main()
