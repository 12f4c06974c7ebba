package dev.ordeal.environment.plan;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposeFiles;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The user's compose file of which an environment is a copy: its services are the members.
 *
 * @param files the Compose files, as with {@code -f}: at least one, and later ones override
 * @param profiles the profiles that are active in the copy
 * @param variableFiles the files with variables for Compose, its {@code --env-file}
 * @param members the service behind every node, store member, gateway and proxy, by the member's
 *     name
 * @param keyPrefix the prefix of the agents' keys in the store, with a slash at its end, such as
 *     {@code /service/demo/}; empty if there are none or they are unknown
 * @param logins the logins that the environment file gives; a run discovers the others
 * @param database the workload's database on the nodes; empty if the file names none
 * @param draft whether the environment was derived from files alone, and not observed
 * @param storeGateways the members that pass requests on to the store
 * @param untested the parts of the project that runs leave out, as noun phrases
 * @param observedText the text from which it was read, if that has replaced a draft
 */
public record ComposePlan(
    List<Path> files,
    List<String> profiles,
    List<Path> variableFiles,
    SortedMap<String, Member> members,
    Optional<String> keyPrefix,
    Logins logins,
    Optional<String> database,
    boolean draft,
    List<NodeName> storeGateways,
    List<String> untested,
    Optional<String> observedText)
    implements EnvironmentKind {
  public ComposePlan {
    if (files.isEmpty()) {
      throw new IllegalArgumentException("a Compose project needs at least one file");
    }
    files = List.copyOf(files);
    profiles = List.copyOf(profiles);
    variableFiles = List.copyOf(variableFiles);
    storeGateways = List.copyOf(storeGateways);
    members = new TreeMap<>(members);
    untested = List.copyOf(untested);
  }

  /** A project of which nothing is known to be left out. */
  public ComposePlan(
      List<Path> files,
      List<String> profiles,
      List<Path> variableFiles,
      SortedMap<String, Member> members,
      Optional<String> keyPrefix,
      Logins logins,
      Optional<String> database,
      boolean draft,
      List<NodeName> storeGateways) {
    this(
        files,
        profiles,
        variableFiles,
        members,
        keyPrefix,
        logins,
        database,
        draft,
        storeGateways,
        List.of(),
        Optional.empty());
  }

  /** A project of one file that is no draft. */
  public ComposePlan(
      Path file,
      List<String> profiles,
      Optional<Path> variables,
      SortedMap<String, Member> members,
      Optional<String> keyPrefix,
      Logins logins) {
    this(
        List.of(file),
        profiles,
        variables.stream().toList(),
        members,
        keyPrefix,
        logins,
        logins.workload().map(DatabaseLogin::database),
        false,
        List.of());
  }

  /** That of a plan which is known to be a copy. */
  public static ComposePlan of(EnvironmentPlan plan) {
    return (ComposePlan) plan.kind();
  }

  ComposePlan observedAs(String text) {
    return new ComposePlan(
        files,
        profiles,
        variableFiles,
        members,
        keyPrefix,
        logins,
        database,
        draft,
        storeGateways,
        untested,
        Optional.of(text));
  }

  @Override
  public boolean listsAllMembers() {
    return !draft;
  }

  @Override
  public boolean hasWatchdogs(List<NodeName> nodes) {
    JsonNode model = model();
    return nodes.stream().allMatch(node -> hasWatchdog(model, node));
  }

  @Override
  public Capabilities capabilities() {
    return Capabilities.COPY;
  }

  @Override
  public boolean isConfiguredFor(Capability capability, EnvironmentPlan plan) {
    return switch (capability) {
      // The environment file does not show this setting, but no other agent has it.
      case FAST_FAILOVER -> plan.offers(Capability.REFERENCE_AGENT);
      case STORE_KEYS -> keyPrefix.isPresent();
      default -> EnvironmentKind.super.isConfiguredFor(capability, plan);
    };
  }

  @Override
  public Optional<SortedMap<Integer, Integer>> ports(String member) {
    return Optional.ofNullable(members.get(member)).map(Member::ports);
  }

  @Override
  public Optional<Path> mainProjectFile() {
    return Optional.of(file());
  }

  @Override
  public Optional<ProjectFiles> projectFiles() {
    return Optional.of(new ProjectFiles(file(), ComposeFiles.of(project(), model())));
  }

  /**
   * The project as Compose resolves it.
   *
   * @throws UnsupportedProject if Compose refuses it
   */
  public JsonNode model() {
    try {
      return project().read().root();
    } catch (ComposeFailed e) {
      throw new UnsupportedProject(file() + ": " + e.getMessage());
    }
  }

  /**
   * Whether the service of {@code node} has a watchdog device. A copy never gets it, since it would
   * reset the machine.
   *
   * @param model the project as Compose resolves it
   */
  public boolean hasWatchdog(JsonNode model, NodeName node) {
    String name = Optional.ofNullable(members.get(node.value())).map(Member::service).orElse("");
    JsonNode service = model.path("services").path(name);
    // Older versions of Compose leave a device in its short form.
    return Stream.of("devices", "volumes")
        .flatMap(key -> service.path(key).valueStream())
        .map(each -> each.isString() ? each : each.path("source"))
        .anyMatch(source -> source.asString("").startsWith("/dev/watchdog"));
  }

  /** The project as Compose reads it. */
  public ComposeProject project() {
    return new ComposeProject(files, profiles, variableFiles);
  }

  /** The first Compose file; paths in all of them are relative to its folder. */
  public Path file() {
    return files.getFirst();
  }

  /**
   * A service of the compose file.
   *
   * @param service its name there
   * @param ports the port on which it serves a purpose, by the port that {@link
   *     dev.ordeal.environment.ServicePorts} has for the same purpose; without those purposes that
   *     it does not serve. Ports without a known purpose are at {@link
   *     dev.ordeal.environment.plan.PortPurposes#other}.
   */
  public record Member(String service, SortedMap<Integer, Integer> ports) {
    public Member {
      ports = new TreeMap<>(ports);
    }
  }

  /**
   * @param workload the login of the clients, which is the superuser unless they have their own
   * @param superuser for faults that need one
   * @param restApi for changes through the agents' REST API
   */
  public record Logins(
      Optional<DatabaseLogin> workload,
      Optional<DatabaseLogin> superuser,
      Optional<ApiLogin> restApi) {
    /** Leaves every login to discovery. */
    public static final Logins NONE =
        new Logins(Optional.<DatabaseLogin>empty(), Optional.empty(), Optional.empty());

    /** With a login for the clients. */
    public Logins(
        DatabaseLogin clients, Optional<DatabaseLogin> superuser, Optional<ApiLogin> restApi) {
      this(Optional.of(clients), superuser, restApi);
    }
  }

  /** A user of PostgreSQL, and the database to which it connects. */
  public record DatabaseLogin(String database, String user, String password) {}

  /** A user of the agents' REST API. */
  public record ApiLogin(String user, String password) {}
}
