package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An environment file for the user's cluster with the advised settings, on which the advice is
 * tested.
 *
 * @param reconfigure the dynamic settings that each scenario has to set first, as YAML
 */
public record PatchedCopy(Path environment, Optional<String> reconfigure) {
  private static final String PROXIES = "proxy.count";

  /** Why no copy can have this patch, which is best that of a single piece of advice. */
  public static Optional<String> obstacle(Patch patch, boolean simulated) {
    EnvironmentPlan plan = patch.subject.plan();
    if (plan.offers(Capability.MANAGED_SETTINGS)) {
      if (simulated && number(patch, PROXIES).filter(count -> count > 1).isPresent()) {
        return Optional.of("several proxies cannot be simulated");
      }
      return patch.elsewhere.stream()
          .filter(setting -> setting.environmentKey().isEmpty())
          .map(setting -> "`%s` cannot be set in the given files".formatted(setting.name()))
          .findFirst();
    }
    if (!(plan.kind() instanceof ComposePlan compose)) {
      return Optional.of("Ordeal does not change a cluster that already runs");
    }
    if (patch.elsewhere.stream().anyMatch(setting -> setting.place() == Setting.Place.TOPOLOGY)) {
      return Optional.of("Ordeal cannot add services to a Compose project");
    }
    if (patch.settings.stream()
        .anyMatch(each ->
            each.place() == Setting.Place.LOCAL || each.place() == Setting.Place.KEY_NAME)) {
      return Optional.of("Ordeal does not change patroni.yml in a Compose project");
    }
    boolean changesProxy =
        patch.settings.stream().anyMatch(setting -> setting.place() == Setting.Place.HAPROXY);
    return Optional.of("the project does not mount a complete haproxy.cfg")
        .filter(_ -> changesProxy && mounts(compose, patch, patch.files).isEmpty());
  }

  /**
   * @param folder receives the files without their secrets, so that it can be kept and shared
   * @param scratch a private folder, used instead if a Compose project needs the secrets
   */
  public static PatchedCopy write(Patch patch, Path folder, Path scratch) throws IOException {
    if (needsSecrets(patch)) {
      return write(patch, copies(patch.files, scratch), scratch);
    }
    return write(patch, copies(patch.files.stream().map(Secretless::of).toList(), folder), folder);
  }

  /** Ordeal's own members have their own passwords, but those of a project have the user's. */
  private static boolean needsSecrets(Patch patch) throws IOException {
    return patch.subject.plan().kind() instanceof ComposePlan
        && (movable(patch.subject).at("/compose/logins").findValues("password").stream()
                .anyMatch(
                    value -> value.isValueNode() && !value.asString("").matches("\\$\\{\\w+}|"))
            || UserFile.ofKind(patch.files, Kind.HAPROXY).stream()
                .filter(file -> !patch.subject.files().contains(file))
                .anyMatch(file ->
                    !Secretless.of(file).text().equals(Secretless.uncommented(file.text()))));
  }

  /** See {@link Patch#applied}. */
  static Optional<Subject> subject(Patch patch, Path folder, Problems problems) throws IOException {
    Subject before = patch.subject;
    if (!before.plan().offers(Capability.MANAGED_SETTINGS)) {
      return Optional.empty();
    }
    List<UserFile> copies = copies(patch.files, folder);
    Path environment = write(patch, copies, folder).environment();
    ClusterFacts facts = facts(patch);
    Optional<Subject> after =
        before.isDerived()
            ? Subject.ofConfiguration(copies, facts, folder, problems)
            : UserFile.read(environment, problems)
                .flatMap(file -> Subject.ofEnvironment(file, facts, problems));
    // The files alone lack the settings that none of them decides.
    return after.flatMap(each ->
        Drafts.read(environment, problems)
            .map(plan ->
                new Subject(
                    environment,
                    plan,
                    each.files(),
                    each.assumptions(),
                    each.notes(),
                    each.onCopy(),
                    each.facts(),
                    each.unapplied())));
  }

  private static ClusterFacts facts(Patch patch) {
    ClusterFacts before = patch.subject.facts();
    return new ClusterFacts(
        before.patroniVersion(),
        before.postgresqlVersion(),
        number(patch, "store.members").or(before::storeMembers),
        number(patch, PROXIES).or(before::proxies),
        before.watchdog(),
        before.dataChecksums(),
        before.pooler());
  }

  private static Optional<Integer> number(Patch patch, String key) {
    return patch.settings.stream()
        .filter(each -> each.environmentKey().equals(key))
        .map(each -> Integer.valueOf(each.environmentValue()))
        .findFirst();
  }

