package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.LocalConfiguration;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/** The addresses of this node in its member key; a reload replaces all of them at once. */
final class PublishedAddresses extends AbstractMap<String, String> {
  private volatile Map<String, String> current;

  PublishedAddresses(LocalConfiguration configuration) {
    current = Wiring.addresses(configuration);
  }

  void use(LocalConfiguration configuration) {
    current = Wiring.addresses(configuration);
  }

  @Override
  public Set<Entry<String, String>> entrySet() {
    return Collections.unmodifiableMap(current).entrySet();
  }
}
