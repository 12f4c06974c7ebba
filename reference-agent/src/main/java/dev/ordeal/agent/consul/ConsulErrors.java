package dev.ordeal.agent.consul;

import dev.ordeal.agent.store.MemberFailure;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Interprets Consul's errors, which differ only in their texts. Pure. */
final class ConsulErrors {
  private static final List<String> FAILED_CHECK =
      List.of("key \"", "failed to check", "failed index check", "failed session check");
  private static final Pattern TTL_RANGE =
      Pattern.compile("Invalid Session TTL.* must be between \\[([^=]+)=([^\\]]+)]");
  private static final Pattern DURATION_PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|s|m|h)");

  private ConsulErrors() {}

  /** The times to live that the servers accept for a session. */
  record TtlRange(Duration least, Duration most) {}

  /** What {@code failure} says about the effect of a request to {@code agent}, with a hint. */
  static MemberFailure failure(ConsulApi agent, ConsulFailure failure) {
    int status = failure.status().orElse(0);
    // 408 and 429 ask for a repetition.
    if (status < 400 || status >= 500 || status == 408 || status == 429) {
      return new MemberFailure(MemberFailure.Kind.UNREACHABLE, failure.getMessage());
    }
    String detail = agent.address() + ": " + failure.getMessage();
    String hint =
        switch (status) {
          case 401, 403 -> "; check consul.token and its ACL policy";
          case 400, 404, 405 -> "; check the address and the scheme in section consul";
          default -> "";
        };
    return new MemberFailure(MemberFailure.Kind.REFUSED, detail + " (HTTP " + status + ")" + hint);
  }

  /** Whether the operation is a check that was evaluated and does not hold. */
  static boolean isFailedCheck(ConsulApi.Failed error) {
    return FAILED_CHECK.stream().anyMatch(error.what()::startsWith);
  }

  /** The failure of a transaction that was rolled back for another reason than a check. */
  static MemberFailure failure(ConsulApi agent, ConsulApi.Failed error) {
    String what = error.what();
    if (what.startsWith("invalid session")) {
      return new MemberFailure(MemberFailure.Kind.LEASE_GONE, "the session has ended");
    }
    if (what.endsWith("due to lock delay")) {
      return new MemberFailure(MemberFailure.Kind.UNREACHABLE, what);
    }
    return new MemberFailure(
        MemberFailure.Kind.REFUSED,
        agent.address()
            + ": "
            + what
            + (what.contains("Permission denied")
                ? "; check consul.token and its ACL policy"
                : ""));
  }

  /** The range that {@code failure} names if it is the refusal of a session's time to live. */
  static Optional<TtlRange> ttlRange(ConsulFailure failure) {
    Matcher range = TTL_RANGE.matcher(failure.getMessage());
    return range.find()
        ? Optional.of(new TtlRange(duration(range.group(1)), duration(range.group(2))))
        : Optional.empty();
  }

  /** Reads a duration of Go, such as {@code 1m30s}, to the millisecond. */
  private static Duration duration(String text) {
    long millis = 0;
    for (Matcher part = DURATION_PART.matcher(text); part.find(); ) {
      long unit =
          switch (part.group(2)) {
            case "h" -> 3_600_000;
            case "m" -> 60_000;
            case "s" -> 1_000;
            default -> 1;
          };
      millis += new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)).longValue();
    }
    return Duration.ofMillis(millis);
  }
}
