package dev.ordeal.assess.advice;

import dev.ordeal.assess.input.Setting;
import java.util.List;

/**
 * A change that {@code assess} recommends, with the cause that it removes and its price.
 *
 * @param cause a clause that can follow "because"
 * @param change a sentence in the imperative
 * @param settings none if no copy could have the change
 */
public record Advice(String cause, String change, String price, List<Setting> settings) {
  Advice(String cause, String change, String price, Setting... settings) {
    this(cause, change, price, List.of(settings));
  }
}
