package dev.ordeal.sensors;

import dev.ordeal.evidence.Event;
import java.util.List;

/**
 * Takes one sample of a target: sends the request, waits for the answer or the timeout, and returns
 * the events.
 */
interface SensorProbe {
  List<Event> take();
}
