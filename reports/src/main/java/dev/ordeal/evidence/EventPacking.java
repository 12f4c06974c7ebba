package dev.ordeal.evidence;

import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;

/**
 * Packs events of a frequent kind to save memory, by splitting each into its numbers and a pattern,
 * which is the event without them. Most events of a run share a few patterns.
 *
 * @param width the count of the numbers
 * @param join the event, from its pattern and its numbers by their index
 */
record EventPacking<T extends Event>(
    Class<T> kind,
    int width,
    Function<T, long[]> numbers,
    BiFunction<T, IntToLongFunction, T> join) {
  private static final long NO_POSITION = -1;

  private static final Pattern POSITION =
      Pattern.compile("(0|[1-9A-F][0-9A-F]{0,6})/(0|[1-9A-F][0-9A-F]{0,7})");

  static final List<EventPacking<?>> ALL =
      List.of(
          new EventPacking<>(
              Event.ClientOperation.class,
              6,
              e ->
                  new long[] {
                    e.atNs(),
                    e.id(),
                    e.scheduledNs(),
                    e.sentNs(),
                    e.value().orElse(0L),
                    e.expected().orElse(0L)
                  },
              (e, row) ->
                  new Event.ClientOperation(
                      row.applyAsLong(0),
                      row.applyAsLong(1),
                      e.process(),
                      e.session(),
                      e.path(),
                      e.kind(),
                      row.applyAsLong(2),
                      row.applyAsLong(3),
                      e.outcome(),
                      e.key(),
                      e.value().map(_ -> row.applyAsLong(4)),
                      e.expected().map(_ -> row.applyAsLong(5)),
                      e.servedBy(),
                      e.timeline(),
                      e.error())),
          new EventPacking<>(
              Event.CommitProbe.class,
              2,
              e -> new long[] {e.atNs(), e.sentNs()},
              (e, row) ->
                  new Event.CommitProbe(
                      row.applyAsLong(0), row.applyAsLong(1), e.node(), e.result(), e.timeline())),
          new EventPacking<>(
              Event.ServerSample.class,
              3,
              e -> new long[] {e.atNs(), e.sentNs(), position(e)},
              (e, row) ->
                  new Event.ServerSample(
                      row.applyAsLong(0),
                      row.applyAsLong(1),
                      e.node(),
                      e.reach(),
                      e.role(),
                      e.timeline(),
                      row.applyAsLong(2) == NO_POSITION
                          ? e.lsn()
                          : Optional.of(new Lsn(row.applyAsLong(2)).toString()),
                      e.streaming())),
          new EventPacking<>(
              Event.AgentSample.class,
              2,
              e -> new long[] {e.atNs(), e.sentNs()},
              (e, row) ->
                  new Event.AgentSample(
                      row.applyAsLong(0),
                      row.applyAsLong(1),
                      e.node(),
                      e.reach(),
                      e.primaryStatus(),
                      e.replicaStatus(),
                      e.state(),
                      e.role(),
                      e.timeline())),
          new EventPacking<>(
              Event.FastFailoverSample.class,
              1,
              e -> new long[] {e.atNs()},
              (e, row) ->
                  new Event.FastFailoverSample(
                      row.applyAsLong(0), e.node(), e.obstacle(), e.timeout())),
          new EventPacking<>(
              Event.StoreProbe.class,
              2,
              e -> new long[] {e.atNs(), e.sentNs()},
              (e, row) ->
                  new Event.StoreProbe(
                      row.applyAsLong(0), row.applyAsLong(1), e.member(), e.reach())),
          new EventPacking<>(
              Event.ProxySample.class,
              2,
              e -> new long[] {e.atNs(), e.totalSessions()},
              (e, row) ->
                  new Event.ProxySample(
                      row.applyAsLong(0),
                      e.proxy(),
                      e.backend(),
                      e.node(),
                      e.up(),
                      e.sessions(),
                      row.applyAsLong(1))),
          new EventPacking<>(
              Event.ProxySilent.class,
              2,
              e -> new long[] {e.atNs(), e.sentNs()},
              (e, row) ->
                  new Event.ProxySilent(
                      row.applyAsLong(0), row.applyAsLong(1), e.proxy(), e.reach())),
          new EventPacking<>(
              Event.AddressSample.class,
              2,
              e -> new long[] {e.atNs(), e.sentNs()},
              (e, row) ->
                  new Event.AddressSample(
                      row.applyAsLong(0), row.applyAsLong(1), e.member(), e.held())),
          new EventPacking<>(
              Event.RecoverySample.class,
              1,
              e -> new long[] {e.atNs()},
              (e, row) -> new Event.RecoverySample(row.applyAsLong(0), e.node(), e.work())),
          new EventPacking<>(
              Event.ApplicationCall.class,
              3,
              e -> new long[] {e.atNs(), e.number(), e.scheduledNs()},
              (e, row) ->
                  new Event.ApplicationCall(
                      row.applyAsLong(0), row.applyAsLong(1), row.applyAsLong(2), e.error())));

  /** The event with 0 for its {@code numbers}, except for one that stands for no position. */
  T pattern(T event, long[] numbers) {
    return join.apply(event, index -> numbers[index] == NO_POSITION ? NO_POSITION : 0);
  }

  /** A text that would not be restored as it is stays in the pattern. */
  private static long position(Event.ServerSample sample) {
    return sample
        .lsn()
        .filter(text -> POSITION.matcher(text).matches())
        .map(text -> Lsn.parse(text).bytes())
        .orElse(NO_POSITION);
  }
}