  private static List<UserFile> copies(List<UserFile> files, Path folder) throws IOException {
    Files.createDirectories(folder);
    List<UserFile> copies = new ArrayList<>();
    for (UserFile file : files) {
      Path copy =
          Files.createDirectories(folder.toAbsolutePath().resolve("" + copies.size()))
              .resolve(file.path().getFileName());
      copies.add(new UserFile(AtomicFile.save(copy, file.text()), file.text(), file.kind()));
    }
    return copies;
  }

  private static PatchedCopy write(Patch patch, List<UserFile> copies, Path folder)
      throws IOException {
    Subject subject = patch.subject;
    ObjectNode keys =
        subject.isDerived()
            ? new DerivedEnvironment(copies, subject.facts(), folder).keys
            : movable(subject);
    ObjectNode dynamic = keys.objectNode();
    if (subject.plan().kind() instanceof ComposePlan compose) {
      ArrayNode files = keys.withObjectProperty("compose").putArray("file");
      compose.files().forEach(file -> files.add(file.toAbsolutePath().toString()));
      files.add(
          AtomicFile.save(
                  folder.toAbsolutePath().resolve("override.yaml"),
                  "services: " + mounts(compose, patch, copies))
              .toString());
      patch.settings.stream()
          .filter(each -> each.place() == Setting.Place.DYNAMIC)
          .forEach(each -> Setting.put(dynamic, each.name(), each.value()));
    } else {
      copies.stream()
          .filter(copy -> !subject.isDerived() && copy.kind() != Kind.ENVIRONMENT)
          .forEach(copy ->
              keys.withObjectProperty(copy.kind() == Kind.HAPROXY ? "proxy" : "agent")
                  .put(ImportedFiles.KEY, copy.path().toString()));
      patch.elsewhere.stream()
          .filter(each -> !each.environmentKey().isEmpty())
          .forEach(each -> Setting.put(keys, each.environmentKey(), each.environmentValue()));
    }
    return new PatchedCopy(
        AtomicFile.save(folder.resolve("advised.yaml"), Subject.yaml(keys)),
        Optional.of(dynamic.toString()).filter(_ -> !dynamic.isEmpty()));
  }

  /** The keys of the environment file, with absolute paths. */
  private static ObjectNode movable(Subject subject) throws IOException {
    Path file = subject.environment().toAbsolutePath();
    var keys =
        (ObjectNode)
            JsonMapper.shared()
                .readTree(
                    JsonWriter.of(
                        LocatedYaml.read(file.toString(), Files.readString(file), new Problems())
                            .orElseThrow()));
    for (JsonNode group : List.of(keys.path("data"), keys.at("/compose/logins"))) {
      group
          .findParents("file")
          .forEach(parent ->
              ((ObjectNode) parent)
                  .put("file", file.resolveSibling(parent.path("file").asString()).toString()));
    }
    JsonNode nodeFiles = keys.path("proxy").path(ImportedFiles.NODE_FILES);
    if (!nodeFiles.isMissingNode()) {
      ArrayNode files = keys.withObjectProperty("proxy").putArray(ImportedFiles.NODE_FILES);
      for (JsonNode name : nodeFiles.isArray() ? nodeFiles : List.of(nodeFiles)) {
        files.add(file.resolveSibling(name.asString()).toString());
      }
    }
    if (subject.plan().kind() instanceof ComposePlan compose
        && !compose.variableFiles().isEmpty()) {
      ArrayNode files = keys.withObjectProperty("compose").putArray("variables");
      compose.variableFiles().forEach(each -> files.add(each.toAbsolutePath().toString()));
    }
    return keys;
  }

  /** The services of a Compose file that mounts each changed haproxy.cfg over the original. */
  private static ObjectNode mounts(ComposePlan compose, Patch patch, List<UserFile> copies) {
    ObjectNode services = JsonMapper.shared().createObjectNode();
    JsonNode model = compose.model();
    for (UserFile file : UserFile.ofKind(patch.files, Kind.HAPROXY)) {
      model
          .path("services")
          .forEachEntry((name, service) -> {
            for (JsonNode mount : service.path("volumes")) {
              Path source = Path.of(mount.path("source").asString(""));
              if (file.path().startsWith(source) && !patch.subject.files().contains(file)) {
                services
                    .withObjectProperty(name)
                    .withArrayProperty("volumes")
                    .addObject()
                    .put("type", "bind")
                    .put("read_only", true)
                    .put("source", copies.get(patch.files.indexOf(file)).path().toString())
                    .put(
                        "target",
                        Path.of(mount.path("target").asString())
                            .resolve(source.relativize(file.path()))
                            .toString());
              }
            }
          });
    }
    return services;
  }
}
