package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.addresses.Ipv4Range;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalAddressRangesTest {
  @Test
  void every_route_counts_but_the_default_ones() {
    assertThat(
            LocalAddressRanges.routes(
                List.of(
                    "Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU",
                    "eth0\t00000000\t010912C6\t0003\t0\t0\t0\t00000000\t0",
                    "tun0\t00000080\t010912C6\t0003\t0\t0\t0\t00000080\t0",
                    "eth0\t000912C6\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0")))
        .containsExactly(Ipv4Range.parse("198.18.9.0/24"));
  }

  @Test
  void the_range_of_an_interface_is_taken() {
    assertThat(LocalAddressRanges.overlapping(Ipv4Range.parse("127.0.0.0/24"))).isPresent();
  }
}
