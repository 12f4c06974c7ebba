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
 * running copy of their projects. Each draft is observed once per instance, when it is first read
 * within {@link #observing}. Elsewhere it is read as it is written, which needs no engine.
 */
public final class Drafts {
  private static final ScopedValue<Scope> SCOPE = ScopedValue.newInstance();

  /** The observed text of each draft, or the failure of its survey. */
  private final Map<Draft, Supplier<String>> observed = new ConcurrentHashMap<>();

  private record Scope(Drafts drafts, Observer observer) {}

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
  public <T, X extends Throwable> T observing(Observer observer, ScopedValue.CallableOp<T, X> work)
      throws X {
    return ScopedValue.where(SCOPE, new Scope(this, observer)).call(work);
  }

  /** Whether {@code plan} has only what the files of a Compose project state. */
  public static boolean isDraft(EnvironmentPlan plan) {
    return plan.kind() instanceof ComposePlan copy && copy.draft();
  }

  /**
   * The environment in {@code file}; empty if it has any problem. No copy is started if there are
   * {@code problems} already, since the input is going to be rejected.
   */
  public static Optional<EnvironmentPlan> read(Path file, Problems problems) {
    Optional<EnvironmentPlan> written = EnvironmentReader.read(file, problems);
    return SCOPE.isBound() && written.filter(Drafts::isDraft).isPresent()
        ? SCOPE.get().drafts().replaced(file, written.get(), SCOPE.get().observer(), problems)
        : written;
  }

  private Optional<EnvironmentPlan> replaced(
      Path file, EnvironmentPlan written, Observer observer, Problems problems) {
    Optional<Draft> draft =
        Draft.in(file).filter(each -> problems.isEmpty() || observed.containsKey(each));
    if (draft.isEmpty()) {
      return Optional.empty();
    }
    Supplier<String> survey =
        observed.computeIfAbsent(draft.get(), each -> observe(each, written, observer));
    if (survey == null) {
      return Optional.of(written);
    }
    String text = survey.get();
    return EnvironmentReader.read(EnvironmentReader.nameOf(file), file.toString(), text, problems)
        .map(plan -> plan.copyOf(ComposePlan.of(plan).observedAs(text)));
  }

  /** Null, which is not stored, if the observer leaves the draft as it is. */
  private static @Nullable Supplier<String> observe(
      Draft draft, EnvironmentPlan plan, Observer observer) {
    try {
      Optional<String> text = observer.observe(draft.file(), draft.text(), plan);
      return text.isPresent() ? text::get : null;
    } catch (RuntimeException failure) {
      return () -> {
        throw failure;
      };
    }
  }

  /** The text from which {@code plan} was read, if that has replaced a draft. */
  static Optional<String> observedText(EnvironmentPlan plan) {
    return plan.kind() instanceof ComposePlan copy ? copy.observedText() : Optional.empty();
  }
}
