package dev.ordeal.simulation.delays;

import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The delays of one component, with its own random stream. */
public record DelaySampler(Delays delays, RandomGenerator random) {
  /** The next random delay of a kind, in nanoseconds. */
  public long nanos(Function<Delays, Delay> kind) {
    return kind.apply(delays).sample(random);
  }
}
