package dev.ordeal.simulation.raft;

import org.jspecify.annotations.Nullable;

/**
 * An entry of the Raft log of a simulated store.
 *
 * @param command null in the first entry of a term
 * @param request identifies the waiting request at the member that proposed the entry; 0 for none
 */
record RaftEntry<C>(long term, @Nullable C command, long request) {}
