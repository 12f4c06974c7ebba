package dev.ordeal.live.inspection;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;

/** A PostgreSQL server in a service, and what can be learned about it without a login. */
public record RunningPostgres(RunningService service, RunningProcess postmaster) {
  /** The servers in {@code service}, the oldest first. */
  public static List<RunningPostgres> in(RunningService service) {
    List<RunningProcess> servers =
        service.processes().stream().filter(each -> each.command().isServer()).toList();
    return servers.stream()
        .filter(each -> servers.stream().noneMatch(parent -> parent.pid() == each.parent()))
        .map(each -> new RunningPostgres(service, each))
        .toList();
  }

  /** Its sockets; none, or only one on the loopback interface, while an image initializes it. */
  public List<RunningService.Listener> listeners() {
    return service.listeners().stream().filter(each -> each.process().equals(postmaster)).toList();
  }

  /** What the servers of one cluster share. A postmaster works in its data directory. */
  public Optional<String> systemIdentifier() {
    return service
        .bytes(postmaster, "global/pg_control")
        .filter(control -> control.length >= Long.BYTES)
        .map(control -> ByteBuffer.wrap(control).order(ByteOrder.LITTLE_ENDIAN).getLong())
        .map(Long::toUnsignedString);
  }

  /** The name of the system user that runs it, which is initdb's default for the superuser. */
  Optional<String> systemUser() {
    return account().map(fields -> fields.getFirst());
  }

  /** The home directory of that user. */
  Optional<String> home() {
    return account().map(fields -> fields.get(5));
  }

  private Optional<List<String>> account() {
    return service.file(postmaster, "/etc/passwd").stream()
        .flatMap(String::lines)
        .map(line -> List.of(line.split(":", -1)))
        .filter(fields -> fields.size() > 5)
        .filter(fields -> fields.get(2).equals(Integer.toUnsignedString(postmaster.uid())))
        .findFirst();
  }
}
