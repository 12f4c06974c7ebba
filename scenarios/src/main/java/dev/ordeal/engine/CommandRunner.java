package dev.ordeal.engine;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.UserFault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the steps {@code sql} and {@code exec}, and undoes them. */
final class CommandRunner {
  private static final Duration USUAL_LIMIT = Duration.ofSeconds(30);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /** A command in the background that fails this soon has not had its effect. */
  private static final Duration FIRST_FAILURE = Duration.ofMillis(500);

  private static final int MOST_QUOTED = 300;

  private final RunContext run;
  private final TargetResolver resolver;
  private final FaultInjector injector;
  private final FaultMarks marks;
  private final TaskGroup group;

  /** Commands that are no faults, latest first. */
  private final Deque<Effect> effects = new ConcurrentLinkedDeque<>();

  CommandRunner(RunContext run, TargetResolver resolver, FaultInjector injector, FaultMarks marks) {
    this.marks = marks;
    this.run = run;
    this.resolver = resolver;
    this.injector = injector;
    this.group = run.world().group("commands");
  }

  /**
   * A fault that does not end as expected is recorded by its mark only.
   *
   * @param lateFailure receives the failure of a command in the background, after this has returned
   */
  StepResult run(StepAction.RunCommand action, Step step, Consumer<StepResult> lateFailure)
      throws UnresolvedTarget {
    List<NodeName> members =
        resolver.components(StepAction.Part.WHOLE, action.target()).stream()
            .map(Component::host)
            .toList();
    for (NodeName member : members) {
      var effect = new Effect(action, member, resolver.rememberedNames(), lateFailure);
      if (action.isFault()) {
        injector.apply(
            List.of(new FaultMaker.Planned(effect.fault(), List.of(member.value()))),
            step.lasting(),
            _ -> effect.asFault(step.inBackground()));
        run.interruption().pause(Duration.ZERO);
        continue;
      }
      effects.push(effect);
      StepResult result = effect.begin(step.inBackground());
      if (!result.isMet()) {
        return result;
      }
    }
    return StepResult.met();
  }

  /**
   * Stops and undoes the commands that are no faults, latest first.
   *
   * @return how many of them had anything to stop or undo
   */
  int undoAll() {
    int undone = 0;
    for (Effect effect = effects.poll(); effect != null; effect = effects.poll()) {
      try {
        undone += effect.inForce() ? 1 : 0;
        effect.heal();
      } catch (EnvironmentFailed e) {
        int id = marks.next();
        String verb = effect.action.type().yamlName();
        marks.put(id, verb, effect.targets(), FaultMark.ASKED, "", "");
        marks.put(id, verb, effect.targets(), FaultMark.FAILED, "", EvidenceText.of(e));
      }
    }
    return undone;
  }

  /** Ends all tasks. */
  void close() {
    group.kill();
  }

  /** A step's command on one member, from its start until it is undone. */
  private final class Effect implements AppliedFault {
    private final StepAction.RunCommand action;
    private final NodeName member;
    private final Map<String, String> variables;
    private final Consumer<StepResult> lateFailure;
    private volatile @Nullable StartedCommand started;
    private volatile boolean isHealed;

    Effect(
        StepAction.RunCommand action,
        NodeName member,
        Map<String, String> variables,
        Consumer<StepResult> lateFailure) {
      this.lateFailure = lateFailure;
      this.action = action;
      this.member = member;
      this.variables = variables;
    }

    /**
     * A fault that fails is still undone at the end, since it may have had a part of its effect.
     */
    AppliedFault asFault(boolean inBackground) throws FaultUnavailable {
      effects.push(this);
      String problem =
          switch (begin(inBackground)) {
            case StepResult.Met _ -> "";
            case StepResult.Missed(String detail, _) -> detail;
            case StepResult.Unknown(String detail, _) -> detail;
          };
      if (!problem.isEmpty()) {
        throw new FaultUnavailable(problem);
      }
      effects.remove(this);
      return this;
    }

    StepResult begin(boolean inBackground) {
      Moment start = run.world().monotonic();
      Moment deadline = start.plus(action.within());
      int attempts = 1;
      try (var _ =
          Waiting.begin(run.world(), "`%s` on %s".formatted(action.type().yamlName(), member))) {
        StepResult result = once(inBackground);
        while (!result.isMet() && run.world().monotonic().isBefore(deadline)) {
          run.interruption().pause(RETRY_INTERVAL);
          result = once(inBackground);
          attempts++;
        }
        String retries =
            attempts == 1
                ? ""
                : "%d attempts in %s failed; the last: "
                    .formatted(attempts, DurationText.of(run.world().monotonic().since(start)));
        return result.withDetail(retries::concat);
      }
    }

