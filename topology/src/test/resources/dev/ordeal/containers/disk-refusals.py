"""Prints what a disk does with descriptors that are not its own. No freeze or shutdown reaches the kernel."""

import fcntl
import os
import sys
from unittest import mock

sys.path.append("/usr/local/lib/ordeal")
import loop_disk

disk = loop_disk.LoopDisk("/volumes/one", 32)
other = loop_disk.LoopDisk("/volumes/other", 32)
real_ioctl = fcntl.ioctl


def ioctl(descriptor: int, request: int, argument: bytes) -> bytes:
    if request != loop_disk.LOOP_GET_STATUS64:
        raise OSError("the call would be made")
    return real_ioctl(descriptor, request, argument)


with mock.patch("fcntl.ioctl", ioctl):
    for changes in (
        {"root": None},
        {"root": os.open("/dev/shm", os.O_RDONLY)},
        {"root": other.root},
        {"root": other.root, "device": other.device},
        {"root": disk.root},
    ):
        errors = set()
        for action in disk.freeze, disk.fail:
            with mock.patch.multiple(disk, **changes):
                try:
                    action()
                except OSError as error:
                    errors.add(str(error))
        print(*errors)
