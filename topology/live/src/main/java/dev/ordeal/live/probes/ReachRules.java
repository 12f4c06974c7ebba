package dev.ordeal.live.probes;

import dev.ordeal.evidence.Reach;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the error of a probe's request as refused, unanswered or failed; the innermost cause
 * that shows it decides.
 */
public final class ReachRules {
  private ReachRules() {}

  public static Reach of(Throwable error) {
    return of(error, _ -> false);
  }

  /**
   * @param isTimeout recognizes the timeouts of a client library
   */
  public static Reach of(Throwable error, Predicate<Throwable> isTimeout) {
    Reach found = Reach.FAILED;
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      Reach reach = isTimeout.test(cause) ? Reach.SILENT : classify(cause);
      if (reach != null) {
        found = reach;
      }
    }
    return found;
  }

  private static @Nullable Reach classify(Throwable cause) {
    return switch (cause) {
      case NoRouteToHostException _ -> Reach.SILENT;
      // The JDK also throws this class for the kernel's "no route to host" and "timed out".
      case ConnectException e when messageContains(e, "refused") -> Reach.REFUSED;
      case ConnectException _ -> Reach.SILENT;
      case InterruptedIOException _ -> Reach.SILENT;
      case TimeoutException _ -> Reach.SILENT;
      case SQLTimeoutException _ -> Reach.SILENT;
      case EOFException _ -> Reach.REFUSED;
      case ClosedChannelException _ -> Reach.REFUSED;
      case SocketException e when messageContains(e, "No route to host") -> Reach.SILENT;
      case SocketException _ -> Reach.REFUSED;
      default -> null;
    };
  }

  private static boolean messageContains(Throwable error, String text) {
    String message = error.getMessage();
    return message != null && message.contains(text);
  }
}
