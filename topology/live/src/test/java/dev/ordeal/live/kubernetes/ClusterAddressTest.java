package dev.ordeal.live.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterAddressTest {
  @Test
  void the_name_of_a_context_may_have_colons_and_slashes() {
    String context = "arn:aws:eks:eu-west-1:1:cluster/production";
    var address = new ClusterAddress(Optional.of(context), "sales", "shop");

    assertThat(ClusterAddress.parse("kubernetes:" + context + "/sales/shop")).isEqualTo(address);
    assertThat(ClusterAddress.parse(address.text())).isEqualTo(address);
    assertThat(ClusterAddress.parse("kubernetes://sales/shop"))
        .isEqualTo(new ClusterAddress(Optional.empty(), "sales", "shop"));
  }
}
