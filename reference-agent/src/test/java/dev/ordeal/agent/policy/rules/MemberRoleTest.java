package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.MemberRole;
import org.junit.jupiter.api.Test;

class MemberRoleTest {
  @Test
  void roles_are_written_as_by_patroni() {
    assertThat(MemberRole.values())
        .extracting(MemberRole::text)
        .containsExactly(
            "primary",
            "replica",
            "standby_leader",
            "promoted",
            "demoted",
            "uninitialized",
            "unknown");
  }

  @Test
  void a_written_role_is_read_back() {
    assertThat(MemberRole.values()).allMatch(role -> MemberRole.parse(role.text()) == role);
  }

  @Test
  void master_is_read_as_primary() {
    assertThat(MemberRole.parse("master")).isEqualTo(MemberRole.PRIMARY);
  }

  @Test
  void any_other_text_is_unknown() {
    assertThat(MemberRole.parse("")).isEqualTo(MemberRole.UNKNOWN);
    assertThat(MemberRole.parse("witness")).isEqualTo(MemberRole.UNKNOWN);
    assertThat(MemberRole.parse("PRIMARY")).isEqualTo(MemberRole.UNKNOWN);
  }
}
