package dev.ordeal.simulation.postgres;

import java.util.OptionalLong;

/**
 * One record of the WAL, from {@code start} to {@code end} in bytes.
 *
 * @param committedAt the virtual time of its commit in nanoseconds; empty if it is no commit
 */
record WalRecord(int timeline, long start, long end, WalChange change, OptionalLong committedAt) {}
