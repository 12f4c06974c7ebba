package dev.ordeal.simulation.agent;

import dev.ordeal.agent.rest.RestRequest;
import dev.ordeal.agent.rest.RestResponse;
import dev.ordeal.environment.Link;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One HTTP request on its own connection. */
public final class RestCall {
  private static final int REQUEST_BYTES = 200;
  private static final int ANSWER_BYTES = 800;

  private final RestRequest request;
  private final Consumer<RestResponse> onAnswer;
  private final Runnable onRefused;
  private final ConnectionAttempt attempt;
  private @Nullable Connection connection;
  private boolean finished;

  /**
   * Sends the request.
   *
   * @param onRefused runs when the connection fails or is lost, but not after {@link #giveUp}
   */
  public RestCall(
      Network network,
      OsProcess client,
      Link link,
      RestRequest request,
      Consumer<RestResponse> onAnswer,
      Runnable onRefused) {
    this.request = request;
    this.onAnswer = onAnswer;
    this.onRefused = onRefused;
    this.attempt = network.connect(client, link, this::opened, this::lost);
  }

  private void opened(Connection opened) {
    connection = opened;
    opened.whenLostByClient(this::lost);
    opened.request(
        REQUEST_BYTES,
        () ->
            opened
                .service(AgentPort.class)
                .handle(
                    request,
                    answer -> opened.answer(ANSWER_BYTES, () -> answered(opened, answer))));
  }

  private void answered(Connection opened, RestResponse answer) {
    if (!finished) {
      finished = true;
      opened.closeByClient();
      onAnswer.accept(answer);
    }
  }

  private void lost() {
    if (!finished) {
      finished = true;
      onRefused.run();
    }
  }

  /** Whether the connection has been opened. */
  public boolean isConnected() {
    return connection != null;
  }

  /** Cancels the call: no callback runs after this. */
  public void giveUp() {
    finished = true;
    attempt.giveUp();
    Connection open = connection;
    if (open != null) {
      open.closeByClient();
    }
  }
}
