package dev.ordeal.agent.postgres.control;

/** The operations on one server that others build on. */
public record ServerOperations(
    ServerComponents parts,
    ServerInspection inspection,
    ConfigurationReload reload,
    ServerStart start,
    ServerStop stop) {
  public static ServerOperations on(ServerComponents parts) {
    var reload = new ConfigurationReload(parts);
    return new ServerOperations(
        parts,
        new ServerInspection(parts),
        reload,
        new ServerStart(parts, reload),
        new ServerStop(parts));
  }
}
