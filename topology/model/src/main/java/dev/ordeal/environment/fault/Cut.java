package dev.ordeal.environment.fault;

import dev.ordeal.environment.Link;
import java.util.List;

/**
 * The fault {@code cut}: links between members carry no data. {@link Manner#SILENCE}: packets are
 * dropped, connects get no answer, and open connections continue after healing. {@link
 * Manner#REFUSAL}: connections are closed and new ones refused. {@link Manner#STALL}: connections
 * are accepted, but no data arrives. Exercises network partitions.
 *
 * @param flows the links that are cut, with the directions
 */
public record Cut(List<Flow> flows, Manner manner) implements Fault.OnLinks {
  public Cut {
    flows = List.copyOf(flows);
  }

  @Override
  public FaultType type() {
    return FaultType.CUT;
  }

  @Override
  public List<Link> links() {
    return flows.stream().map(Flow::link).toList();
  }

  /** What the sender sees of a cut. */
  public enum Manner {
    SILENCE,
    REFUSAL,
    STALL
  }

  /**
   * A link with the directions that are cut: {@code requests} from source to destination, {@code
   * answers} back. One of them alone is a one-way cut, which cannot be a refusal.
   */
  public record Flow(Link link, boolean requests, boolean answers) {}
}
