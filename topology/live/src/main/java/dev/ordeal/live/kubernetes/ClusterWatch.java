package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import dev.ordeal.live.existing.MemberEndpoints;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows a cluster in the API server, and tells the Job its addresses and what happens to it. */
final class ClusterWatch implements AutoCloseable {
  private final PodCluster cluster;
  private final KubernetesPlan plan;
  private final Consumer<JobMessage> job;
  private final PodAddresses addresses;
  private final int port;
  private final int restPort;
  private final Map<String, Pod> pods = new HashMap<>();
  private final Map<String, EndpointSlice> slices = new HashMap<>();
  private final Map<String, String> reported = new HashMap<>();
  private final Set<String> overlooked = new HashSet<>();
  private final List<Runnable> ends = new ArrayList<>();

  /** Reports nothing until it is started. */
  ClusterWatch(
      PodCluster cluster, KubernetesPlan plan, List<Pod> present, Consumer<JobMessage> job) {
    this.cluster = cluster;
    this.plan = plan;
    this.job = job;
    addresses = new PodAddresses(cluster.operator()::container);
    port = cluster.operator().port(present.getFirst());
    restPort =
        present.stream()
            .flatMap(pod -> cluster.operator().restPort(pod).stream())
            .findFirst()
            .orElse(ServicePorts.REST);
    for (Pod pod : present) {
      addresses.update(pod);
      pods.put(PodCluster.name(pod), pod);
    }
  }

  synchronized SortedMap<String, MemberEndpoints> members() {
    SortedMap<String, MemberEndpoints> members = new TreeMap<>();
    plan.members()
        .forEach(name ->
            members.put(
                name,
                new MemberEndpoints(
                    addresses.of(name, port),
                    Optional.of(ConnectionSecurity.NONE.url(addresses.of(name, restPort)))
                        .filter(_ -> plan.restApi()))));
    return members;
  }

  void start() {
    // No kubelet has reported the end of their last pods, which may have been deleted by force.
    for (String name : absent()) {
      unobservable("the pod " + name + " had no address when the run began");
    }
    KubernetesClient client = cluster.api().client;
    ends.add(
        ApiServer.follow(client.pods().withLabels(cluster.operator().selector()), this::pod)
            ::close);
    ends.add(
        ApiServer.follow(
                client
                    .discovery()
                    .v1()
                    .endpointSlices()
                    .withLabel(ClusterDiscovery.SERVICE_NAME, plan.service()),
                this::slice)
            ::close);
    ends.add(cluster.operator().followLeader(this::leader)::close);
    var events = client.v1().events();
    String now =
        events
            .list(new ListOptionsBuilder().withLimit(1L).build())
            .getMetadata()
            .getResourceVersion();
    ends.add(
        events.watch(new ListOptionsBuilder().withResourceVersion(now).build(), new Events())
            ::close);
    var checks = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    var _ = checks.scheduleWithFixedDelay(this::confirmAbsences, 1, 1, TimeUnit.SECONDS);
    ends.add(checks::shutdownNow);
  }

  /** A watch can fall silent unnoticed, and a member must not count as down on its word alone. */
  private void confirmAbsences() {
    Set<String> before = Set.copyOf(overlooked);
    overlooked.clear();
    for (String name : plan.members()) {
      try {
        if (isAbsent(name)
            && Optional.ofNullable(cluster.api().pod(name).get())
                .filter(addresses::mayRun)
                .isPresent()) {
          overlooked.add(name);
        }
      } catch (KubernetesClientException e) {
        overlooked.add(name);
      }
      if (overlooked.contains(name) && before.contains(name) && isAbsent(name)) {
        unobservable("the API server did not tell in time where the pod " + name + " runs");
      }
    }
  }

  private synchronized List<String> absent() {
    return addresses.absent(plan.members());
  }

  private boolean isAbsent(String member) {
    return absent().contains(member);
  }

  private synchronized void pod(Pod pod, boolean exists) {
    String name = PodCluster.name(pod);
    pods.put(name, pod);
    boolean isOldHidden = addresses.update(pod);
    job.accept(new JobMessage.Moved(members()));
    if (!plan.members().contains(name)) {
      unobservable("the pod " + name + " was created during the run, and is not watched");
    } else if (isOldHidden) {
      unobservable("the pod " + name + " was replaced before its kubelet had confirmed its end");
    }
    report(
        Aspect.POD,
        name,
        exists && PodCluster.isReady(pod) ? List.of(name) : List.of(),
        "pod " + (exists ? describe(pod) : "deleted"));
    report(
        Aspect.DELETION,
        name,
        pod.isMarkedForDeletion() ? List.of(name) : List.of(),
        pod.isMarkedForDeletion() ? "requested" : "not requested");
    // The address of a pod can arrive after the endpoint that has it.
    if (served().contains(name)) {
      reportEndpoints();
    }
  }

  private synchronized void unobservable(String reason) {
    if (reported.put(reason, "") == null) {
      job.accept(new JobMessage.Unobservable(reason));
    }
  }

  private String describe(Pod pod) {
    return Stream.of(
            pod.isMarkedForDeletion()
                ? "terminating"
                : Readiness.isPodReady(pod) ? "ready" : "not ready",
            "role label "
                + pod.getMetadata()
                    .getLabels()
                    .getOrDefault(cluster.operator().roleLabel(), "absent"),
            pod.getSpec().getNodeName() == null
                ? "not scheduled"
                : "on " + pod.getSpec().getNodeName())
        .collect(Collectors.joining(", "));
  }

  private synchronized void slice(EndpointSlice slice, boolean exists) {
    slices.compute(PodCluster.name(slice), (_, _) -> exists ? slice : null);
    reportEndpoints();
  }

  private List<String> served() {
    return List.copyOf(PodCluster.served(slices.values(), pods.values()));
  }

  private void reportEndpoints() {
    List<String> served = served();
    report(
        Aspect.ENDPOINTS,
        plan.service(),
        served,
        served.isEmpty()
            ? "the Service has no endpoint"
            : "the Service leads to " + String.join(" and ", served));
  }

  private void leader(Optional<String> member) {
    report(
        Aspect.LEADER,
        plan.address().name(),
        member.stream().toList(),
        member.orElse("no member") + " is named as the primary");
  }

  /** Only what differs from the last report. */
  private synchronized void report(Aspect aspect, String object, List<String> nodes, String words) {
    if (!words.equals(reported.put(aspect + object, words))) {
      job.accept(new JobMessage.Changed(aspect, object, nodes, words));
    }
  }

  private final class Events implements Watcher<io.fabric8.kubernetes.api.model.Event> {
    @Override
    public void eventReceived(Action action, io.fabric8.kubernetes.api.model.Event event) {
      String object = String.valueOf(event.getInvolvedObject().getName());
      if (action != Action.DELETED
          && (plan.members().contains(object) || object.equals(plan.address().name()))) {
        report(
            Aspect.EVENT,
            object,
            List.of(),
            event.getReason() + ": " + Objects.toString(event.getMessage(), "").strip());
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      report(
          Aspect.EVENT,
          plan.address().name(),
          List.of(),
          "further events are missing, because their watch has ended");
    }
  }

  @Override
  public void close() {
    ends.forEach(Runnable::run);
  }
}
