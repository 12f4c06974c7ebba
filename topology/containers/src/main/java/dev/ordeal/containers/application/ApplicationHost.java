package dev.ordeal.containers.application;

import dev.ordeal.containers.engine.MemberContainer;

/**
 * The running container of an application.
 *
 * @param hasOwnLog false if the environment collects its log with those of the members
 * @param removal removes it, unless it belongs to the environment
 */
public record ApplicationHost(
    String address, MemberContainer container, boolean hasOwnLog, Runnable removal) {}
