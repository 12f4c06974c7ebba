package dev.ordeal.agent.guardian;

import dev.ordeal.agent.processes.ServerIdentity;
import dev.ordeal.agent.processes.ServerProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Kills a standby that is promoted without its agent while another node leads. It reads the data
 * directory, which may hang, and so needs a thread of its own.
 */
record StandbyWatch(LeaseFile lease, ServerProcesses server, Consumer<String> log)
    implements Runnable {
  private static final long CHECK_MILLIS = 100;

  /** See {@code ControlFileData} in PostgreSQL's {@code pg_control.h}. */
  private static final int DB_STATE_AT = 16;

  private static final int DB_IN_PRODUCTION = 6;

  /** Acts on the second check in a row: the agent may have won the key during the first. */
  @Override
  public void run() {
    Optional<ServerIdentity> promoted = Optional.empty();
    try {
      while (true) {
        Optional<ServerIdentity> standby = lease.standby();
        if (promoted.isPresent() && promoted.equals(standby)) {
          kill(promoted.get());
        }
        promoted = standby.filter(_ -> isPromoted());
        TimeUnit.MILLISECONDS.sleep(CHECK_MILLIS);
      }
    } catch (InterruptedException guardianEnds) {
      Thread.currentThread().interrupt();
    }
  }

  private void kill(ServerIdentity standby) {
    try {
      if (standby.postmaster().isPresent() && server.killAll(Optional.of(standby))) {
        log.accept("killed postgres because it was promoted while another node is the leader");
      }
    } catch (UncheckedIOException e) {
      log.accept("could not kill postgres, trying again: " + e.getMessage());
    }
  }

  /** False while that is unknown. */
  private boolean isPromoted() {
    Path data = server.dataDirectory();
    if (!Files.notExists(data.resolve("standby.signal"))) {
      return false;
    }
    try (InputStream control = Files.newInputStream(data.resolve("global/pg_control"))) {
      control.skipNBytes(DB_STATE_AT);
      byte[] state = control.readNBytes(Integer.BYTES);
      return state.length == Integer.BYTES
          && ByteBuffer.wrap(state).order(ByteOrder.nativeOrder()).getInt() == DB_IN_PRODUCTION;
    } catch (IOException e) {
      return false;
    }
  }
}
