package dev.ordeal.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.ordeal.environment.plan.EnvironmentPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The kind of store, the route, the images and the security come from the plan; none is assumed.
 */
@AnalyzeClasses(packages = "dev.ordeal", importOptions = MainClasses.class)
class CompositionTest {
  /**
   * The classes that choose an adapter for the kind of store: one for each world; in the agent,
   * those that read its configuration and build it.
   */
  private static final String CHOOSERS =
      "LiveStores|StoreLaunches|SimulatedStores|DcsSections|StoreClients|Wiring";

  private static final String[] ADAPTERS = {"..etcd..", "..zookeeper..", "..consul.."};

  /** The word, except in the released member names etcd1 and etcd2; etcd3 is a section too. */
  private static final Pattern ETCD = Pattern.compile("(?i)etcd(?![12]\\b)");

  /** Other files that may name etcd. */
  private static final Set<String> MAY_NAME_ETCD =
      Set.of(
          // Declare the kinds, with their timers and their keys in environment files.
          "StoreKind",
          "StoreTimers",
          "StoreForm",
          "StoreRules",
          "Versions",
          // Fast failover needs it.
          "FastFailoverSetting",
          // The help of the option --store.
          "StoreOption",
          "ExploredStore",
          // Comments that compare the stores.
          "LeaseId",
          "Raft",
          // The released YAML keys compose.ports.etcd and compose.ports.etcd-peers.
          "StorePortKeys",
          // The names of sections in the user's patroni.yml.
          "PatroniKeys",
          "PatroniStore",
          "DerivedEnvironment",
          // An import does not replace a store that the environment file configures.
          "WrittenEnvironment",
          // `adopt` recognizes the kind of store in the user's Compose file.
          "ServiceKind",
          // A survey recognizes it in the running copy.
          "ServiceObserver",
          "DiscoveredStore",
          // The name of jetcd's logger.
          "AgentLogging");

  @ArchTest
  static final ArchRule only_the_choosers_use_an_adapter =
      noClasses()
          .that()
          .resideOutsideOfPackages(ADAPTERS)
          .and()
          .haveNameNotMatching(".*\\.(" + CHOOSERS + ")(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(ADAPTERS)
          .because("everything else uses the interface of its world, never a client library");

  @ArchTest
  static final ArchRule nothing_assumes_one_proxy =
      noClasses()
          .should()
          .callMethod(EnvironmentPlan.class, "proxy")
          .because("a route has any number of proxies: use EnvironmentPlan.route()");

  @Test
  void etcd_is_named_only_in_its_adapters_and_where_the_kind_is_chosen() throws IOException {
    SortedSet<String> found = sourcesOutsideAdaptersWith(ETCD);
    found.removeIf(name -> name.matches(CHOOSERS));
    assertThat(found)
        .as("write \"store\", or ask the plan's StoreKind")
        .containsExactlyInAnyOrderElementsOf(MAY_NAME_ETCD);
  }

  /**
   * The agent reads its security settings from its own configuration, not from a plan. The hosts
   * db1 to db3 are examples in hints.
   */
  @Test
  void the_scheme_of_urls_comes_from_the_plan() throws IOException {
    assertThat(
            sourcesWith(
                Pattern.compile("\"[^\"\\n]*http://(?!www\\.w3\\.org|db\\d:)"),
                file -> !file.startsWith("dev/ordeal/agent/")))
        .containsExactly("ConnectionSecurity");
  }

  @Test
  void the_system_properties_of_images_are_read_in_one_place() throws IOException {
    assertThat(sourcesWith(Pattern.compile("\"ordeal\\.image\\."), _ -> true))
        .containsExactly("Images");
  }

  private static SortedSet<String> sourcesOutsideAdaptersWith(Pattern pattern) throws IOException {
    return sourcesWith(pattern, file -> !file.contains("/etcd/"));
  }

  /** The class names of the main sources that contain {@code pattern}. */
  private static SortedSet<String> sourcesWith(Pattern pattern, Predicate<String> included)
      throws IOException {
    SortedSet<String> found = new TreeSet<>();
    for (Path root : Modules.resolve("src/main/java")) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (included.test(root.relativize(file).toString())
              && pattern.matcher(Files.readString(file)).find()) {
            found.add(file.getFileName().toString().replace(".java", ""));
          }
        }
      }
    }
    return found;
  }
}
