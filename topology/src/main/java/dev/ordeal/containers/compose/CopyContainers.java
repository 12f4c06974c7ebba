package dev.ordeal.containers.compose;

import com.github.dockerjava.api.model.Container;
import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.containers.engine.ExecAnswer;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.runtime.ContainerSet;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The containers of a copy with its networks and volumes. */
final class CopyContainers implements ContainerSet {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
  private static final Duration IMAGE_LIMIT = Duration.ofMinutes(30);
  private static final int REMOVALS = 5;
  private static final NodeName TOXIPROXY = new NodeName("toxiproxy");

  private final ContainerEngine engine;
  private final ComposePlan compose;
  private final String id;
  private final int diskMegabytes;
  private final Map<String, OwnNetwork> networks = new LinkedHashMap<>();
  private final List<DataVolume> volumes = new ArrayList<>();
  private final CopyAddresses addresses;
  private final CopiedProject project;
  private final ComposeUp up;
  private final StartWatch watch;
  private final PasswordMask mask;

  /**
   * Creates networks and volumes; the containers are created when they start.
   *
   * @param checkAbandoned throws if the start was abandoned
   * @throws EnvironmentFailed when the file cannot be copied, with the reason; nothing is left
   */
  CopyContainers(ContainerEngine engine, EnvironmentPlan plan, String id, Runnable checkAbandoned) {
    this.engine = engine;
    this.compose = plan.compose().orElseThrow();
    this.id = id;
    this.diskMegabytes = plan.diskMegabytes();
    AllowedProject allowed = allowed(read(compose));
    JsonNode model = allowed.model();
    var resources = new CopyResources(engine, compose, model);
    mask = new PasswordMask(compose, model);
    watch = new StartWatch(engine, id, new EndedServices(compose, model), mask);
    Map<String, String> labels = ContainerEngine.labels(id);
    try {
      addresses = new CopyAddresses(plan, model, createNetworks(model, labels));
      var settings =
          new CopiedProject.Settings(
              id,
              labels,
              plan.images().toxiproxy(),
              resources::declaredVolumes,
              resources::hasImage);
      project = new CopiedProject(plan, allowed, settings, addresses);
      up =
          ComposeUp.of(
              compose,
              id,
              project.model(),
              () -> {
                checkAbandoned.run();
                watch.check();
              });
      for (String volume : project.ownVolumes()) {
        volumes.add(DataVolume.createForAnyImage(engine, id + "-" + volume, diskMegabytes, labels));
      }
    } catch (RuntimeException e) {
      remove();
      throw e;
    }
  }

  private static JsonNode read(ComposePlan compose) {
    try {
      return CopyRequirements.read(compose);
    } catch (ComposeFailed e) {
      throw new EnvironmentFailed(compose.file() + ": " + e.getMessage(), e);
    }
  }

  /** Repeats the check: tests and scenarios without {@code --environment} have not run it. */
  private AllowedProject allowed(JsonNode original) {
    var problems = new Problems();
    AllowedProject allowed = CopyRequirements.check(engine, compose, original, problems);
    if (!problems.isEmpty()) {
      throw new EnvironmentFailed(
          problems.inOrder().stream().map(Problem::toString).collect(Collectors.joining("\n")));
    }
    return allowed;
  }

  private SortedMap<String, Ipv4Range> createNetworks(JsonNode model, Map<String, String> labels) {
    SortedMap<String, Ipv4Range> ranges = new TreeMap<>();
    for (JsonNode service : model.path("services")) {
      for (String network : CopyAddresses.networksOf(service)) {
        ranges.computeIfAbsent(network, name -> create(model, name, labels));
      }
    }
    return ranges;
  }

