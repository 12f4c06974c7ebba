package dev.ordeal.environment.running;

import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Operations on the agents as an operator performs them, mostly by their REST API. */
public interface Operations {
  /** Sends the request and waits for its answer, at most for {@code limit}. */
  Answer perform(Operation operation, Duration limit);

  /** How operations reach the agents, for the evidence. */
  default String means() {
    return "REST API";
  }

  /** The result of an operation. */
  sealed interface Answer {
    String text();

    default boolean accepted() {
      return false;
    }

    default String describe() {
      return text().strip();
    }

    /** The response of a REST API. */
    record Http(int status, String text) implements Answer {
      private static final Pattern PAGE = Pattern.compile("(?i)\\s*<!DOCTYPE html");
      private static final Pattern PARAGRAPH = Pattern.compile("<p>([^<]+)</p>");

      @Override
      public boolean accepted() {
        return status >= 200 && status < 300;
      }

      /** The error page of an agent is reduced to its paragraphs. */
      @Override
      public String describe() {
        String paragraphs =
            PARAGRAPH
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining(" "));
        boolean isPage = PAGE.matcher(text).lookingAt() && !paragraphs.isEmpty();
        return status + " " + (isPage ? paragraphs : text).strip();
      }
    }

    /** The result of commands on the nodes. */
    record OfCommand(boolean accepted, String text) implements Answer {}

    /** No agent has answered; the operation may have happened. */
    record None(String text) implements Answer {}
  }
}
