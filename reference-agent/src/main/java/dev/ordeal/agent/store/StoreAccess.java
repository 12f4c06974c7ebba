package dev.ordeal.agent.store;

import java.io.IOException;
import java.time.Duration;

/**
 * The connections to a real store.
 *
 * @param <S> its connection settings
 */
public interface StoreAccess<S> {

  /** How long a reload keeps the old connections while no new one answers. */
  Duration FIRST_ANSWER = Duration.ofSeconds(5);

  /** Always the same instance. */
  KeyValueStore store();

  /**
   * Applies the settings of a reloaded configuration; leases stay valid.
   *
   * @throws IOException if they are unusable; the old settings then stay in use
   */
  void use(S fresh) throws IOException;
}
