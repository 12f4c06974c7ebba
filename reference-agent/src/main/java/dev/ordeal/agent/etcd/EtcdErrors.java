package dev.ordeal.agent.etcd;

import dev.ordeal.agent.store.MemberFailure;
import io.etcd.jetcd.common.exception.EtcdException;
import io.grpc.Status;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Classifies errors of calls to an etcd member. */
final class EtcdErrors {
  private static final String HINT =
      "check the etcd3 section and that a majority of the members runs";

  private EtcdErrors() {}

  /** Converts the error of a call to {@code endpoint}. */
  static MemberFailure failure(URI endpoint, Exception error) {
    Throwable cause =
        error instanceof ExecutionException && error.getCause() != null ? error.getCause() : error;
    if (!isTokenRefused(error) && isConnection(error)) {
      return new MemberFailure(
          MemberFailure.Kind.UNREACHABLE, endpoint + ": " + reason(cause) + "; " + HINT, cause);
    }
    return new MemberFailure(
        isLeaseGone(error) ? MemberFailure.Kind.LEASE_GONE : MemberFailure.Kind.REFUSED, cause);
  }

  /** The innermost message, such as that of the refused connection or the TLS handshake. */
  private static String reason(Throwable error) {
    String reason = error instanceof TimeoutException ? "no answer in time" : error.toString();
    for (Throwable each = error; each != null; each = each.getCause()) {
      reason = Objects.requireNonNullElse(each.getMessage(), reason);
    }
    return reason.lines().findFirst().orElse("");
  }

  /** Whether the member was unreachable or too slow, so that another one may answer. */
  static boolean isConnection(Throwable error) {
    if (error instanceof TimeoutException) {
      return true;
    }
    if (isLeaseGone(error)) {
      return false;
    }
    return switch (code(error)) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, UNKNOWN, INTERNAL -> true;
      default -> false;
    };
  }

  /** Whether the lease does not exist. */
  static boolean isLeaseGone(Throwable error) {
    return code(error) == Status.Code.NOT_FOUND || hasMessage(error, "lease not found");
  }

  /** Whether the member rejected the token or requires one. */
  static boolean isTokenRefused(Throwable error) {
    return hasMessage(error, "invalid auth token")
        || hasMessage(error, "user name is empty")
        || hasMessage(error, "revision of auth store is old");
  }

  /** Returned by members before 3.5 when they have forgotten the token of a watch. */
  static boolean isPermissionDenied(Throwable error) {
    return hasMessage(error, "permission denied");
  }

  /** Whether etcd has authentication disabled. */
  static boolean isAuthenticationOff(Throwable error) {
    return hasMessage(error, "authentication is not enabled");
  }

  private static boolean hasMessage(Throwable error, String text) {
    for (Throwable each = error; each != null; each = each.getCause()) {
      if (each.getMessage() != null && each.getMessage().contains(text)) {
        return true;
      }
    }
    return false;
  }

  private static Status.Code code(Throwable error) {
    for (Throwable each = error; each != null; each = each.getCause()) {
      if (each instanceof io.grpc.StatusRuntimeException status) {
        return status.getStatus().getCode();
      }
      if (each instanceof io.grpc.StatusException status) {
        return status.getStatus().getCode();
      }
    }
    for (Throwable each = error; each != null; each = each.getCause()) {
      if (each instanceof EtcdException etcd) {
        return Status.Code.valueOf(etcd.getErrorCode().name());
      }
    }
    return Status.Code.UNKNOWN;
  }
}
