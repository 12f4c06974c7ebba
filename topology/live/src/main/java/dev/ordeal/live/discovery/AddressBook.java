package dev.ordeal.live.discovery;

import dev.ordeal.live.inspection.RunningPostgres;
import dev.ordeal.live.inspection.RunningService;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which service of a Compose copy has which address. */
final class AddressBook {
  private final Map<String, String> assigned = new HashMap<>();
  private final Map<String, String> virtual = new HashMap<>();
  private final Map<String, String> owners = new HashMap<>();
  private final Set<String> omitted = new HashSet<>();

  AddressBook(List<ServiceState> states, Collection<RunningService> running) {
    for (ServiceState state : states) {
      owners.put(state.service(), state.definition().networkOwner().orElse(state.service()));
    }
    states.stream()
        .filter(each -> each.omission().isPresent())
        .forEach(each -> omitted.add(each.service()));
    Map<String, String> servers = new HashMap<>();
    running.stream()
        .filter(service -> !RunningPostgres.in(service).isEmpty())
        .forEach(service -> servers.putIfAbsent(owner(service.name()), service.name()));
    owners.replaceAll((_, owner) -> servers.getOrDefault(owner, owner));
    for (ServiceState state : states) {
      state.definition().addresses().forEach(each -> assigned.put(each, owner(state.service())));
    }
    for (RunningService service : running) {
      service.addresses().stream()
          .filter(address -> !assigned.containsKey(address))
          .forEach(address -> virtual.put(address, owner(service.name())));
    }
  }

  /** The one that stands for all services in a network namespace: the server, else its owner. */
  String owner(String service) {
    return owners.getOrDefault(service, service);
  }

  /** The service that {@code from} reaches at {@code address}; empty if it is outside the copy. */
  Optional<String> service(String address, String from) {
    if (address.startsWith("127.") || address.equals(RunningService.Listener.ANY)) {
      return Optional.of(owner(from));
    }
    return Optional.ofNullable(assigned.getOrDefault(address, virtual.get(address)));
  }

  /** Whether {@code name} is that of a service that the copy does not run, and may not resolve. */
  boolean isOmitted(String name) {
    return omitted.contains(name);
  }

  /** Whether a program has added the address, and may move it to another service. */
  boolean isVirtual(String address) {
    return virtual.containsKey(address);
  }
}
