package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The cluster of docker/kubernetes/test, with users that have only the shipped roles. One that is
 * up already is used as it is, and stays.
 */
final class TestKubernetes implements AutoCloseable {
  static final String PATRONI = "patroni";
  static final String CLOUDNATIVE_PG = "cloudnative-pg";
  static final String IMAGE = "ordeal/job:local";
  static final Duration LIMIT = Duration.ofMinutes(30);
  static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path SCRIPTS = HOME.resolve("docker/kubernetes/test");
  private static final String RIGHTS =
      """
      cluster kubectl apply -f "$HOME_OF_ORDEAL/topology/kubernetes"
      bind() { cluster kubectl create "$@" --dry-run=client -o yaml | cluster kubectl apply -f -; }
      bind -n $1 rolebinding ordeal-observe --clusterrole ordeal-observe --user observer --user driller
      bind -n $1 rolebinding ordeal-drill --clusterrole ordeal-drill --user driller
      bind clusterrolebinding ordeal-drain --clusterrole ordeal-drain --user driller
      bind -n default rolebinding ordeal-cut-api --clusterrole ordeal-cut-api --user driller
      [ $1 = patroni ] || bind -n cnpg-system rolebinding ordeal-stop-operator --clusterrole ordeal-stop-operator --user driller
      """;

  private final Path folder;
  private final Path keys;
  private final boolean wasUp;

  /**
   * @param folder the working directory of Ordeal
   */
  TestKubernetes(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    keys = Path.of(shell("cluster kubeconfig")).resolveSibling("");
    wasUp = !shell("docker ps --quiet --filter label=dev.ordeal.kubernetes=test").isEmpty();
    if (!wasUp) {
      // A start that fails must leave no node behind.
      shell("cluster up || { cluster down; exit 1; }");
    }
  }

  /**
   * The output of a script, which must succeed. It can call {@code cluster} and {@code database}.
   */
  String shell(String script, String... arguments) throws IOException, InterruptedException {
    Path output = Files.createTempFile(folder, "shell-", ".log");
    var builder =
        new ProcessBuilder(
                Stream.concat(Stream.of("bash", "-euc", script, "script"), Stream.of(arguments))
                    .toList())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(variables());
    Process process = builder.start();
    boolean hasEnded = process.waitFor(LIMIT);
    process.destroy();
    String text = Files.readString(output).strip();
    Files.delete(output);
    assertThat(hasEnded && process.exitValue() == 0).as("%s%n%s", script, text).isTrue();
    return text;
  }

  private static Map<String, String> variables() {
    return Map.of(
        "PATH",
        SCRIPTS + ":" + System.getenv("PATH"),
        "HOME_OF_ORDEAL",
        HOME.toString(),
        "ORDEAL_JARS_ARE_CURRENT",
        "yes");
  }

  /**
   * Starts the database {@code shop} unless it runs, and writes its environment with all faults.
   */
  void use(String namespace, String mode) throws IOException, InterruptedException {
    use(namespace, mode, "1.31.0");
  }

  /**
   * @param version that of CloudNativePG, which can only be upgraded
   */
  void use(String namespace, String mode, String version) throws IOException, InterruptedException {
    shell(
        "[ $1 = patroni ] && cluster kubectl get namespace $1 || database $1 $3; database $2 $1",
        namespace,
        mode,
        version);
    shell(RIGHTS, namespace);
    ordeal(
        "observer",
        0,
        Stream.concat(Stream.of("adopt", "--allow=all", "--force"), target(namespace))
            .toArray(String[]::new));
    edit(
        "power-off: off",
        "power-off: { run: cluster power-off $ORDEAL_HOST, undo: cluster power-on $ORDEAL_HOST }");
    if (namespace.equals(CLOUDNATIVE_PG)) {
      // This user may not look for it.
      edit("  deadline:", "  operator: cnpg-system/cnpg-controller-manager\n  deadline:");
      edit("stop-operator: off", "stop-operator: on");
    }
  }

  /** The arguments that name a database. */
  static Stream<String> target(String namespace) {
    return Stream.concat(
        Stream.of("kubernetes:" + namespace + "/shop", "--image=" + IMAGE),
        namespace.equals(PATRONI)
            ? Stream.of("--user=app", "--database=app", "--secret=shop-app")
            : Stream.empty());
  }

  void edit(String old, String replacement) throws IOException {
    Path file = folder.resolve("environment.yaml");
    assertThat(file).content().contains(old);
    Files.writeString(file, Files.readString(file).replace(old, replacement));
  }

  CommandLineProcess start(String user, String... arguments) throws IOException {
    Map<String, String> variables = new HashMap<>(variables());
    variables.put("KUBECONFIG", keys.resolve(user + ".conf").toString());
    variables.put("XDG_STATE_HOME", folder + "/state");
    String classPath = packagedJar() + File.pathSeparator + System.getProperty("java.class.path");
    return CommandLineProcess.start(folder, variables, List.of("-cp", classPath), arguments);
  }

  /** The Job accepts only its own version of Ordeal, and only the jar has a version. */
  private static Path packagedJar() throws IOException {
    try (var jars =
        Files.newDirectoryStream(
            Path.of(System.getProperty("ordeal.home"), "scenarios/target"),
            "ordeal-scenarios-*[0-9].jar")) {
      return jars.iterator().next();
    }
  }

  String ordeal(String user, int exitCode, String... arguments)
      throws IOException, InterruptedException {
    try (var ordeal = start(user, arguments)) {
      assertThat(ordeal.await(LIMIT)).as(ordeal.printed()).isEqualTo(exitCode);
      return ordeal.printed();
    }
  }

  /** The names of what a drill could leave, in a fixed order. */
  String inventory(String namespace) throws IOException, InterruptedException {
    return shell(
        """
        cluster kubectl -n $1 get jobs,pods,services,secrets,configmaps,persistentvolumeclaims -o name
        cluster kubectl get nodes -o 'custom-columns=NAME:.metadata.name,CORDON:.spec.unschedulable,NOTES:.metadata.annotations'
        database sql $1 <<<"select relname from pg_class where relname ~ '^ordeal' union select proname from pg_proc where proname ~ '^ordeal'"
        """,
        namespace);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    if (!wasUp) {
      shell("cluster down");
    }
  }
}
