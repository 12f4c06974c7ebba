package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartNotesTest {
  @Test
  void a_note_on_the_environment_is_printed_once_for_all_runs() {
    List<String> printed = new ArrayList<>();
    var notes = new StartNotes(printed::add);

    for (int run = 0; run < 2; run++) {
      notes.accept(new Event.PhaseStarted(0, Phase.START));
      notes.accept(new Event.Note(1, "the leader key cannot be read"));
      notes.accept(new Event.PhaseStarted(2, Phase.WARM_UP));
      notes.accept(new Event.Note(3, "about this run"));
    }

    assertThat(printed).containsExactly("note: the leader key cannot be read");
  }
}
