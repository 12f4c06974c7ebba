package dev.ordeal.cli;

import static dev.ordeal.cli.TestKubernetes.CLOUDNATIVE_PG;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The node of a primary of CloudNativePG is cut off, with clients on both sides. */
@Tag("container")
@Tag("full")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeCutOffIT extends OnKubernetes {
  /** CloudNativePG 1.30.2 promotes a replica while the old primary still serves its sessions. */
  @Test
  @Order(1)
  void two_primaries_behind_a_cut_of_a_node_are_named() throws Exception {
    kubernetes.use(CLOUDNATIVE_PG, "asynchronous", "1.30.2");
    String old = kubernetes.shell("database primary $1", CLOUDNATIVE_PG);

    String output = cutNodeOff();

    String next = kubernetes.shell("database primary $1", CLOUDNATIVE_PG);
    assertThat(output)
        .contains(
            String.join(" and ", new TreeSet<>(List.of(old, next)))
                + " committed writes at the same time")
        .containsPattern("writes lost [1-9]");
  }

  @Test
  @Order(2)
  void a_primary_that_stops_behind_a_cut_of_its_node_loses_writes_alone() throws Exception {
    kubernetes.use(CLOUDNATIVE_PG, "asynchronous");

    assertThat(cutNodeOff()).contains("split brain none").containsPattern("writes lost [1-9]");
  }

  /** The output, as one line without the borders of its table. */
  private static String cutNodeOff() throws Exception {
    kubernetes.edit(
        "isolate: on",
        "isolate: { run: cluster cut $ORDEAL_HOST, undo: cluster heal $ORDEAL_HOST }");
    String output =
        kubernetes.ordeal(
            "driller",
            1,
            "run",
            TestKubernetes.HOME + "/scenarios/kubernetes/node-cut-off.yaml",
            "--environment=environment.yaml",
            "--confirm=shop",
            "--key=signer.pem",
            "--runs=node-cut-off");
    System.out.println(output);
    return output.replaceAll("[\\s|]+", " ");
  }
}
