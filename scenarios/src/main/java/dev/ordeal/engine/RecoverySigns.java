package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Reports the events after which an outage may end: a new leader, a healed fault, and a server that
 * a proxy marks as up.
 */
final class RecoverySigns implements Consumer<Event> {
  private final Map<List<String>, Boolean> isUp = new ConcurrentHashMap<>();
  private volatile Runnable listener = () -> {};

  void reportTo(Runnable next) {
    listener = next;
  }

  @Override
  public void accept(Event event) {
    boolean isSign =
        switch (event) {
          case Event.LeaderKeyChanged change -> change.leader().isPresent();
          case Event.FaultMarked fault -> fault.mark() == FaultMark.HEALED;
          case Event.ProxySample sample -> comesUp(sample);
          default -> false;
        };
    if (isSign) {
      listener.run();
    }
  }

  private boolean comesUp(Event.ProxySample sample) {
    Boolean wasUp = isUp.put(List.of(sample.proxy(), sample.backend(), sample.node()), sample.up());
    return sample.up() && Boolean.FALSE.equals(wasUp);
  }
}
