package dev.ordeal.containers.compose;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.application.ApplicationHost;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.containers.runtime.ContainerSet;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The containers of a Compose copy with its networks and volumes. It may have no members at all.
 */
final class CopyContainers implements ContainerSet {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
  private static final Duration CREATE_LIMIT = Duration.ofMinutes(5);
  private static final int LOG_LINES = 20;
  private static final NodeName TOXIPROXY = new NodeName("toxiproxy");

  /** How long a service that no member needs may keep others waiting. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The same where any service may turn out to be a member. */
  private static final Duration PATIENCE_WITHOUT_MEMBERS = Duration.ofMinutes(3);

  private final ContainerEngine engine;
  private final EnvironmentPlan plan;
  private final ComposePlan compose;
  private final String id;
  private final CopyServices services;
  private final CopyNetworks networks;
  private final List<DataVolume> volumes = new ArrayList<>();
  private final CopyAddresses addresses;
  private final CopiedProject project;
  private final ComposeUp up;
  private final StartWatch watch;
  private final ListenerWatch listeners;
  private final PasswordMask mask;
  private volatile boolean created;

  /**
   * Pulls and builds images, and creates networks and volumes; no container yet.
   *
   * @param checkAbandoned throws if the start was abandoned
   * @throws EnvironmentFailed when the file cannot be copied, with the reason; nothing is left
   */
  CopyContainers(ContainerEngine engine, EnvironmentPlan plan, String id, Runnable checkAbandoned) {
    this.engine = engine;
    this.plan = plan;
    this.compose = ComposePlan.of(plan);
    this.id = id;
    services = new CopyServices(engine, compose, checkAbandoned);
    JsonNode model = services.model();
    mask = services.mask();
    watch = new StartWatch(engine, id, new EndedServices(compose, model), mask);
    networks = new CopyNetworks(engine, id);
    Map<String, String> labels = ContainerEngine.labels(id);
    try {
      addresses = new CopyAddresses(plan, model, networks.create(model));
      var inputs = DataVolume.createOnDisk(engine, id + "-" + CopyInputs.VOLUME, labels);
      volumes.add(inputs);
      var settings =
          new CopiedProject.Settings(
              id,
              labels,
              plan.images().toxiproxy(),
              inputs.folder(),
              new CopyResources(engine, compose, model));
      project = new CopiedProject(plan, model, settings, addresses);
      for (String volume : project.volumes().names()) {
        volumes.add(
            DataVolume.createForAnyImage(engine, id + "-" + volume, plan.diskMegabytes(), labels));
      }
    } catch (RuntimeException e) {
      remove();
      throw e;
    }
    listeners =
        new ListenerWatch(
            addresses,
            member -> networkOwner(member).exec("root", CALL_LIMIT, "ss", "-Hltn").output(),
            (member, table) -> load(networkOwner(member).id(), table));
    up =
        ComposeUp.of(
            compose,
            id,
            project.model(),
            () -> {
              checkAbandoned.run();
              watch.check();
            });
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public CopyAddresses addresses() {
    return addresses;
  }

  PasswordMask mask() {
    return mask;
  }

  /** The user's project in Compose's normalized form. */
  JsonNode original() {
    return services.original;
  }

  /** What the allow-list leaves of the project, without the services that it cannot have. */
  JsonNode model() {
    return services.model();
  }

  /** The services that the copy does not run, with the reason; a start may add some. */
  SortedMap<String, String> omitted() {
    return services.omitted();
  }

  /** As {@link CopyServices#failure}. */
  EnvironmentFailed failure(EnvironmentFailed refusal) {
    return services.failure(refusal);
  }

  /** The parts of the project that a run on this copy leaves out. */
  List<String> untested() {
    return Stream.concat(
            compose.untested().stream(),
            plan.nodes().stream()
                .filter(node -> compose.hasWatchdog(original(), node))
                .map(node -> "the watchdog device of " + node))
        .toList();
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

  SharedProcesses processes(NodeName node, Runnable beforeCrash) {
    return new SharedProcesses(member(node), processHelper(node), beforeCrash);
  }

  private MemberContainer processHelper(NodeName node) {
    return container(new NodeName(node + "-processes"));
  }

  NamespacePlug plug(NodeName member) {
    return new NamespacePlug(
        networkOwner(member.value()), member.value(), new CopyRules(addresses));
  }

  @Override
  public MemberContainer enterNetwork(NodeName member) {
    return networkOwner(member.value());
  }

  private MemberContainer networkOwner(String member) {
    return container(new NodeName(member + "-network"));
  }

  /** The helper that owns the network namespace of any service. */
  MemberContainer networkOwnerOf(String service) {
    return MemberContainer.existing(
        engine, anyNetwork(), TOXIPROXY, project.names().networkOwner(service));
  }

  @Override
  public List<String> passwords() {
    return mask.passwords();
  }

  /** The container of a service that runs an application. */
  ApplicationHost application(String service) {
    Optional<String> address =
        Optional.of(service)
            .filter(name -> model().path("services").has(name))
            .flatMap(name -> addresses().ofService(name).values().stream().findFirst());
    return new ApplicationHost(
        address.orElseThrow(() ->
            new UnsupportedProject(
                "the Compose project has no service `%s` with a network; check the application's `service`"
                    .formatted(service))),
        networkOwnerOf(service),
        false,
        () -> {});
  }

  /** The end of a container's log, without passwords. */
  List<String> lastLines(String container) {
    return watch.lastLines(container, LOG_LINES);
  }

  private MemberContainer container(NodeName name) {
    return MemberContainer.existing(engine, anyNetwork(), name, CopyNames.container(id, name));
  }

  private OwnNetwork anyNetwork() {
    return networks.all().iterator().next();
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
    if (created) {
      listeners.check();
    }
  }

  @Override
  public EnvironmentFailed explained(EnvironmentFailed failure) {
    return watch.explained(failure, omitted());
  }

  /**
   * Starts Toxiproxy and the owners of the network namespaces, loads their firewall, and takes the
   * snapshots of mounts. None of the user's services may be running yet.
   */
  void startFoundation(Duration limit) {
    Waiting.during("the networks of the copy", () -> up.start(limit, project.foundation()));
    List<Ipv4Range> ranges = networks.all().stream().map(OwnNetwork::range).toList();
    filter(id + "-" + CopiedProject.FIREWALL, CopyFirewall.onBridges(id, ranges));
    String firewall = CopyFirewall.table(ranges);
    Parallel.forEach(project.names().networkOwners(), owner -> load(owner, firewall));
    try (var _ = Waiting.begin("the mounted files to be copied")) {
      project
          .volumes()
          .inputs()
          .fill(engine, toxiproxy().id(), id + "-" + CopiedProject.INPUTS, services::isNeeded);
    }
  }

  /** Sends the members' connections through the links, which have to listen. */
  void redirect() {
    var rules = new CopyRules(addresses);
    List<Runnable> work =
        new ArrayList<>(List.of(() -> load(toxiproxy().id(), rules.linksInEveryNetwork())));
    for (String member : addresses.members()) {
      work.add(
          () -> load(networkOwner(member).id(), rules.redirects(member) + rules.arrivals(member)));
    }
    Parallel.forEach(work, Runnable::run);
  }

  private void load(String owner, String table) {
    filter(owner, "nft", table);
  }

  private void filter(String owner, String... command) {
    ExecAnswer answer = engine.exec(owner, "root", CALL_LIMIT, command);
    if (!answer.ok()) {
      throw new EnvironmentFailed(
          "could not load nftables rules in container %s: %s; check that the engine runs on Linux 5.12 or later, with nftables"
              .formatted(owner, answer.describe().lines().findFirst().orElse("")));
    }
  }

  /** Creates the containers of the user's services, with their volumes as at the first start. */
  void createMembers() {
    try (var _ = Waiting.begin("the containers of the copy to be created")) {
      changeVolumes(project.volumes().reset());
      services.applyToAll(
          services.running(),
          "the engine refused to create its container",
          some -> up.create(CREATE_LIMIT, project.withHelpers(some)));
      changeVolumes(project.volumes().fill());
    }
    created = true;
  }

  private void changeVolumes(List<String> command) {
    if (!command.isEmpty()) {
      ExecAnswer answer = toxiproxy().exec("root", CREATE_LIMIT, command.toArray(String[]::new));
      if (!answer.ok()) {
        throw new EnvironmentFailed(
            "could not restore the volumes of the copy: " + answer.describe());
      }
    }
  }

  /**
   * Starts the user's services, in the order of their dependencies. Creates them first if they were
   * removed.
   */
  void startMembers(Duration limit) {
    if (!created) {
      createMembers();
    }
    var order =
        new StartOrder(
            new Dependencies(model()),
            services.running(),
            services.needed(),
            compose.members().isEmpty() ? PATIENCE_WITHOUT_MEMBERS : PATIENCE);
    try {
      new ServiceStarter(engine, project, up).start(order, limit);
    } finally {
      order.givenUp().forEach((service, reason) -> services.giveUp(service, mask.apply(reason)));
    }
    Parallel.forEach(plan.nodes(), this::startProcessHelper);
  }

  private void startProcessHelper(NodeName node) {
    try {
      processHelper(node).start();
    } catch (DockerException e) {
      // The node has exited already. If it is restarted, the first use of the helper starts that.
    }
  }

  /** Removes the user's services; their networks stay. */
  void removeMembers() {
    created = false;
    removal().removeServices();
  }

  /** Writes the logs of the user's services since {@code since}. */
  void collectLogs(Instant since, Path folder) {
    Parallel.forEach(
        all().stream().filter(each -> !each.getLabels().containsKey(CopiedProject.HELPER)).toList(),
        each -> engine.log(each.getId(), since, folder.resolve(name(each) + ".log")));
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

  private CopyRemoval removal() {
    return new CopyRemoval(
        this::all,
        container -> {
          var settings = container.getNetworkSettings();
          for (OwnNetwork network : networks.all()) {
            if (settings != null && settings.getNetworks().containsKey(network.name())) {
              MemberContainer.existing(engine, network, TOXIPROXY, container.getId()).leave();
            }
          }
          engine.remove(container.getId());
        });
  }

  @Override
  public void remove() {
    List<Runnable> rest = new ArrayList<>();
    volumes.forEach(volume -> rest.add(volume::remove));
    networks.all().forEach(network -> rest.add(network::close));
    removal().removeAll(rest);
  }
}
