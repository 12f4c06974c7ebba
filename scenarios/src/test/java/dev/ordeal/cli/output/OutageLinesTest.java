package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.world.RealWorld;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutageLinesTest {
  private static final Event WRITE =
      new Event.ClientOperation(
          1,
          1,
          "w1",
          "s1",
          "primary",
          OperationKind.APPEND,
          0,
          0,
          ClientOutcome.OK,
          "w1",
          Optional.of(1L),
          Optional.empty(),
          Optional.empty(),
          Optional.of(1),
          Optional.empty());

  @Test
  void after_the_first_write_only_a_remaining_secret_is_noted() {
    var printed = new StringWriter();
    var lines = new OutageLines(new PrintWriter(printed), RealWorld.of(1));
    var secret = new NotedFact.SecretUnmasked(List.of("the events"));

    List.of(WRITE, new Event.Note(2, "a detail"), new Event.Note(3, secret)).forEach(lines);

    assertThat(printed.toString()).contains(secret.words()).doesNotContain("a detail");
  }
}
