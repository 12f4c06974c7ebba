package dev.ordeal.agent.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class FirstLoginTest {
  private static final World WORLD = RealWorld.of(1);
  private final AtomicInteger attempts = new AtomicInteger();

  private void fail(int times, String state) throws SQLException {
    if (attempts.incrementAndGet() <= times) {
      throw new SQLException("no", state);
    }
  }

  @Test
  void a_login_is_retried_when_the_server_is_too_slow() throws SQLException {
    FirstLogin.retry(WORLD, () -> true, () -> fail(2, "08001"));
    assertThat(attempts).hasValue(3);
  }

  @Test
  void a_rejected_login_is_not_retried() {
    assertThatThrownBy(() -> FirstLogin.retry(WORLD, () -> true, () -> fail(2, "28P01")))
        .isInstanceOf(SQLException.class);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void a_login_is_not_retried_after_the_server_has_ended() {
    assertThatThrownBy(() -> FirstLogin.retry(WORLD, () -> false, () -> fail(2, "08001")))
        .isInstanceOf(SQLException.class);
    assertThat(attempts).hasValue(1);
  }
}
