package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.EngineAbility;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EngineCheckTest {
  @Test
  void what_an_engine_cannot_do_is_printed_with_the_reason_and_the_missing_faults() {
    var out = new StringWriter();
    EngineCheck.printAbilities(
        List.of(
            new EngineAbility("drop packets", Optional.of("no nftables"), "power-off"),
            new EngineAbility("pause members", Optional.empty(), "pause"),
            new EngineAbility("skew clocks", Optional.empty(), "skew")),
        new PrintWriter(out, true));
    assertThat(out)
        .hasToString(
            """
            can         pause members, skew clocks
            cannot      drop packets, so there is no power-off: no nftables
            """);
  }
}
