package dev.ordeal.agent.tls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One block of a PEM file.
 *
 * @param label between the dashes: {@code CERTIFICATE}
 * @param encryption the header {@code DEK-Info} inside a block that is encrypted in the traditional
 *     format
 */
record PemBlock(String label, Optional<String> encryption, byte[] content) {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*(?:-[^-]+)*)-----END \\1-----");
  private static final Pattern HEADER = Pattern.compile("(?m)^[A-Za-z-]+:.*$");
  private static final Pattern ENCRYPTION = Pattern.compile("(?m)^DEK-Info:(.*)$");

  static List<PemBlock> read(String text) throws IOException {
    List<PemBlock> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      String inner = matcher.group(2);
      Optional<String> encryption =
          ENCRYPTION.matcher(inner).results().findFirst().map(header -> header.group(1).strip());
      String base64 = HEADER.matcher(inner).replaceAll("");
      try {
        blocks.add(
            new PemBlock(matcher.group(1), encryption, Base64.getMimeDecoder().decode(base64)));
      } catch (IllegalArgumentException e) {
        throw new IOException("invalid Base64 in a PEM block: " + e.getMessage(), e);
      }
    }
    return blocks;
  }
}