  /** Addresses that the file fixes may be in other files too, so their network keeps its subnet. */
  private Ipv4Range create(JsonNode model, String network, Map<String, String> labels) {
    String name = CopiedProject.networkName(id, network);
    if (!CopyRequirements.hasFixedAddresses(model, network)) {
      OwnNetwork created = OwnNetwork.createInternal(engine, name, labels);
      networks.put(network, created);
      return created.range();
    }
    Ipv4Range range = Ipv4Range.parse(CopyRequirements.subnet(model, network));
    try {
      networks.put(network, OwnNetwork.createInternal(engine, name, labels, range));
    } catch (EnvironmentFailed e) {
      throw new EnvironmentFailed(
          "%s: network '%s': %s".formatted(compose.file(), network, e.getMessage()), e);
    }
    return range;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public CopyAddresses addresses() {
    return addresses;
  }

  @Override
  public MemberContainer toxiproxy() {
    return container(TOXIPROXY);
  }

  @Override
  public MemberContainer member(NodeName name) {
    if (!compose.members().containsKey(name.value())) {
      throw new IllegalArgumentException("no member '" + name + "' in this environment");
    }
    return container(name);
  }

  PasswordMask mask() {
    return mask;
  }

  SharedProcesses processes(NodeName node) {
    return new SharedProcesses(member(node), container(new NodeName(node + "-processes")));
  }

  NamespacePlug plug(NodeName member) {
    return new NamespacePlug(networkOwner(member.value()));
  }

  private MemberContainer networkOwner(String member) {
    return container(new NodeName(member + "-network"));
  }

  private MemberContainer container(NodeName name) {
    OwnNetwork any = networks.values().iterator().next();
    return MemberContainer.existing(engine, any, name, CopiedProject.container(id, name));
  }

  /** Where Toxiproxy's container mounts the volume that holds {@code folder} of {@code node}. */
  Optional<String> volumeFolder(NodeName node, Path folder) {
    return project
        .volumes()
        .holding(addresses.member(node.value()).service(), folder)
        .map(path -> "/volumes/" + path.getName(0));
  }

  @Override
  public void checkStart() {
    watch.check();
  }

  @Override
  public EnvironmentFailed explained(EnvironmentFailed failure) {
    return watch.explained(failure);
  }

  /**
   * Starts Toxiproxy and the owners of the network namespaces, loads their firewall, and takes the
   * snapshots of read-only mounts. None of the user's services may be running yet.
   */
  void startFoundation(Duration limit) {
    up.start(limit, project.foundation());
    String firewall =
        CopyFirewall.table(networks.values().stream().map(OwnNetwork::range).toList());
    Parallel.forEach(project.networkOwners(), owner -> load(owner, firewall));
    project
        .volumes()
        .inputs()
        .fill(
            container(new NodeName(CopiedProject.INPUTS)),
            diskMegabytes,
            CopyRequirements.memberServices(compose));
  }

  /** Sends the members' connections through the links, which have to listen. */
  void redirect() {
    load(toxiproxy().id(), addresses.linksInEveryNetwork());
    Parallel.forEach(
        List.copyOf(compose.members().keySet()),
        member ->
            load(
                networkOwner(member).id(),
                addresses.redirects(member) + addresses.arrivals(member)));
  }

  private void load(String owner, String table) {
    ExecAnswer answer = engine.exec(owner, "root", CALL_LIMIT, "nft", table);
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not load nftables rules in container %s: %s; check that the kernel supports nftables"
              .formatted(owner, answer.describe().lines().findFirst().orElse("")));
    }
  }

  /** Creates the containers of the user's services, which may take a build of their images. */
  void createMembers() {
    up.create(IMAGE_LIMIT);
  }

  /** Starts the user's services, in the order of their dependencies. */
  void startMembers(Duration limit) {
    up.start(limit, List.of());
  }

  /** Removes the user's services and empties the volumes; their networks stay. */
  void removeMembers() {
    Parallel.forEach(
        all().stream().filter(container -> !isFoundation(container)).toList(),
        container -> remove(container.getId()));
    if (!volumes.isEmpty()) {
      ExecAnswer emptied =
          toxiproxy().exec("root", CALL_LIMIT, "find", "/volumes", "-mindepth", "2", "-delete");
      if (!emptied.ok()) {
        throw new EnvironmentFailed(
            "could not empty the volumes of the copy: " + emptied.describe());
      }
    }
  }

  /** Whether it holds a network namespace or snapshots that the services use. */
  private static boolean isFoundation(Container container) {
    String purpose = container.getLabels().get(CopiedProject.HELPER);
    return "network".equals(purpose) || "inputs".equals(purpose);
  }

  /** Writes the logs of the user's services since {@code since}, without passwords. */
  void collectLogs(Instant since, Path folder) {
    Parallel.forEach(
        all().stream().filter(each -> !each.getLabels().containsKey(CopiedProject.HELPER)).toList(),
        each -> collectLog(each.getId(), since, folder.resolve(name(each) + ".log")));
  }

  private void collectLog(String container, Instant since, Path file) {
    try {
      Path unmasked = Files.createTempFile("ordeal-", "-" + file.getFileName());
      try {
        engine.log(container, since, unmasked);
        mask.copy(unmasked, file);
      } finally {
        Files.delete(unmasked);
      }
    } catch (IOException e) {
      throw new EnvironmentFailed("could not write " + file + ": " + e, e);
    }
  }

  List<String> images() {
    return all().stream().map(Container::getImage).distinct().sorted().toList();
  }

  private List<Container> all() {
    return list(engine, id);
  }

  /** All containers of the copy {@code id}, running or not. */
  static List<Container> list(ContainerEngine engine, String id) {
    return engine
        .client()
        .listContainersCmd()
        .withShowAll(true)
        .withLabelFilter(Map.of(ContainerEngine.LABEL, id))
        .exec();
  }

  /** The name of a container without the prefix of the copy. */
  private String name(Container container) {
    String name = container.getNames().length == 0 ? "" : container.getNames()[0];
    return name.replaceFirst("^/" + id + "-", "");
  }

  private void remove(String container) {
    for (OwnNetwork network : networks.values()) {
      MemberContainer.existing(engine, network, TOXIPROXY, container).leave();
    }
    MemberContainer.existing(engine, networks.values().iterator().next(), TOXIPROXY, container)
        .remove();
  }

  /** Removes everything. Members go first: they use the networks and processes of others. */
  @Override
  public void remove() {
    // The engine may still create what an interrupted start has requested.
    for (int attempt = 0; attempt < REMOVALS && !networks.isEmpty(); attempt++) {
      List<Container> all = all();
      if (all.isEmpty()) {
        break;
      }
      Parallel.forEach(
          all.stream().filter(container -> !isFoundation(container)).toList(),
          container -> remove(container.getId()));
      Parallel.forEach(
          all.stream().filter(container -> isFoundation(container)).toList(),
          container -> remove(container.getId()));
    }
    Parallel.forEach(volumes, DataVolume::remove);
    networks.values().forEach(OwnNetwork::close);
  }
}
