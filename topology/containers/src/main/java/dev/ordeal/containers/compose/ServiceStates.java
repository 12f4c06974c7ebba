package dev.ordeal.containers.compose;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.compose.ComposeProject.Model;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.live.discovery.ServiceState;
import dev.ordeal.live.discovery.ServiceState.Definition;
import dev.ordeal.live.discovery.ServiceState.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Asks the engine for the state of each service of a Compose copy.
 *
 * @param original the user's project in Compose's normalized form
 */
record ServiceStates(ContainerEngine engine, CopyContainers copy, JsonNode original) {
  /** All services, with those that the copy omits, in the order of their names. */
  List<ServiceState> all() {
    SortedMap<String, String> omitted = copy.omitted();
    SortedMap<String, ServiceState> states = new TreeMap<>();
    containers()
        .forEach((service, id) ->
            states.put(service, state(service, engine.client().inspectContainerCmd(id).exec())));
    omitted.forEach((service, reason) ->
        states.put(
            service,
            new ServiceState(
                service,
                Status.CREATED,
                OptionalLong.empty(),
                0,
                Optional.of(reason),
                Optional.ofNullable(states.get(service))
                    .map(ServiceState::definition)
                    .orElseGet(() -> omitted(service)))));
    return List.copyOf(states.values());
  }

  /** The ID of each service's container. */
  Map<String, String> containers() {
    return CopyContainers.list(engine, copy.id()).stream()
        .filter(each -> !each.getLabels().containsKey(CopiedProject.HELPER))
        .collect(
            Collectors.toMap(
                each -> each.getLabels().getOrDefault("com.docker.compose.service", ""),
                Container::getId));
  }

  private ServiceState state(String service, InspectContainerResponse container) {
    var state = container.getState();
    var health = state.getHealth();
    Status status =
        switch (String.valueOf(state.getStatus())) {
          case "created" -> Status.CREATED;
          case "restarting" -> Status.RESTARTING;
          case "running", "paused" ->
              health != null && "starting".equals(health.getStatus())
                  ? Status.STARTING
                  : Status.RUNNING;
          default -> Status.EXITED;
        };
    Long code = state.getExitCodeLong();
    var configuration = container.getConfig();
    String owner = new Dependencies(copy.model()).networkOf(service);
    return new ServiceState(
        service,
        status,
        code == null ? OptionalLong.empty() : OptionalLong.of(code),
        Optional.ofNullable(container.getRestartCount()).orElse(0),
        Optional.empty(),
        new Definition(
            line(configuration.getEntrypoint()) + "\n" + line(configuration.getCmd()),
            Stream.ofNullable(configuration.getEnv())
                .flatMap(Stream::of)
                .map(variable -> variable.split("=", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new)),
            Optional.ofNullable(container.getMounts()).map(List::size).orElse(0),
            addresses(service),
            published(service),
            Optional.of(owner).filter(other -> !other.equals(service))));
  }

  private static String line(String @Nullable [] words) {
    return words == null ? "" : String.join(" ", words);
  }

  /** Its image may be missing, so the name of the image stands in for the command in it. */
  private Definition omitted(String service) {
    JsonNode definition = original.path("services").path(service);
    String command =
        Stream.of("entrypoint", "command")
            .map(key ->
                definition
                    .path(key)
                    .valueStream()
                    .map(word -> Model.plain(word.asString("")))
                    .collect(Collectors.joining(" ")))
            .collect(Collectors.joining("\n"));
    String image = definition.path("image").asString("").replaceFirst("[:@][^/]*$", "");
    return new Definition(
        command + "\n" + image,
        new TreeSet<>(),
        -1,
        addresses(service),
        published(service),
        Optional.empty());
  }

  private List<String> addresses(String service) {
    return List.copyOf(copy.addresses().ofService(service).values());
  }

  private List<Integer> published(String service) {
    return original
        .path("services")
        .path(service)
        .path("ports")
        .valueStream()
        .filter(port -> port.path("protocol").asString("tcp").equals("tcp"))
        .map(port -> port.path("target").asInt(0))
        .toList();
  }
}
