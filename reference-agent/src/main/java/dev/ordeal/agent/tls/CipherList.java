package dev.ordeal.agent.tls;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Cipher suites in OpenSSL's syntax, as in {@code ciphers} of Patroni's listener: names, {@code
 * ECDHE+AESGCM}, {@code !SHA1} and the like. As in OpenSSL they affect TLS 1.2 only; the suites of
 * TLS 1.3 are always on.
 */
public final class CipherList {
  private static final Set<String> ALL = Set.of("ALL", "DEFAULT", "HIGH", "COMPLEMENTOFDEFAULT");

  private CipherList() {}

  /**
   * The suites of {@code supported} that {@code cipherList} select, in their order.
   *
   * @param supported Java's names
   * @throws IllegalArgumentException when no suite of TLS 1.2 is left, as in OpenSSL
   */
  public static List<String> choose(String cipherList, List<String> supported) {
    List<String> tls12 = supported.stream().filter(name -> name.contains("_WITH_")).toList();
    Set<String> chosen = new LinkedHashSet<>();
    Set<String> excluded = new LinkedHashSet<>();
    for (String term : cipherList.split("[:, ]+")) {
      if (term.isEmpty() || term.startsWith("@")) {
        continue;
      }
      char sign = term.charAt(0);
      String pattern = "!-+".indexOf(sign) < 0 ? term : term.substring(1);
      List<String> found = tls12.stream().filter(name -> matches(name, pattern)).toList();
      switch (sign) {
        case '!' -> excluded.addAll(found);
        case '-' -> found.forEach(chosen::remove);
        case '+' -> {
          // Only the order changes.
          found.stream().filter(chosen::remove).toList().forEach(chosen::add);
        }
        default -> chosen.addAll(found);
      }
    }
    chosen.removeAll(excluded);
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(
          "restapi.ciphers `"
              + cipherList
              + "` matches no TLS 1.2 cipher suite; check the OpenSSL names");
    }
    List<String> all = new ArrayList<>(supported);
    all.removeAll(tls12);
    all.addAll(chosen);
    return all;
  }

  private static boolean matches(String suite, String term) {
    String name = openSslName(suite);
    if (name.equals(term) || suite.equals(term)) {
      return true;
    }
    // `ECDHE+AESGCM` selects the suites that match every part.
    for (String part : term.split("\\+", -1)) {
      if (!has(suite, name, part.toUpperCase(Locale.ROOT))) {
        return false;
      }
    }
    return true;
  }

  private static boolean has(String suite, String name, String part) {
    List<String> parts = List.of(name.split("-", -1));
    return switch (part) {
      case "AESGCM" -> name.contains("AES") && parts.contains("GCM");
      case "AES" -> name.contains("AES");
      case "EECDH", "KECDHE", "KEECDH" -> parts.contains("ECDHE");
      case "EDH", "KDHE", "KEDH" -> parts.contains("DHE");
      case "AECDSA" -> parts.contains("ECDSA");
      case "ARSA" -> !parts.contains("ECDSA");
      case "RSA", "KRSA" -> suite.startsWith("TLS_RSA_");
      case "SHA1" -> parts.getLast().equals("SHA");
      default -> ALL.contains(part) || parts.contains(part);
    };
  }

  /** {@code ECDHE-RSA-AES128-GCM-SHA256} for {@code TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256}. */
  private static String openSslName(String suite) {
    String[] halves = suite.replaceFirst("^(TLS|SSL)_", "").split("_WITH_", 2);
    String keys = halves[0].equals("RSA") ? "" : halves[0].replace('_', '-') + "-";
    String rest =
        halves[1]
            .replaceFirst("AES_(\\d+)", "AES$1")
            .replace("_CBC", "")
            .replace("CHACHA20_POLY1305_SHA256", "CHACHA20_POLY1305");
    return keys + rest.replace('_', '-');
  }
}
