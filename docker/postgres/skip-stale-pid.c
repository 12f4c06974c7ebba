/* Uses up the process IDs up to that in a stale postmaster.pid, before a node starts anything. Needs: PGDATA.
 *
 * A restarted container counts from 1 again, and runs everything as postgres. A thread of an agent would thus
 * get the former postmaster's ID far more often than after a reboot. PostgreSQL takes that thread for a running
 * server, so Patroni's crash recovery in single-user mode fails.
 *
 * The time that this takes is part of a measured recovery; a shell needs ten times as long for each ID. */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

/* A node has started long before it reaches this ID. */
static constexpr int limit = 500;

int main(void)
{
    const char *data = getenv("PGDATA");
    if (data == nullptr) {
        fputs("skip-stale-pid: PGDATA is not set\n", stderr);
        return 2;
    }
    FILE *file = chdir(data) == 0 ? fopen("postmaster.pid", "r") : nullptr;
    int stale;
    /* The ID is negative in single-user mode, and a power loss can damage the file. */
    if (file == nullptr || fscanf(file, "%8d", &stale) != 1 || abs(stale) > limit)
        return 0;
    pid_t child;
    do {
        child = vfork();
        if (child == 0)
            _exit(0);
        if (child < 0 || waitpid(child, nullptr, 0) < 0) {
            perror("skip-stale-pid");
            return 1;
        }
    } while (child < abs(stale));
    return 0;
}
