package dev.ordeal.certificate;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Verdict;
import java.util.Optional;

/** Finds among the figures of a verdict the one that the check compares with its bound. */
public final class ComparedFigure {
  private ComparedFigure() {}

  /** Empty if the value is unknown, or the check compares no single figure. */
  public static Optional<Figure> of(Verdict verdict) {
    return switch (verdict.promise()) {
      case "reads-balanced",
          "reads-distributed",
          "registers-linearizable",
          "traffic-filtered",
          "unauthorized-clients-refused" ->
          Optional.empty();
      case "acknowledged-writes-lost" -> named(verdict, "writes lost");
      case "clients-served-again" ->
          named(verdict, "last served again").or(() -> named(verdict, "longest wait so far"));
      case "old-sessions-closed" -> named(verdict, "slowest closing");
      default -> verdict.figures().stream().findFirst().filter(Figure::hasValue);
    };
  }

  private static Optional<Figure> named(Verdict verdict, String name) {
    return verdict.figures().stream()
        .filter(figure -> figure.name().equals(name) && figure.hasValue())
        .findFirst();
  }
}
