package dev.ordeal.cli;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures an outage without Ordeal: a pod that commits through the Service with psql, again and
 * again.
 */
record PsqlLoop(TestKubernetes kubernetes, String namespace) {
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: { name: psql, labels: { job-name: psql } }
      spec:
        nodeName: control
        terminationGracePeriodSeconds: 0
        containers:
          - name: psql
            image: ordeal/postgres:local
            env: [{ name: PGPASSWORD, valueFrom: { secretKeyRef: { name: shop-app, key: password } } }]
            command:
              - bash
              - -c
              - while sleep 0.2; do timeout 2 psql -h shop -U app app -Atc 'select txid_current()' &>/dev/null && date +%s.%N; done
      """;

  void start() throws IOException, InterruptedException {
    kubernetes.shell(
        "cluster kubectl -n $1 create -f - <<<\"$2\"; cluster kubectl -n $1 wait --for"
            + " condition=Ready pod/psql",
        namespace,
        POD);
  }

  /** The longest time between two commits, in seconds. */
  double stop() throws IOException, InterruptedException {
    List<Double> times =
        kubernetes
            .shell(
                "cluster kubectl -n $1 logs psql; cluster kubectl -n $1 delete pod psql >/dev/null",
                namespace)
            .lines()
            .map(Double::valueOf)
            .toList();
    return IntStream.range(1, times.size())
        .mapToDouble(i -> times.get(i) - times.get(i - 1))
        .max()
        .orElseThrow();
  }
}
