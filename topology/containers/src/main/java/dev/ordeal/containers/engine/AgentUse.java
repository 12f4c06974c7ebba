package dev.ordeal.containers.engine;

/**
 * The resource use of a node's agent process, excluding its guardian.
 *
 * @param use its resident memory and its CPU time
 * @param threads of the operating system
 * @param openFiles files, sockets and pipes
 */
public record AgentUse(PartUse use, int threads, int openFiles) {}
