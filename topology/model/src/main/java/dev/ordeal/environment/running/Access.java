package dev.ordeal.environment.running;

import java.util.List;

/**
 * How users on this machine connect to a running environment.
 *
 * @param name the prefix of its containers' names: {@code NAME-node1}
 */
public record Access(String name, List<Endpoint> endpoints, List<Login> logins) {
  public Access {
    endpoints = List.copyOf(endpoints);
    logins = List.copyOf(logins);
  }

  /**
   * The address of a service.
   *
   * @param part a member, or {@code Link.CLIENTS} for the endpoints of clients
   * @param address {@code host:port}, or a URL
   */
  public record Endpoint(String part, String service, String address) {}

  /**
   * A database or service user.
   *
   * @param password the name of the stored password, never the password itself
   */
  public record Login(String user, String where, String password) {}
}
