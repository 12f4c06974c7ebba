package dev.ordeal.certificate;

/** The purpose of a {@link TestedFile}. */
public enum FileKind {
  OBJECTIVES,
  SCENARIO,
  ENVIRONMENT,
  CONFIGURATION
}
