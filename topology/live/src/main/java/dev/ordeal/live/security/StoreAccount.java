package dev.ordeal.live.security;

import dev.ordeal.live.network.Credentials;

/**
 * An account of the store. Each kind of store uses one of its proofs.
 *
 * @param login its password has the form of a UUID, so that it can serve as a token
 * @param subject of its certificates
 * @param prefix of the keys that it may use, with a slash at its end
 */
public record StoreAccount(Credentials login, String subject, String prefix) {
  /** Whether it may use all keys. */
  public boolean isUnlimited() {
    return prefix.equals("/");
  }
}
