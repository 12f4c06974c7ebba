package dev.ordeal.live.discovery;

/**
 * Why discovery could not open a database session at a port.
 *
 * @param message that of the server or the driver
 * @param refused whether every known login was refused; otherwise the server was not available
 */
record Failure(String message, boolean refused) {}
