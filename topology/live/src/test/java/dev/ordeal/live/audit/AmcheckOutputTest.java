package dev.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Command;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AmcheckOutputTest {
  private static final String CANCELED =
      "btree index \"d.s.i\":\n    ERROR:  canceling statement due to conflict with recovery\n";

  @Test
  void corruption_counts_even_if_the_check_was_incomplete() throws SQLException {
    String report =
        "heap table \"d.s.t\", block 0, offset 1:\n    xmin 3 precedes the freeze threshold";

    assertThat(corruption(2, CANCELED + report)).hasValue(report);
    assertThat(corruption(0, "")).isEmpty();
  }

  @Test
  void an_incomplete_check_has_no_result() {
    assertThatThrownBy(() -> corruption(2, CANCELED)).isInstanceOf(SQLException.class);
    assertThatThrownBy(() -> corruption(127, "pg_amcheck: not found"))
        .isInstanceOf(SQLException.class);
    assertThatThrownBy(() -> corruption(0, "warning: skipping database \"d\""))
        .isInstanceOf(SQLException.class);
  }

  private static Optional<String> corruption(int status, String output) throws SQLException {
    return AmcheckOutput.corruption(new Command.Result(Optional.of(status), output));
  }
}
