package dev.ordeal.certificate;

import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

/**
 * Signs with a key on another machine, by the requests of {@code docker/ordeal/sign}.
 *
 * @param program called with the arguments {@code ask}, the kind of request, and the key
 * @param key the file on that machine
 */
record OutsideSigner(String program, Path key) {
  private static final String SUCCESS = "ok\n";
  private static final int LIMIT_SECONDS = 120;

  VerificationKey publicKey() {
    byte[] encoded = Pem.PUBLIC_KEY.find(ask("public", new byte[0])).orElse(new byte[0]);
    return VerificationKey.of(encoded, key.toString());
  }

  byte[] sign(byte[] message) {
    return Base64.getMimeDecoder().decode(ask("sign", message));
  }

  private String ask(String request, byte[] message) {
    try {
      String answer = answerTo(request, message);
      if (answer.isEmpty()) {
        throw new IOException("the machine with the key did not answer");
      }
      if (!answer.startsWith(SUCCESS)) {
        throw new UnreadableEvidence(answer.strip());
      }
      return answer.substring(SUCCESS.length());
    } catch (IOException e) {
      throw new UncheckedIOException("could not sign with the key " + key, e);
    }
  }

  /** The input is a file, because writing to a pipe could block without a deadline. */
  private String answerTo(String request, byte[] message) throws IOException {
    Path input = Files.write(Files.createTempFile("ordeal-", ".message"), message);
    try {
      Process process =
          new ProcessBuilder(program, "ask", request, key.toString())
              .redirectInput(input.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return "";
      }
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      Files.delete(input);
    }
  }
}
