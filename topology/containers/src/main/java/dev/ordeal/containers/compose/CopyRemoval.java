package dev.ordeal.containers.compose;

import com.github.dockerjava.api.model.Container;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.Parallel;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Removes the parts of a Compose copy. A part that cannot be removed does not keep the others.
 *
 * @param containers lists the containers of the copy that still exist
 * @param remove removes one of them
 */
record CopyRemoval(Supplier<List<Container>> containers, Consumer<Container> remove) {
  private static final int PASSES = 5;

  /** Removes the user's services with the helpers that depend on them. */
  void removeServices() {
    Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    removeContainers(container -> !isFoundation(container), failures);
    report(failures);
  }

  /**
   * Removes all containers, then {@code rest}.
   *
   * @param rest each removes a volume or a network
   * @throws EnvironmentFailed at the end, if something is left
   */
  void removeAll(List<Runnable> rest) {
    Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    attempt(() -> removeContainers(_ -> true, failures), failures);
    Parallel.forEach(rest, part -> attempt(part, failures));
    report(failures);
  }

  /**
   * Services go before helpers. A helper ends with the service whose processes it shares, and the
   * engine cannot remove a container while it records its end ("directory not empty"). Further
   * passes remove what ended by itself at that moment, and what the engine still created for an
   * interrupted start.
   */
  private void removeContainers(Predicate<Container> wanted, Queue<RuntimeException> failures) {
    for (int pass = 0; pass < PASSES; pass++) {
      List<Container> left = containers.get().stream().filter(wanted).toList();
      failures.clear();
      if (left.isEmpty()) {
        return;
      }
      for (boolean helpers : List.of(false, true)) {
        Parallel.forEach(
            left.stream().filter(each -> purpose(each).isEmpty() != helpers).toList(),
            each -> attempt(() -> remove.accept(each), failures));
      }
    }
  }

  /** Whether it holds a network namespace or snapshots that the services use. */
  private static boolean isFoundation(Container container) {
    return List.of("network", "inputs").contains(purpose(container));
  }

  private static String purpose(Container container) {
    return container.getLabels().getOrDefault(CopiedProject.HELPER, "");
  }

  private static void attempt(Runnable removal, Queue<RuntimeException> failures) {
    try {
      removal.run();
    } catch (RuntimeException e) {
      failures.add(e);
    }
  }

  private static void report(Queue<RuntimeException> failures) {
    RuntimeException first = failures.poll();
    if (first != null) {
      var failure =
          new EnvironmentFailed(
              "could not remove a part of the copy: %s; run docker/setup to remove what is left"
                  .formatted(String.valueOf(first.getMessage()).strip()),
              first);
      failures.forEach(failure::addSuppressed);
      throw failure;
    }
  }
}
