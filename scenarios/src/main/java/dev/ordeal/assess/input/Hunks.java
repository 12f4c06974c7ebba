package dev.ordeal.assess.input;

import com.github.difflib.DiffUtils;
import dev.ordeal.assess.input.SecretLines.Content;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hunks of a unified diff that quotes no secret. Each reaches from one line that may be a
 * secret to the next, and fits only one place of the file. With less context, {@code patch} finds
 * another place for a change that no longer fits, such as the section for reads, which has the same
 * lines as that for writes.
 */
final class Hunks {
  private final List<String> before;
  private final List<String> text = new ArrayList<>();

  /** The lines of the next hunk, each with its sign. */
  private final List<String> open = new ArrayList<>();

  /** By how many lines the earlier hunks have made the file longer. */
  private int growth;

  private boolean isSafe = true;

  private Hunks(List<String> before) {
    this.before = before;
  }

  /**
   * Empty if the change cannot be made without quoting what may be a secret.
   *
   * @param contents one for each line of {@code before}
   */
  static Optional<List<String>> between(
      List<String> before, List<Content> contents, List<String> after) {
    var hunks = new Hunks(before);
    int next = 0;
    for (var delta : DiffUtils.diff(before, after).getDeltas()) {
      int start = delta.getSource().getPosition();
      hunks.addContext(next, start, contents);
      next = start + delta.getSource().size();
      hunks.isSafe &= !contents.subList(start, next).contains(Content.SECRET);
      delta.getSource().getLines().forEach(line -> hunks.open.add("-" + line));
      delta.getTarget().getLines().forEach(line -> hunks.open.add("+" + line));
    }
    hunks.addContext(next, before.size(), contents);
    hunks.close(before.size());
    return Optional.of(hunks.text).filter(_ -> hunks.isSafe);
  }

  private void addContext(int from, int to, List<Content> contents) {
    for (int i = from; i < to; i++) {
      if (contents.get(i) == Content.HARMLESS) {
        open.add(" " + before.get(i));
      } else {
        close(i);
      }
    }
  }

  /**
   * @param end the index of the first line after the hunk
   */
  private void close(int end) {
    List<String> lines = List.copyOf(open);
    open.clear();
    int surplus = context(lines) - context(lines.reversed());
    if (context(lines) == lines.size()) {
      return;
    }
    // With more context before than after it, `patch` applies a hunk only at the end of the file.
    if (surplus > 0 && end < before.size()) {
      List<String> shorter = lines.subList(surplus, lines.size());
      String first = lines.getFirst().substring(1);
      lines =
          fitsOnePlace(shorter)
              ? shorter
              : Stream.concat(Stream.of("-" + first, "+" + first), lines.stream().skip(1)).toList();
    }
    isSafe &= fitsOnePlace(lines);
    int old = without("+", lines).size();
    int changed = without("-", lines).size();
    int start = end - old + 1;
    text.add("@@ -%s,%s +%s,%s @@".formatted(start, old, start + growth, changed));
    text.addAll(lines);
    growth += changed - old;
  }

  private static int context(List<String> lines) {
    return (int) lines.stream().takeWhile(line -> line.startsWith(" ")).count();
  }

  private static List<String> without(String sign, List<String> lines) {
    return lines.stream()
        .filter(line -> !line.startsWith(sign))
        .map(line -> line.substring(1))
        .toList();
  }

  private boolean fitsOnePlace(List<String> lines) {
    List<String> old = without("+", lines);
    return Collections.indexOfSubList(before, old) == Collections.lastIndexOfSubList(before, old);
  }
}
