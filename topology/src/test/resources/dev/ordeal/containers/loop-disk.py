"""attach NAME | freeze NAME DEVICE SECONDS. Runs in the helper containers of LoopDisk."""
import fcntl
import gzip
import os
import shutil
import signal
import stat
import struct
import sys
import time

LOOP_MAJOR = 7
LOOP_CTL_GET_FREE = 0x4C82
LOOP_CONFIGURE = 0x4C0A
LO_FLAGS_AUTOCLEAR = 4
FS_IOC_GETFSLABEL = 0x81009431
FIFREEZE = 0xC0045877
FITHAW = 0xC0045878


def attach(name):
    """The device detaches itself when this process and the last mount are gone."""
    with gzip.open("/disk.gz") as packed, open(f"/image/{name}", "xb") as image:
        shutil.copyfileobj(packed, image)
    number = fcntl.ioctl(os.open("/dev/loop-control", os.O_RDWR), LOOP_CTL_GET_FREE)
    device = f"/dev/loop{number}"
    os.mknod(device, stat.S_IFBLK | 0o600, os.makedev(LOOP_MAJOR, number))
    config = bytearray(304)
    struct.pack_into("I", config, 0, os.open(f"/image/{name}", os.O_RDWR))
    struct.pack_into("I", config, 60, LO_FLAGS_AUTOCLEAR)
    fcntl.ioctl(os.open(device, os.O_RDWR), LOOP_CONFIGURE, config)  # EBUSY if it is taken
    print(device, flush=True)
    time.sleep(1800)


def open_own(name, device):
    """Checks the descriptor that gets the ioctl: on a plain volume it would freeze the host's disk."""
    disk = os.open("/disk", os.O_RDONLY | os.O_DIRECTORY)
    number = os.fstat(disk).st_dev
    if os.major(number) != LOOP_MAJOR or device != f"/dev/loop{os.minor(number)}":
        sys.exit("refused: another device")
    with open(f"/sys/dev/block/{LOOP_MAJOR}:{os.minor(number)}/loop/backing_file") as backing:
        if not backing.read().strip().endswith(f"/{name}"):
            sys.exit("refused: another image")
    if fcntl.ioctl(disk, FS_IOC_GETFSLABEL, bytes(256)).rstrip(b"\0") != name.encode():
        sys.exit("refused: another label")
    return disk


def freeze(name, device, seconds):
    """Thaws at SIGTERM, or after the time."""
    disk, limit = open_own(name, device), float(seconds)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    fcntl.ioctl(disk, FIFREEZE, 0)
    try:
        open("/frozen", "x").close()
        signal.sigtimedwait([signal.SIGTERM], limit)
    finally:
        fcntl.ioctl(disk, FITHAW, 0)


{"attach": attach, "freeze": freeze}[sys.argv[1]](*sys.argv[2:])
