package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.model.Container;
import dev.ordeal.environment.EnvironmentFailed;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A part of a copy that cannot be removed does not keep the others. */
class CopyRemovalTest {
  private final List<Container> containers =
      new CopyOnWriteArrayList<>(
          List.of(
              container("owner", "network"),
              container("helper", "processes"),
              container("db", "")));
  private final List<String> removed = new CopyOnWriteArrayList<>();

  private static Container container(String id, String purpose) {
    return new Container() {
      @Override
      public String getId() {
        return id;
      }

      @Override
      public Map<String, String> getLabels() {
        return purpose.isEmpty() ? Map.of() : Map.of(CopiedProject.HELPER, purpose);
      }
    };
  }

  private CopyRemoval removal(Predicate<String> fails) {
    return new CopyRemoval(
        () -> List.copyOf(containers),
        container -> {
          if (fails.test(container.getId())) {
            throw new InternalServerErrorException("directory not empty");
          }
          containers.removeIf(each -> each.getId().equals(container.getId()));
          removed.add(container.getId());
        });
  }

  @Test
  void between_trials_services_go_before_their_helpers_and_the_networks_stay() {
    removal(_ -> false).removeServices();

    assertThat(removed).containsExactly("db", "helper");
  }

  @Test
  void a_container_that_ended_during_its_removal_is_removed_by_the_next_pass() {
    var attempts = new AtomicInteger();

    removal(id -> id.equals("db") && attempts.getAndIncrement() == 0).removeAll(List.of());

    assertThat(containers).isEmpty();
  }

  @Test
  void everything_else_is_removed_before_a_failure_is_reported() {
    List<Runnable> rest =
        List.of(
            () -> {
              throw new InternalServerErrorException("volume is in use");
            },
            () -> removed.add("network"));

    assertThatThrownBy(() -> removal("db"::equals).removeAll(rest))
        .isInstanceOf(EnvironmentFailed.class)
        .hasMessageContaining("directory not empty");
    assertThat(removed).containsExactlyInAnyOrder("helper", "owner", "network");
  }
}
