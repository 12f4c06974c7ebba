package dev.ordeal.agent.peers;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.cycle.Addressee;
import dev.ordeal.agent.cycle.Peers;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.peers.PeerCalls.Reply;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Queries the REST APIs of the other agents in parallel. */
public final class RestPeers implements Peers {
  /** Extra time for the former leader after all others have answered. */
  private static final Duration FORMER_LEADER_WAIT = Duration.ofMillis(150);

  private final World world;
  private final TaskGroup group;
  private final PeerCalls calls;
  private final String scope;

  public RestPeers(World world, TaskGroup group, PeerCalls calls, String scope) {
    this.scope = scope;
    this.world = world;
    this.group = group;
    this.calls = calls;
  }

  @Override
  public SortedMap<String, PeerAnswer> ask(
      Map<String, String> addresses, Duration limit, Optional<String> former) {
    SortedMap<String, PeerAnswer> answers = new TreeMap<>();
    Mailbox<PeerAnswer> mailbox = world.mailbox();
    addresses.forEach((name, address) -> {
      answers.put(name, PeerAnswer.unreachable(name));
      group.spawn("ask " + name, () -> mailbox.put(status(name, address, limit)));
    });
    Moment end = world.monotonic().plus(limit);
    int missing = addresses.size();
    boolean formerMissing = former.filter(addresses::containsKey).isPresent();
    while (missing > 0) {
      Duration left = max(end.since(world.monotonic()), Duration.ZERO);
      boolean onlyFormer = formerMissing && missing == 1 && addresses.size() > 1;
      Optional<PeerAnswer> answer = mailbox.take(onlyFormer ? min(left, FORMER_LEADER_WAIT) : left);
      if (answer.isEmpty()) {
        break;
      }
      answers.put(answer.get().name(), answer.get());
      formerMissing = formerMissing && !former.filter(answer.get().name()::equals).isPresent();
      missing--;
    }
    return answers;
  }

  private PeerAnswer status(String name, String address, Duration limit) {
    return calls
        .get(address, limit)
        .map(reply -> PeerStatus.parse(new Addressee(scope, name), reply.body()))
        .orElseGet(() -> PeerAnswer.unreachable(name));
  }

  @Override
  public boolean sendFailsafe(
      Map<String, String> addresses,
      Map<String, Object> body,
      Duration limit,
      BiConsumer<String, Lsn> positions) {

    Mailbox<Answer> mailbox = world.mailbox();
    addresses.forEach((name, address) ->
        group.spawn(
            "tell " + address,
            () ->
                mailbox.put(
                    new Answer(
                        name, calls.post(address, "/failsafe", addressed(body, name), limit)))));
    Moment end = world.monotonic().plus(limit);
    for (int i = 0; i < addresses.size(); i++) {
      Optional<Answer> response = mailbox.take(max(end.since(world.monotonic()), Duration.ZERO));
      if (response.filter(Answer::accepts).isEmpty()) {
        return false;
      }
      String name = response.get().name();
      response.get().reply().flatMap(Reply::position).ifPresent(at -> positions.accept(name, at));
    }
    return true;
  }

  private String addressed(Map<String, Object> body, String name) {
    Map<String, Object> fields = new LinkedHashMap<>(body);
    fields.put(Addressee.FIELD, new Addressee(scope, name).written());
    return Json.text(fields);
  }

  /** The answer of one member, if any. */
  private record Answer(String name, Optional<Reply> reply) {
    boolean accepts() {
      return reply.filter(it -> it.status() == 200 && it.body().equals("Accepted")).isPresent();
    }
  }
}
