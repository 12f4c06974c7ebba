package dev.ordeal.evidence;

/**
 * How HAProxy checks the servers of the port for writes, with HAProxy's names and its defaults
 * filled in.
 *
 * @param inter the seconds between two checks of a server that is up
 * @param fastinter the same while a server is about to change its state
 * @param downinter the same while it is down
 * @param rise the good checks in a row that mark a server up
 * @param fall the failed checks in a row that mark it down
 * @param shutdownSessions whether its sessions are closed when it is marked down
 */
public record ProxyChecks(
    double inter,
    double fastinter,
    double downinter,
    int rise,
    int fall,
    boolean shutdownSessions) {}
