package dev.ordeal.agent.processes;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/**
 * Sends signals by {@code kill(2)}. Java itself offers only SIGTERM and SIGKILL, and a program
 * would take milliseconds to start. The launcher must set {@code --enable-native-access}.
 */
@SuppressWarnings("restricted")
public final class Signals {
  private static final Linker LINKER = Linker.nativeLinker();
  private static final MethodHandle KILL =
      LINKER.downcallHandle(
          LINKER.defaultLookup().findOrThrow("kill"),
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

  private Signals() {}

  /** Links the call, which would otherwise delay the first signal. Signal 0 has no effect. */
  public static void prepare() {
    send(ProcessHandle.current(), 0);
  }

  /** Returns whether the signal was sent. */
  public static boolean send(ProcessHandle process, int signal) {
    try {
      return (int) KILL.invokeExact(Math.toIntExact(process.pid()), signal) == 0;
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
