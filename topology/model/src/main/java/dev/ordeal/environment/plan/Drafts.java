package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces drafts, the environment files with {@code compose.draft}, by what is observed in a
 * running copy of their projects. Each draft is observed once per process, when it is first read
 * within {@link #observing}. Until then it is read as it is written, which needs no engine.
 */
public final class Drafts {
  private static final ScopedValue<Observer> OBSERVER = ScopedValue.newInstance();

  /** The observed text of each draft, or the failure of its survey. */
  private static final Map<Draft, Supplier<String>> OBSERVED = new ConcurrentHashMap<>();

  private Drafts() {}

  /** Starts and observes a copy of a project. */
  public interface Observer {
    /**
     * The text of the environment file that replaces a draft; empty to leave it as it is.
     *
     * @param text that of the draft
     * @throws dev.ordeal.environment.EnvironmentFailed if the project cannot be observed
     */
    Optional<String> observe(Path file, String text, EnvironmentPlan draft);
  }

  /** A file that is edited is another draft. */
  private record Draft(Path file, String text) {
    static Optional<Draft> in(Path file) {
      return TextFile.read(file, new Problems())
          .map(text -> new Draft(file.toAbsolutePath().normalize(), text));
    }
  }

  /** Calls {@code work}; the drafts that it reads in this thread are observed first. */
  public static <T, X extends Throwable> T observing(
      Observer observer, ScopedValue.CallableOp<T, X> work) throws X {
    return ScopedValue.where(OBSERVER, observer).call(work);
  }

  /** Whether {@code plan} has only what the files of a Compose project state. */
  public static boolean isDraft(EnvironmentPlan plan) {
    return plan.compose().filter(ComposePlan::draft).isPresent();
  }

  /**
   * The environment in {@code file}; empty if it has any problem. No copy is started if there are
   * {@code problems} already, since the input is going to be rejected.
   */
  public static Optional<EnvironmentPlan> read(Path file, Problems problems) {
    Optional<EnvironmentPlan> written = EnvironmentReader.read(file, problems);
    if (!OBSERVER.isBound() || written.filter(Drafts::isDraft).isEmpty()) {
      return written;
    }
    return Draft.in(file)
        .filter(draft -> problems.isEmpty() || OBSERVED.containsKey(draft))
        .map(draft -> replacement(draft, written.get()))
        .flatMap(text ->
            EnvironmentReader.read(
                EnvironmentReader.nameOf(file), file.toString(), text, problems));
  }

  private static String replacement(Draft draft, EnvironmentPlan plan) {
    Supplier<String> observed = OBSERVED.computeIfAbsent(draft, _ -> observe(draft, plan));
    return observed == null ? draft.text() : observed.get();
  }

  /** Null, which is not stored, if the observer leaves the draft as it is. */
  private static @Nullable Supplier<String> observe(Draft draft, EnvironmentPlan plan) {
    try {
      Optional<String> text = OBSERVER.get().observe(draft.file(), draft.text(), plan);
      return text.isPresent() ? text::get : null;
    } catch (RuntimeException failure) {
      return () -> {
        throw failure;
      };
    }
  }

  /** The text that has replaced the draft in {@code file}, if any. */
  static Optional<String> observedText(Path file) {
    return Draft.in(file).map(OBSERVED::get).map(Supplier::get);
  }
}
