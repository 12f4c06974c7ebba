package dev.ordeal.workload;

import dev.ordeal.evidence.OperationKind;
import dev.ordeal.workload.OperationLog.Answer;
import dev.ordeal.workload.OperationLog.Request;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * Generates the operations for the check of linearizability: reads, writes and compare-and-sets on
 * the registers in turn. Every value is written only once in a run, so that a read identifies the
 * write it saw. A compare-and-set expects the last value seen, so that many succeed.
 */
final class Registers implements OperationStream.Source {
  private static final double READS = 0.5;
  private static final double WRITES = 0.3;
  private final int registers;
  private final RandomGenerator random;
  private final Map<String, Long> lastSeen = new ConcurrentHashMap<>();
  private long operations;
  private long lastValue;

  Registers(int registers, RandomGenerator random) {
    this.registers = registers;
    this.random = random;
  }

  @Override
  public DueOperation due(long dueNs) {
    String key = "r" + (1 + operations++ % registers);
    double choice = random.nextDouble();
    if (choice < READS) {
      return new DueOperation(
          dueNs,
          OperationKind.REGISTER_READ,
          _ -> Request.of(OperationKind.REGISTER_READ, key),
          (session, request, limit) ->
              seen(key, SessionCalls.readRegister(session, request, limit)));
    }
    long value = ++lastValue;
    if (choice < READS + WRITES) {
      return new DueOperation(
          dueNs,
          OperationKind.REGISTER_WRITE,
          _ -> Request.write(OperationKind.REGISTER_WRITE, key, value),
          (session, request, limit) ->
              set(key, value, SessionCalls.writeRegister(session, request, limit)));
    }
    return new DueOperation(
        dueNs,
        OperationKind.COMPARE_AND_SET,
        identity ->
            new Request(
                OperationKind.COMPARE_AND_SET,
                key,
                Optional.of(value),
                Optional.of(lastSeen.getOrDefault(key, 0L))),
        (session, request, limit) ->
            set(key, value, SessionCalls.compareAndSet(session, request, limit)));
  }

  private Answer seen(String key, Answer answer) {
    answer.value().ifPresent(value -> lastSeen.put(key, value));
    return answer;
  }

  private Answer set(String key, long value, Answer answer) {
    lastSeen.put(key, value);
    return answer;
  }
}
