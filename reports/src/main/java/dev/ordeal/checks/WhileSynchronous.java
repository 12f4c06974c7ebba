package dev.ordeal.checks;

import dev.ordeal.analysis.Run;

/**
 * A promise against lost writes that covers only those acknowledged with synchronous replication.
 * Any other promise is judged as it is.
 */
public record WhileSynchronous(Check check) implements Check {
  @Override
  public String promise() {
    return check.promise();
  }

  @Override
  public String bound() {
    return check.bound();
  }

  @Override
  public Verdict judge(Run run) {
    return switch (check) {
      case AcknowledgedWritesLost lost -> lost.judge(run, true);
      case ApplicationWrites writes when writes.kind() == ApplicationWrites.Kind.LOST ->
          writes.judge(run, true);
      default -> check.judge(run);
    };
  }
}
