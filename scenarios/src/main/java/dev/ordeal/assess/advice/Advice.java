package dev.ordeal.assess.advice;

import dev.ordeal.assess.input.Setting;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A change that {@code assess} recommends, with the cause that it removes and its price.
 *
 * @param cause a clause that can follow "because"
 * @param change a sentence in the imperative
 * @param settings none if the user has to make the change
 */
public record Advice(String cause, String change, String price, List<Setting> settings) {
  public Advice(String cause, String change, String price, Setting... settings) {
    this(cause, change, price, List.of(settings));
  }

  /** With a further change that this one makes necessary. */
  public Advice and(Advice further) {
    return new Advice(
        cause,
        "%s %s%s. %s"
            .formatted(
                change,
                further.cause.substring(0, 1).toUpperCase(Locale.ROOT),
                further.cause.substring(1),
                further.change),
        (price + " " + further.price).strip(),
        Stream.concat(settings.stream(), further.settings.stream()).toList());
  }
}
