package dev.ordeal.containers.engine;

import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.model.HostConfig;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.ordeal.environment.UnsupportedProject;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** Checks the limits on open files before an environment starts. */
public final class FileDescriptors {
  /** For sensors, health checks, replication and the regular clients. */
  private static final int RESERVE = 1000;

  private static final int START_SECONDS = 60;

  private FileDescriptors() {}

  /**
   * Ordeal needs one for each session, a proxy two.
   *
   * @param image any image with a shell
   * @param what needs the sessions, such as {@code 5000 idle clients}
   * @throws UnsupportedProject if this process or a container has too few
   */
  public static void require(String image, int sessions, String what) {
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        && system.getMaxFileDescriptorCount() < sessions + RESERVE) {
      throw new UnsupportedProject(
          "%s need %d file descriptors, but Ordeal may open only %d; use fewer, or raise `ulimit -n`"
              .formatted(what, sessions + RESERVE, system.getMaxFileDescriptorCount()));
    }
    requireInContainers(image, sessions, what);
  }

  /** The same for containers alone. */
  public static void requireInContainers(String image, int sessions, String what) {
    int needed = 2 * sessions + RESERVE;
    ContainerEngine engine = ContainerEngine.connect();
    String container =
        engine
            .client()
            .createContainerCmd(image)
            .withLabels(ContainerEngine.labels("limits"))
            .withHostConfig(HostConfig.newHostConfig().withNetworkMode("none"))
            .withEntrypoint("sh", "-c", "ulimit -n " + needed)
            .exec()
            .getId();
    try {
      engine.client().startContainerCmd(container).exec();
      if (engine
              .client()
              .waitContainerCmd(container)
              .exec(new WaitContainerResultCallback())
              .awaitStatusCode(START_SECONDS, TimeUnit.SECONDS)
          != 0) {
        throw new UnsupportedProject(
            "%s need %d file descriptors in a container, more than the engine allows; use fewer, or raise the engine's limit `nofile`"
                .formatted(what, needed));
      }
    } finally {
      engine.remove(container);
    }
  }
}
