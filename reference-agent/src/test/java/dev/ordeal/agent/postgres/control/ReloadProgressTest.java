package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.names.Lsn;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReloadProgressTest {
  private static List<SyncRepProcess> checkpointer(boolean asleep, long checkpoint) {
    return List.of(new SyncRepProcess.Checkpointer(asleep, new Lsn(checkpoint)));
  }

  private static List<SyncRepProcess> sender(long pid, boolean asleep, long sent, long flushed) {
    return List.of(new SyncRepProcess.Sender(pid, asleep, new Lsn(sent), new Lsn(flushed)));
  }

  private static boolean completes(
      List<SyncRepProcess> signaled, boolean awaitsCheckpointer, List<SyncRepProcess> now) {
    var progress = new ReloadProgress(signaled, awaitsCheckpointer);
    progress.update(signaled, now);
    return progress.isComplete();
  }

  @Test
  void the_checkpointer_has_reloaded_if_it_sleeps_but_not_if_it_is_busy_or_missing() {
    assertThat(completes(checkpointer(false, 1), true, checkpointer(true, 1))).isTrue();
    assertThat(completes(checkpointer(false, 1), true, checkpointer(false, 1))).isFalse();
    assertThat(completes(List.of(), true, List.of())).isFalse();
  }

  @Test
  void a_sleep_after_a_checkpoint_counts_only_after_another_signal() {
    var progress = new ReloadProgress(checkpointer(false, 1), true);
    assertThat(progress.update(checkpointer(false, 1), checkpointer(true, 2))).isTrue();
    assertThat(progress.isComplete()).isFalse();
    assertThat(progress.update(checkpointer(true, 2), checkpointer(true, 2))).isFalse();
    assertThat(progress.isComplete()).isTrue();
  }

  @Test
  void a_checkpointer_that_never_sleeps_has_reloaded_after_two_checkpoints() {
    var progress = new ReloadProgress(checkpointer(false, 1), true);
    for (int checkpoint = 1; checkpoint <= 3; checkpoint++) {
      assertThat(progress.isComplete()).isFalse();
      progress.update(checkpointer(false, 1), checkpointer(false, checkpoint));
    }
    assertThat(progress.isComplete()).isTrue();
  }

  @Test
  void a_sender_is_awaited_until_it_sleeps_ends_or_has_a_reply_to_later_wal() {
    List<SyncRepProcess> signaled = sender(7, false, 100, 50);
    assertThat(completes(signaled, false, sender(7, false, 200, 100))).isFalse();
    assertThat(completes(signaled, false, sender(7, false, 200, 101))).isTrue();
    assertThat(completes(signaled, false, sender(7, true, 100, 50))).isTrue();
    assertThat(completes(signaled, false, sender(8, false, 100, 50))).isTrue();
  }
}
