package dev.ordeal.containers.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class Ipv4RangeTest {
  private static final Ipv4Range RANGE = Ipv4Range.parse("172.28.5.0/24");

  @Test
  void ranges_overlap_if_one_contains_the_other() {
    assertThat(RANGE.overlaps(Ipv4Range.parse("172.28.0.0/16"))).isTrue();
    assertThat(RANGE.overlaps(Ipv4Range.parse("172.28.5.128/25"))).isTrue();
    assertThat(RANGE.overlaps(Ipv4Range.parse("172.28.4.0/24"))).isFalse();
    assertThat(RANGE.overlaps(Ipv4Range.parse("0.0.0.0/0"))).isTrue();
  }

  @Test
  void first_and_last_address_belong_to_no_host() {
    assertThat(RANGE.address(1)).isEqualTo("172.28.5.1");
    assertThat(RANGE.address(254)).isEqualTo("172.28.5.254");
    assertThatThrownBy(() -> RANGE.address(255)).hasMessage("172.28.5.0/24 has no address 255");
    assertThatThrownBy(() -> RANGE.address(0)).isInstanceOf(IllegalArgumentException.class);
  }
}
