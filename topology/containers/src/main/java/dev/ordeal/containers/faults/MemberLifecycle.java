package dev.ordeal.containers.faults;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.links.Links;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;

/** Stops and starts a member's container, and closes and opens its links with it. */
record MemberLifecycle(Links links, MemberContainer container) {
  static MemberLifecycle of(FaultContext context, NodeName member) {
    return new MemberLifecycle(context.links(), context.container(member));
  }

  /** Sends SIGKILL to all its processes. */
  void kill() {
    links.down(List.of(container.name()));
    try {
      container.kill();
    } catch (DockerException e) {
      links.up(List.of(container.name()));
      throw e;
    }
  }

  /**
   * Sends SIGTERM. The links close only after the clean stop, during which other members may still
   * need to connect.
   */
  void stop(Duration limit) {
    container.stop(limit);
    links.down(List.of(container.name()));
  }

  /** Starts it again, whatever ended it. */
  String start() {
    container.start();
    links.up(List.of(container.name()));
    return "started";
  }
}
