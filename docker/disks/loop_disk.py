"""An ext4 file system on a loop device that this process has attached."""

import errno
import fcntl
import os
import queue
import stat
import struct
import subprocess
import tempfile
import threading
import time

LOOP_MAJOR = 7
LOOP_CTL_GET_FREE = 0x4C82
LOOP_CONFIGURE = 0x4C0A
LOOP_GET_STATUS64 = 0x4C05
LO_FLAGS_AUTOCLEAR = 4
FIFREEZE = 0xC0045877
FITHAW = 0xC0045878
FS_IOC_SHUTDOWN = 0x8004587D
SHUTDOWN_WITHOUT_FLUSH = 2

ATTACH_ATTEMPTS = 50
UNMOUNT_SECONDS = 30
PROBE_SECONDS = 0.3


class Refused(OSError):
    """A descriptor does not belong to this disk."""


def run(*command: str) -> None:
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise OSError(f"{command[0]} failed: {done.stderr.strip()}")


def attach(image: int) -> tuple[str, int]:
    """Returns the path and a descriptor of a loop device, which the kernel detaches after its last user."""
    config = bytearray(304)
    struct.pack_into("I", config, 0, image)
    struct.pack_into("I", config, 60, LO_FLAGS_AUTOCLEAR)
    with open("/dev/loop-control", "rb") as control:
        for _ in range(ATTACH_ATTEMPTS):
            number = fcntl.ioctl(control, LOOP_CTL_GET_FREE)
            path = f"/dev/loop{number}"
            if not os.path.exists(path):
                # The minor number differs from this one if loop devices can have partitions.
                with open(f"/sys/block/loop{number}/dev", encoding="ascii") as numbers:
                    os.mknod(path, stat.S_IFBLK | 0o600, os.makedev(LOOP_MAJOR, int(numbers.read().split(":")[1])))
            device = os.open(path, os.O_RDWR)
            try:
                fcntl.ioctl(device, LOOP_CONFIGURE, config)
                return path, device
            except OSError as error:
                os.close(device)
                if error.errno != errno.EBUSY:
                    raise
    raise OSError("other processes took every free loop device")


class LoopDisk:
    """Stays mounted here, so that unsynced writes stay unsynced when a member's container ends."""

    def __init__(self, folder: str, megabytes: int) -> None:
        self.folder = folder
        self.frozen = False
        self.failed = False
        self.root: int | None = None
        # Without a name, the image cannot be left behind.
        self.image, name = tempfile.mkstemp(dir="/images")
        os.unlink(name)
        os.ftruncate(self.image, megabytes << 20)
        run("mkfs.ext4", "-q", "-b4096", "-m0", "-E", "root_owner=999:999,assume_storage_prezeroed=1,nodiscard",
            f"/proc/{os.getpid()}/fd/{self.image}")
        self.path, self.device = attach(self.image)
        os.makedirs(folder)
        self.mount()
        os.rmdir(f"{folder}/lost+found")
        # Each store has another user.
        os.chmod(folder, 0o777)

    def mount(self) -> None:
        run("mount", "-t", "ext4", self.path, self.folder)
        self.root = os.open(self.folder, os.O_RDONLY | os.O_DIRECTORY)

    def control(self, request: int, argument: int = 0) -> None:
        """On another file system these requests would stop the user's machine, so the descriptor is checked."""
        root = self.root
        if root is None:
            raise Refused(f"{self.folder} is not mounted")
        holder = os.fstat(root).st_dev
        if os.major(holder) != LOOP_MAJOR:
            raise Refused(f"{self.folder} is not on a loop device")
        if holder != os.fstat(self.device).st_rdev:
            raise Refused(f"{self.folder} is on another loop device")
        image = os.fstat(self.image)
        backing = struct.unpack_from("QQ", fcntl.ioctl(self.device, LOOP_GET_STATUS64, bytes(232)))
        if backing != (image.st_dev, image.st_ino):
            raise Refused(f"the loop device of {self.folder} has another image")
        fcntl.ioctl(root, request, struct.pack("I", argument))

    def freeze(self) -> None:
        self.control(FIFREEZE)
        self.frozen = True

    def thaw(self) -> None:
        if self.frozen:
            self.control(FITHAW)
            self.frozen = False

    def fail(self) -> None:
        """Discards what was not synced. All access fails from now on, also that which a freeze has blocked."""
        try:
            if not self.failed:
                self.control(FS_IOC_SHUTDOWN, SHUTDOWN_WITHOUT_FLUSH)
                self.failed = True
        finally:
            self.thaw()

    def remount(self) -> None:
        """Replays the journal, which the kernel does only after all other mounts have gone."""
        if self.root is not None:
            os.close(self.root)
            self.root = None
            run("umount", "--lazy", "--no-canonicalize", self.folder)
        deadline = time.monotonic() + UNMOUNT_SECONDS
        while self.is_mounted():
            if time.monotonic() > deadline:
                raise OSError(f"timed out waiting for the other mounts of {self.path} to go")
            time.sleep(0.02)
        self.mount()
        self.failed = False

    def is_mounted(self) -> bool:
        try:
            os.close(os.open(self.path, os.O_RDONLY | os.O_EXCL))
            return False
        except OSError as error:
            if error.errno != errno.EBUSY:
                raise
            return True

    def sync(self) -> None:
        run("sync", "--file-system", self.folder)

    def probe(self) -> str:
        """What happens to a new file: `created`, `blocked`, or the name of the error."""
        results: queue.Queue[str] = queue.Queue()

        def create() -> None:
            try:
                os.close(os.open(self.folder, os.O_TMPFILE | os.O_WRONLY))
                results.put("created")
            except OSError as error:
                results.put(errno.errorcode.get(error.errno or 0, "unknown"))

        threading.Thread(target=create, daemon=True).start()
        try:
            return results.get(timeout=PROBE_SECONDS)
        except queue.Empty:
            return "blocked"
