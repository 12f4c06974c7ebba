package dev.ordeal.certificate;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** The text form of keys that openssl and most libraries read. */
enum Pem {
  PRIVATE_KEY("PRIVATE KEY"),
  PUBLIC_KEY("PUBLIC KEY");

  private final String label;

  Pem(String label) {
    this.label = label;
  }

  String text(byte[] key) {
    var text = new StringWriter();
    try (var writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(label, key));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }

  /** The first key of this kind in {@code text}. */
  Optional<byte[]> find(String text) {
    // The reader needs each boundary on its own line, without indentation or a byte order mark.
    String lines = text.replaceAll("-----(BEGIN|END) [^-]+-----", "\n$0\n");
    try (var reader = new PemReader(new StringReader(lines))) {
      for (PemObject each = reader.readPemObject(); each != null; each = reader.readPemObject()) {
        if (each.getType().equals(label)) {
          return Optional.of(each.getContent());
        }
      }
      return Optional.empty();
    } catch (IOException | DecoderException damaged) {
      return Optional.empty();
    }
  }
}
