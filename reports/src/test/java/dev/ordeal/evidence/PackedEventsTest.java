package dev.ordeal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Runs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PackedEventsTest {
  @Test
  void events_come_back_as_they_were_across_the_blocks_on_disk() {
    List<Event> events = new ArrayList<>(Runs.failover().build().events());
    for (long i = 0; i < 70_000; i++) {
      events.add(
          new Event.CommitProbe(i, i - 1, "node" + i % 3, CommitResult.COMMITTED, Optional.of(1)));
    }
    for (String position : List.of("0/0", "16/B374D848", "FFFFFFFF/FFFFFFFF", "0/00ab", "odd")) {
      events.add(
          new Event.ServerSample(
              2,
              1,
              "node1",
              Reach.ANSWERED,
              Optional.of("PRIMARY"),
              Optional.of(1),
              Optional.of(position),
              Optional.empty()));
    }
    events.addAll(
        List.of(
            new Event.ClientOperation(
                9,
                8,
                "p",
                "s",
                "primary",
                OperationKind.COMPARE_AND_SET,
                6,
                7,
                ClientOutcome.OK,
                "k",
                Optional.of(0L),
                Optional.of(-4L),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            new Event.AgentSample(
                4,
                3,
                "node1",
                Reach.ANSWERED,
                Optional.of(200),
                Optional.of(503),
                Optional.of("running"),
                Optional.of("primary"),
                Optional.of(2)),
            new Event.FastFailoverSample(4, "node1", Optional.of("off"), Optional.of(0.4)),
            new Event.StoreProbe(6, 5, "etcd1", Reach.SILENT),
            new Event.ProxySample(7, "proxy", "primary", "node1", true, 3, 99),
            new Event.ProxySilent(9, 8, "proxy", Reach.REFUSED),
            new Event.AddressSample(11, 10, "proxy", Optional.of(true)),
            new Event.RecoverySample(12, "node2", Event.RecoverySample.Work.REPLAY),
            new Event.ApplicationCall(15, 14, 13, Optional.of("hung"))));
    var packed = new PackedEvents();

    events.forEach(packed::add);

    assertThat(packed.all()).isEqualTo(events);
    assertThat(packed.byKind())
        .isEqualTo(events.stream().collect(Collectors.groupingBy(Event::getClass)));
    assertThat(packed.byKind().keySet())
        .containsAll(EventPacking.ALL.stream().<Class<?>>map(EventPacking::kind).toList());
  }
}
