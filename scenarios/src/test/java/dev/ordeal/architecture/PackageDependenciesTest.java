package dev.ordeal.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The allowed dependencies between packages, checked on the compiled classes. */
@AnalyzeClasses(packages = "dev.ordeal", importOptions = MainClasses.class)
class PackageDependenciesTest {
  @ArchTest
  static final ArchRule the_foundation_depends_on_no_higher_layer =
      noClasses()
          .that()
          .resideInAnyPackage("dev.ordeal.world..", "dev.ordeal.names..", "dev.ordeal.yaml..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.ordeal.agent..",
              "dev.ordeal.evidence..",
              "dev.ordeal.analysis..",
              "dev.ordeal.checks..",
              "dev.ordeal.environment..",
              "dev.ordeal.language..",
              "dev.ordeal.engine..")
          .because("topology/world is the foundation; what knows more belongs further up");

  @ArchTest
  static final ArchRule only_the_simulation_depends_on_the_agent =
      noClasses()
          .that()
          .resideOutsideOfPackages("dev.ordeal.agent..", "dev.ordeal.simulation..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("dev.ordeal.agent..")
          .because("agent and judge are strangers: else both are wrong together");

  @ArchTest
  static final ArchRule the_agent_depends_only_on_the_foundation =
      noClasses()
          .that()
          .resideInAPackage("dev.ordeal.agent..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.ordeal.evidence..",
              "dev.ordeal.checks..",
              "dev.ordeal.environment..",
              "dev.ordeal.engine..")
          .because("agent and judge are strangers: they share names and the clock");

  @ArchTest
  static final ArchRule reports_and_topology_and_scenarios_are_layered =
      Architectures.layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .withOptionalLayers(true)
          .layer("evidence")
          .definedBy("dev.ordeal.evidence..")
          .layer("analysis")
          .definedBy("dev.ordeal.analysis..")
          .layer("checks")
          .definedBy("dev.ordeal.checks..")
          .layer("safety")
          .definedBy("dev.ordeal.safety..")
          .layer("pages")
          .definedBy("dev.ordeal.allure..", "dev.ordeal.certificate..", "dev.ordeal.pages..")
          .layer("environment")
          .definedBy("dev.ordeal.environment..")
          .layer("sensors")
          .definedBy("dev.ordeal.sensors..")
          .layer("containers")
          .definedBy("dev.ordeal.containers..", "dev.ordeal.live..")
          .layer("simulation")
          .definedBy("dev.ordeal.simulation..")
          .layer("language")
          .definedBy("dev.ordeal.language..")
          .layer("workload")
          .definedBy("dev.ordeal.workload..")
          .layer("engine")
          .definedBy("dev.ordeal.engine..")
          .layer("trials")
          .definedBy("dev.ordeal.trials..", "dev.ordeal.junit..")
          .layer("explore")
          .definedBy("dev.ordeal.explore..")
          .layer("certify")
          .definedBy("dev.ordeal.certify..", "dev.ordeal.assess..")
          .layer("adopt")
          .definedBy("dev.ordeal.adopt..")
          .layer("terminal")
          .definedBy("dev.ordeal.terminal..")
          .layer("host")
          .definedBy("dev.ordeal.host..")
          .layer("calibration")
          .definedBy("dev.ordeal.calibration..")
          .layer("cli")
          .definedBy("dev.ordeal.cli..")
          .whereLayer("terminal")
          .mayOnlyBeAccessedByLayers("host", "calibration", "cli")
          .whereLayer("host")
          .mayOnlyBeAccessedByLayers("cli")
          .whereLayer("calibration")
          .mayOnlyBeAccessedByLayers("cli")
          .whereLayer("adopt")
          .mayOnlyAccessLayers("environment")
          .whereLayer("cli")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("explore")
          .mayOnlyBeAccessedByLayers("cli")
          .whereLayer("certify")
          .mayOnlyBeAccessedByLayers("cli")
          .whereLayer("trials")
          .mayOnlyBeAccessedByLayers("explore", "certify", "host", "calibration", "cli")
          .whereLayer("engine")
          .mayOnlyBeAccessedByLayers("trials", "explore", "certify", "host", "cli")
          .whereLayer("workload")
          .mayOnlyBeAccessedByLayers("engine", "trials", "explore", "calibration", "cli")
          .whereLayer("language")
          .mayOnlyBeAccessedByLayers(
              "workload", "engine", "trials", "explore", "certify", "host", "calibration", "cli")
          .whereLayer("containers")
          .mayOnlyBeAccessedByLayers("trials", "host", "calibration", "cli")
          .whereLayer("simulation")
          .mayOnlyBeAccessedByLayers("trials", "explore", "calibration", "cli")
          .whereLayer("sensors")
          .mayOnlyBeAccessedByLayers("engine", "trials", "calibration", "cli")
          .whereLayer("pages")
          .mayOnlyBeAccessedByLayers("trials", "certify", "calibration", "cli")
          .whereLayer("safety")
          .mayOnlyAccessLayers("evidence", "analysis", "checks")
          .whereLayer("checks")
          .mayOnlyAccessLayers("evidence", "analysis")
          .whereLayer("analysis")
          .mayOnlyAccessLayers("evidence")
          .whereLayer("evidence")
          .mayNotAccessAnyLayer()
          .because(
              "each room uses those on its left: what is shared moves left, nothing reaches back");

  @ArchTest
  static final ArchRule the_agent_is_layered_from_the_policy_outwards =
      Architectures.layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("policy")
          .definedBy("dev.ordeal.agent.policy..")
          .layer("json")
          .definedBy("dev.ordeal.agent.json..")
          .layer("configuration")
          .definedBy("dev.ordeal.agent.configuration..")
          .layer("cycle")
          .definedBy("dev.ordeal.agent.cycle..")
          .layer("etcd")
          .definedBy("dev.ordeal.agent.etcd..")
          .optionalLayer("zookeeper")
          .definedBy("dev.ordeal.agent.zookeeper..")
          .optionalLayer("consul")
          .definedBy("dev.ordeal.agent.consul..")
          .layer("store")
          .definedBy("dev.ordeal.agent.store..")
          .layer("postgres")
          .definedBy("dev.ordeal.agent.postgres..")
          .layer("rest")
          .definedBy("dev.ordeal.agent.rest..")
          .layer("tls")
          .definedBy("dev.ordeal.agent.tls..")
          .layer("beside")
          .definedBy(
              "dev.ordeal.agent.guardian..",
              "dev.ordeal.agent.peers..",
              "dev.ordeal.agent.watchdog..",
              "dev.ordeal.agent.logging..")
          .layer("main")
          .definedBy("dev.ordeal.agent.main..")
          .whereLayer("policy")
          .mayNotAccessAnyLayer()
          .whereLayer("json")
          .mayNotAccessAnyLayer()
          .whereLayer("tls")
          .mayNotAccessAnyLayer()
          .whereLayer("configuration")
          .mayOnlyAccessLayers("policy")
          .whereLayer("cycle")
          .mayOnlyAccessLayers("policy")
          .whereLayer("etcd")
          .mayOnlyAccessLayers("policy", "json", "cycle", "store", "tls")
          .whereLayer("zookeeper")
          .mayOnlyAccessLayers("policy", "json", "cycle", "store", "configuration", "tls")
          .whereLayer("consul")
          .mayOnlyAccessLayers("policy", "json", "cycle", "store", "configuration", "tls")
          .whereLayer("store")
          .mayOnlyAccessLayers("policy", "json", "cycle")
          .whereLayer("postgres")
          .mayOnlyAccessLayers("policy", "json", "cycle", "configuration", "tls")
          .whereLayer("rest")
          .mayOnlyAccessLayers("policy", "json", "cycle", "configuration", "tls")
          .whereLayer("beside")
          .mayOnlyAccessLayers("policy", "json", "cycle", "configuration")
          .whereLayer("main")
          .mayNotBeAccessedByAnyLayer()
          .because(
              "the policy is pure, the cycle speaks to ports, and only main knows who stands"
                  + " behind them: a simulation puts its twins there");

  @ArchTest
  static final ArchRule no_packages_form_a_cycle =
      slices().matching("dev.ordeal.(**)").should().beFreeOfCycles();

  @ArchTest
  static void no_two_types_have_one_name(JavaClasses classes) {
    assertThat(classes.stream().filter(JavaClass::isTopLevelClass).map(JavaClass::getSimpleName))
        .filteredOn(name -> !name.equals("package-info"))
        .doesNotHaveDuplicates();
  }

  @Test
  void the_foundation_is_a_closed_list_of_three_packages() throws IOException {
    Path folder =
        Path.of(System.getProperty("ordeal.home"), "topology/world/src/main/java/dev/ordeal");
    try (var packages = Files.list(folder)) {
      List<String> names = packages.map(path -> path.getFileName().toString()).sorted().toList();
      assertThat(names).containsExactly("names", "world", "yaml");
    }
  }
}
