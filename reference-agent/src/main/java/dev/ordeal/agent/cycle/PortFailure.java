package dev.ordeal.agent.cycle;

import org.jspecify.annotations.Nullable;

/** A failed operation of a port. The two kinds tell the caller whether it may have taken effect. */
public abstract sealed class PortFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  private PortFailure(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** Never null: every constructor takes a message. */
  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }

  /** It may have taken effect: the answer was lost or late. */
  public static final class Unavailable extends PortFailure {
    private static final long serialVersionUID = 1;

    public Unavailable(String message) {
      super(message, null);
    }

    public Unavailable(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** It had no effect: the other side refused it or was never reached. */
  public static final class Refused extends PortFailure {
    private static final long serialVersionUID = 1;

    public Refused(String message) {
      super(message, null);
    }

    public Refused(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
