package dev.ordeal.live.discovery;

/**
 * Why no session could be opened.
 *
 * @param message that of the server or the driver
 * @param refused whether every known login was refused; otherwise the server was not available
 */
record Failure(String message, boolean refused) {}
