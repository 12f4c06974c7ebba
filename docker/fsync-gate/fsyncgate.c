/* Runs a command each of whose fsync and fdatasync waits for the milliseconds written in a file:
 *
 *     fsync-gate FILE COMMAND…
 *
 * For programs that call the kernel themselves, as those in Go do: a preloaded library (slow-fsync)
 * never sees their calls. Here a seccomp filter reports them to a child, which lets the kernel run
 * each one after its time. They wait side by side: each call takes so much longer, whatever the
 * others do. All other system calls pass the filter.
 *
 * The command takes the place of this process, so that signals and its end go the usual way. The
 * file is read while calls wait too, so a fault that heals ends their wait. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define MILLISECOND 1000000LL

/* More calls at a time than these pass without a wait; etcd makes two or three. */
#define MOST 64

static struct {
    __u64 id;
    __u32 thread;
    long long since;
} calls[MOST];
static int waiting;

static long long now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000 * MILLISECOND + time.tv_nsec;
}

static long long delay(const char *control)
{
    int file = open(control, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return 0;
    char text[16];
    ssize_t length = read(file, text, sizeof text);
    close(file);
    long long milliseconds = 0;
    for (ssize_t i = 0; i < length && text[i] >= '0' && text[i] <= '9' && i < 7; i++)
        milliseconds = 10 * milliseconds + (text[i] - '0');
    return milliseconds * MILLISECOND;
}

/* Fails for a call that a signal interrupted. The kernel repeats that one, and reports it again. */
static void let_pass(int filter, __u64 id)
{
    struct seccomp_notif_resp answer = {.id = id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    ioctl(filter, SECCOMP_IOCTL_NOTIF_SEND, &answer);
}

static void take_call(int filter)
{
    struct seccomp_notif call;
    memset(&call, 0, sizeof call);
    if (ioctl(filter, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0)
        return;
    /* A repeated call has waited before: Go's runtime may send its threads signals all the time. */
    int place = 0;
    while (place < waiting && calls[place].thread != call.pid)
        place++;
    if (place == MOST) {
        let_pass(filter, call.id);
        return;
    }
    if (place == waiting) {
        calls[waiting].thread = call.pid;
        calls[waiting].since = now();
        waiting++;
    }
    calls[place].id = call.id;
}

/* Returns the milliseconds until the next call may pass, or -1 if none waits. */
static int let_pass_what_waited(int filter, const char *control)
{
    /* So that a new delay counts soon. */
    long long next = 20 * MILLISECOND;
    long long limit = delay(control);
    for (int place = 0; place < waiting;) {
        long long left = calls[place].since + limit - now();
        if (left <= 0) {
            let_pass(filter, calls[place].id);
            calls[place] = calls[--waiting];
        } else {
            next = left < next ? left : next;
            place++;
        }
    }
    return waiting == 0 ? -1 : (int)(next / MILLISECOND) + 1;
}

static void keep_gate(int filter, const char *control)
{
    struct pollfd reported = {.fd = filter, .events = POLLIN};
    int timeout = -1;
    for (;;) {
        if (poll(&reported, 1, timeout) > 0)
            take_call(filter);
        timeout = let_pass_what_waited(filter, control);
    }
}

static int install_filter(void)
{
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 1, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog program = {.len = sizeof rules / sizeof *rules, .filter = rules};
    /* Without this only root may install a filter. */
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0)
        return -1;
    return (int)syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &program);
}

static int fail(const char *what)
{
    fprintf(stderr, "fsync-gate: %s: %s\n", what, strerror(errno));
    return 125;
}

int main(int count, char **arguments)
{
    if (count < 3) {
        fputs("usage: fsync-gate FILE COMMAND...\n", stderr);
        return 2;
    }
    int filter = install_filter();
    if (filter < 0)
        return fail("seccomp");
    switch (fork()) {
    case -1:
        return fail("fork");
    case 0:
        /* It ends with the command, and by no signal of a terminal before. */
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        setsid();
        keep_gate(filter, arguments[1]);
    }
    /* The command does not inherit the open filter: only the child answers its calls. */
    execvp(arguments[2], arguments + 2);
    return fail(arguments[2]);
}
