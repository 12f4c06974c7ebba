package dev.ordeal.agent.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests logins with authentication enabled, disabled, and after a member has forgotten the token.
 */
class EtcdLoginTest {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final ExecutorService executor = Executors.newCachedThreadPool();
  private FakeEtcd etcd;

  @BeforeEach
  void start() throws IOException {
    etcd = new FakeEtcd(1);
  }

  @AfterEach
  void end() {
    etcd.close();
    executor.shutdownNow();
  }

  private EtcdMember member(String password) {
    var settings =
        new EtcdSettings(
            List.of(etcd.endpoint()),
            Optional.empty(),
            Optional.empty(),
            true,
            Optional.of(FakeEtcd.USER),
            Optional.of(password),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new EtcdMember(etcd.endpoint(), settings, executor, RealWorld.of(1));
  }

  private static void assertUsable(EtcdMember member) throws MemberFailure {
    assertThat(member.range("/service/orders/", LIMIT).entries()).isEmpty();
    assertThat(member.keepAlive(7, LIMIT)).isEqualTo(30);
  }

  @Test
  void a_store_without_authentication_is_used_without_a_token() throws MemberFailure {
    try (EtcdMember member = member(FakeEtcd.PASSWORD)) {
      assertUsable(member);
      etcd.authentication = true;
      assertUsable(member);
      assertThat(etcd.logins).hasValue(1);
    }
  }

  @Test
  void a_login_is_repeated_for_every_call_after_a_member_has_forgotten_it() throws MemberFailure {
    etcd.authentication = true;
    try (EtcdMember member = member(FakeEtcd.PASSWORD)) {
      assertUsable(member);
      etcd.forgetLogins();
      assertThat(member.keepAlive(7, LIMIT)).isEqualTo(30);
      etcd.forgetLogins();
      assertThat(member.range("/service/orders/", LIMIT).entries()).isEmpty();
      assertThat(etcd.logins).hasValue(3);
    }
  }

  @Test
  void a_wrong_password_is_rejected() {
    etcd.authentication = true;
    try (EtcdMember member = member("guessed")) {
      assertThatThrownBy(() -> member.range("/service/orders/", LIMIT))
          .isInstanceOf(MemberFailure.class)
          .hasMessageContaining("invalid user ID or password")
          .extracting(failure -> ((MemberFailure) failure).kind())
          .isEqualTo(MemberFailure.Kind.REFUSED);
    }
  }
}
