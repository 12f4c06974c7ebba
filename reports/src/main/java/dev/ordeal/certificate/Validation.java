package dev.ordeal.certificate;

/** Rejects invalid values in the records of a certificate, which may come from any file. */
final class Validation {
  private Validation() {}

  static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  static void requirePath(String path) {
    require(!path.isBlank() && path.indexOf('\0') < 0, "a file needs a name");
  }

  static void requireCounts(int... counts) {
    for (int count : counts) {
      require(
          count >= 0 && count <= Certification.MAX_TRIALS, "invalid number of trials: " + count);
    }
  }

  static void requireFinite(double... values) {
    for (double value : values) {
      require(Double.isFinite(value), "invalid measured value: " + value);
    }
  }
}
