package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import java.util.List;
import java.util.function.Consumer;

/** Records events and passes them to listeners, which several tasks may call at the same time. */
public record EventBroadcast(Recorder evidence, List<Consumer<Event>> listeners)
    implements Recorder {
  public EventBroadcast {
    listeners = List.copyOf(listeners);
  }

  @Override
  public void record(Event event) {
    evidence.record(event);
    listeners.forEach(listener -> listener.accept(event));
  }

  @Override
  public long nowNs() {
    return evidence.nowNs();
  }
}
