package dev.ordeal.containers.faults;

import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.RevokeAccess;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.security.StoreAccount;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Takes the right to change the leader key from the agents' account. */
final class AccessRevoking {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private AccessRevoking() {}

  static AppliedFault apply(FaultContext context, RevokeAccess fault)
      throws IOException, FaultUnavailable {
    StoreAccount account = context.secrets().orElseThrow().cluster();
    setWritable(context, account, false);
    return InjectedFault.lasting(
        context.world(),
        fault,
        "changed permission",
        () -> Optional.of("the store has confirmed that the account may only read the leader key"),
        () -> {
          context.repeatUntilDone(LIMIT.multipliedBy(3), () -> setWritable(context, account, true));
          return "the account may change the key again";
        });
  }

  private static void setWritable(FaultContext context, StoreAccount account, boolean writable)
      throws IOException {
    if (!context
        .store()
        .setWritable(account, account.prefix() + DeleteKeys.Keys.LEADER.path(), writable, LIMIT)) {
      throw new IOException("the store does not answer; a majority of its members must be running");
    }
  }
}
