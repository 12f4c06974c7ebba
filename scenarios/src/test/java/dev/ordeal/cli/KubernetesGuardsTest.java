package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each of these must end before the kubeconfig is read. */
class KubernetesGuardsTest {
  private static final String CLUSTER =
      """
      kubernetes:
        context: one-that-no-kubeconfig-has
        namespace: sales
        cluster: shop
        system-identifier: "7"
        members: [shop-1, shop-2]
        writes: postgresql://app@shop-rw.sales.svc/app
        password-from: { secret: shop-app, key: password }
        image: ordeal/job:local
        operator: system/operator
        faults: { drain: on, stop-operator: on, kill: on, power-off: { run: touch touched, undo: touch touched } }
      agent: { kind: other }
      """;

  @TempDir private Path folder;

  @Test
  void the_plan_names_what_is_touched_outside_the_cluster() throws IOException {
    var called = run(CLUSTER, "stop-operator: {}, kill: leader, drain: leader");

    assertRefused(called, "add --confirm shop");
    assertThat(called.output())
        .contains(
            "kubernetes:one-that-no-kubeconfig-has/sales/shop",
            "creates a Job",
            "its Deployment is system/operator",
            "primaries of other clusters",
            "a timer on this machine");
  }

  @Test
  void a_step_that_the_file_does_not_allow_is_refused() throws IOException {
    assertRefused(
        run(CLUSTER, "cut-api: leader"),
        "does not allow `cut-api`; switch it on under `kubernetes.faults`");
    assertRefused(run(CLUSTER, "rolling-restart: {}"), "does not allow `rolling-restart`");
    assertRefused(run(CLUSTER, "pause: leader"), "this `pause` is refused");
    assertRefused(run("nodes: 3", "drain: leader"), "needs a cluster on Kubernetes");
  }

  @Test
  void a_fault_without_its_means_is_an_error_in_the_file() throws IOException {
    assertRefused(
        run(CLUSTER.replace("  operator: system/operator\n", ""), "kill: leader"),
        "`stop-operator` needs `operator`");
    assertRefused(
        run(CLUSTER.replaceFirst("\\{ run.*? }", "on"), "kill: leader"),
        "Kubernetes cannot switch a node off");
  }

  @Test
  void wrong_arguments_get_one_line() {
    assertRefused(
        Called.with("observe", "kubernetes:shop", "--image=x"), "write kubernetes:NAMESPACE/NAME");
    assertRefused(Called.with("observe", "kubernetes:sales/shop"), "--image");
    assertRefused(
        Called.with("observe", "kubernetes:sales/shop", "--node=db:5432"),
        "Kubernetes tells the nodes");
    assertRefused(
        Called.with("adopt", folder.toString(), "--allow=all"), "--allow is only for Kubernetes");
  }

  private Called run(String environment, String steps) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("s.yaml"),
            "{ scenario: s, environment: shop, workload: { writes: 50/s }, steps: [%s], promises: { leaders-at-once: { at-most: 1 } } }"
                .formatted(steps));
    return Called.with(
        "run",
        scenario.toString(),
        "--environment=" + Files.writeString(folder.resolve("shop.yaml"), environment));
  }

  private static void assertRefused(Called called, String message) {
    assertThat(called.error()).hasLineCount(1).contains(message);
    assertThat(called.exitCode()).isEqualTo(2);
  }
}
