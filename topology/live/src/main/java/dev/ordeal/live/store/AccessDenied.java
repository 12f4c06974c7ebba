package dev.ordeal.live.store;

import java.io.IOException;

/** The store has understood a request, and its access control forbids it. */
public final class AccessDenied extends IOException {
  private static final long serialVersionUID = 1L;

  public AccessDenied(String message) {
    super(message);
  }
}