    private StepResult once(boolean inBackground) {
      StartedCommand command;
      try {
        command = new StartedCommand(run, member, action.command(), variables);
      } catch (EnvironmentFailed e) {
        return new StepResult.Unknown(EvidenceText.of(e));
      }
      started = command;
      Duration limit = inBackground ? FIRST_FAILURE : action.limit().orElse(USUAL_LIMIT);
      if (run.interruption().await(() -> command.poll().isPresent(), Duration.ZERO, limit)) {
        return compare(command.poll().orElseThrow());
      }
      if (inBackground) {
        long sinceNs = run.nowNs();
        group.spawn("command on " + member, () -> follow(command, sinceNs));
        return StepResult.met();
      }
      return new StepResult.Missed(
          "on "
              + member
              + ", "
              + quoted(command.stop("it did not end within " + DurationText.of(limit))),
          member);
    }

    /** A command may be meant to die with its member or with the leader, and then has no result. */
    private void follow(StartedCommand command, long sinceNs) {
      Command.Result ended =
          command.await(
              action.limit().map(time -> time.minus(FIRST_FAILURE)).orElse(Duration.ofDays(365)));
      if (ended.status().isPresent()
          && !isHealed
          && !run.leaders()
              .wasDisturbed(
                  member,
                  sinceNs,
                  mark -> !action.isFault() || !mark.fault().equals(action.type().yamlName()))
          && compare(ended) instanceof StepResult.Missed(String detail, var nodes)) {
        String late = "later, in the background, " + detail;
        lateFailure.accept(
            action.isFault()
                ? new StepResult.Unknown(late, nodes)
                : new StepResult.Missed(late, nodes));
      }
    }

    private StepResult compare(Command.Result result) {
      if (result.status().isEmpty()) {
        return new StepResult.Unknown(
            "could not run it on " + member + ": " + quoted(result), member);
      }
      if (result.status().get() != action.status()) {
        return new StepResult.Missed(
            "on %s, it ended with status %d%s"
                .formatted(
                    member,
                    result.status().get(),
                    result.output().isBlank() ? " and no output" : ": " + quoted(result)),
            member);
      }
      return action
          .result()
          .filter(wanted -> !wanted.equals(result.output().strip()))
          .<StepResult>map(wanted ->
              new StepResult.Missed(
                  "on %s, the result is '%s' instead of '%s'"
                      .formatted(member, quoted(result), wanted),
                  member))
          .orElse(StepResult.met());
    }

    @Override
    public Fault fault() {
      return new UserFault(action.type(), member);
    }

    @Override
    public List<String> targets() {
      return List.of(member.value());
    }

    @Override
    public String means() {
      return "the scenario's command";
    }

    /** Only its author knows what else it does. */
    @Override
    public Optional<String> observeEffect(Duration limit) {
      return Optional.of(isRunning() ? "the command is running" : "the command has ended");
    }

    @Override
    public boolean inForce() {
      return !isHealed && (isRunning() || action.undo().isPresent());
    }

    private boolean isRunning() {
      StartedCommand command = started;
      return command != null && command.poll().isEmpty();
    }

    @Override
    public Optional<Reason> healing() {
      return started == null || isHealed
          ? Optional.of(Reason.NOTHING_TO_HEAL)
          : action.undo().map(_ -> Reason.UNDONE);
    }

    @Override
    public String heal() {
      StartedCommand command = started;
      if (command == null || isHealed) {
        return "nothing to heal";
      }
      isHealed = true;
      Command.Result stopped = command.stop("it was stopped for healing");
      if (command.mayBeRunning()) {
        throw new EnvironmentFailed("on " + member + ", " + quoted(stopped));
      }
      action.undo().ifPresent(this::undo);
      return action.undo().isPresent() ? "undone" : "stopped";
    }

    /** Its member may be starting just now. */
    private void undo(Command undo) {
      Moment deadline = run.world().monotonic().plus(USUAL_LIMIT);
      Command.Result result = attempt(undo);
      while (result.status().isEmpty() && run.world().monotonic().isBefore(deadline)) {
        run.world().sleep(RETRY_INTERVAL);
        result = attempt(undo);
      }
      if (!result.status().equals(Optional.of(0))) {
        throw new EnvironmentFailed(
            "`undo` failed on "
                + member
                + (result.output().isBlank() ? " without output" : ": " + quoted(result)));
      }
    }

    private Command.Result attempt(Command undo) {
      try {
        return new StartedCommand(run, member, undo, variables).await(USUAL_LIMIT);
      } catch (EnvironmentFailed e) {
        return Command.Result.none(EvidenceText.of(e));
      }
    }
  }

  /** The beginning of the output, on one line. */
  private String quoted(Command.Result result) {
    String line = run.masking().of(result.output()).strip().replaceAll("\\s+", " ");
    return line.length() > MOST_QUOTED ? line.substring(0, MOST_QUOTED) + "..." : line;
  }
}
