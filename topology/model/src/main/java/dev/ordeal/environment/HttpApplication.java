package dev.ordeal.environment;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An application that runs in a container, and is called by HTTP. In its texts, {@code ${NUMBER}}
 * stands for the number of a call.
 *
 * @param container its image, or a service of the Compose project
 * @param ready the path that answers with a status below 400 once it has started
 * @param readBack a query for the stored numbers, one in each row
 */
public record HttpApplication(
    Container container,
    int port,
    Optional<String> ready,
    Request request,
    Optional<String> readBack) {
  /** Where it runs. */
  public sealed interface Container {}

  /**
   * @param variables their values may refer to the connection, as {@code ${JDBC_URL}}
   */
  public record Image(String name, List<String> command, SortedMap<String, String> variables)
      implements Container {}

  public record Service(String name) implements Container {}

  /**
   * @param path begins with one slash, so that it names no other host
   */
  public record Request(
      String method, String path, SortedMap<String, String> headers, String body) {}
}
