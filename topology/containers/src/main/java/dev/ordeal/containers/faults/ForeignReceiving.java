package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.fault.ForeignReceiver;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.faults.SuperuserSession;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Runs {@code pg_receivewal} or {@code pg_recvlogical} in a node, against its server. */
final class ForeignReceiving {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** A new logical slot waits for the open transactions. */
  private static final Duration START_LIMIT = Duration.ofMinutes(1);

  /** Reconnects for as long as its folder exists. Complete segments are deleted. */
  private static final String SCRIPT =
      """
      source /etc/ordeal/passwords
      folder=/tmp/$1
      export PGHOST=127.0.0.1 PGAPPNAME=$2
      logical=(pg_recvlogical --username=postgres --dbname=postgres --slot="$1")
      while [ -d "$folder" ]; do
        if [ "$3" = PHYSICAL ]; then
          PGPASSWORD=$REPLICATOR pg_receivewal --username=replicator --synchronous --no-loop \\
            --directory="$folder" &
        else
          PGPASSWORD=$POSTGRES "${logical[@]}" --create-slot --if-not-exists --start --no-loop \\
            --plugin=test_decoding --fsync-interval=1 --status-interval=1 --file=/dev/null &
        fi
        while kill -0 $! && find "$folder" -type f ! -name '*.partial' -delete; do sleep 0.5; done
        kill $!
        wait
        rm -f "$folder"/*
      done
      [ "$3" = PHYSICAL ] || PGPASSWORD=$POSTGRES "${logical[@]}" --drop-slot
      """;

  private static final String STREAMS =
      """
      select pid from pg_stat_replication
      where application_name = '%s' and client_addr = '127.0.0.1' and state = 'streaming'\
      """;

  private ForeignReceiving() {}

  static AppliedFault apply(FaultContext context, ForeignReceiver fault)
      throws IOException, FaultUnavailable {
    MemberContainer node = context.machine(fault.node());
    var processes = new NodeProcesses(node);
    if (!processes.runs(processes.server())) {
      throw new NoFaultTarget("no server runs in " + fault.node());
    }
    if (fault.kind() == ForeignReceiver.Kind.LOGICAL
        && !SuperuserSession.query(context, fault.node(), "show wal_level")
            .equals(Optional.of("logical"))) {
      throw new FaultUnavailable(
          "a logical receiver needs `wal_level: logical`; set it in `postgresql.parameters`");
    }
    String id = context.uniqueName("receiver");
    String startedAt = node.startedAt();
    processes.run("mkdir", "/tmp/" + id).checkedOutput();
    node.execDetached("postgres", "bash", "-c", SCRIPT, id, id, fault.name(), fault.kind().name());
    var receiver =
        new InjectedFault(
            context.world(),
            fault,
            fault.kind() == ForeignReceiver.Kind.PHYSICAL ? "pg_receivewal" : "pg_recvlogical",
            () ->
                SuperuserSession.query(context, fault.node(), STREAMS.formatted(fault.name()))
                    .map(_ -> "it streams as " + fault.name()),
            () -> {
              context.repeatUntilDone(
                  LIMIT,
                  () -> {
                    if (!node.status().equals("exited")) {
                      processes.run("rm", "-rf", "/tmp/" + id).checkedOutput();
                    }
                  });
              return "the receiver ends";
            },
            () -> node.startedAt().equals(startedAt));
    // The next step must find it streaming. If it does not begin, the caller's check says so.
    var _ = receiver.observeEffect(START_LIMIT);
    return receiver;
  }
}
