package dev.ordeal.containers.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.links.MovedLinks;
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

  @Test
  void an_address_with_a_prefix_stands_for_its_network() {
    assertThat(Ipv4Range.parse("172.28.5.77/24")).isEqualTo(RANGE).hasToString("172.28.5.0/24");
    assertThat(RANGE.overlaps(Ipv4Range.parse("172.28.5.77"))).isTrue();
    assertThatThrownBy(() -> Ipv4Range.parse("fd00::/64")).hasMessage("no IPv4 network: fd00::/64");
  }

  @Test
  void the_subnets_of_environments_are_in_order_and_have_their_links_in_the_second_quarter() {
    assertThat(Subnet.all())
        .map(Subnet::cidr)
        .hasSize(16)
        .startsWith("198.18.64.0/22", "198.18.68.0/22")
        .endsWith("198.18.124.0/22");
    Subnet first = Subnet.all().getFirst();
    assertThat(first.gateway()).isEqualTo("198.18.64.1");
    assertThat(first.linkRange()).isEqualTo("198.18.65.0/24");
    assertThat(MovedLinks.secondAddress(first.link(7))).isEqualTo("198.18.66.7");
  }
}
