package dev.ordeal.certificate;

import dev.ordeal.world.TextFiles;
import java.nio.file.Path;

/**
 * The two files of a signed certificate: the page for people and the data for programs.
 *
 * @param page an HTML file that also holds the data
 * @param data a DSSE envelope with an in-toto statement
 */
public record SignedCertificate(String page, String data) {
  /** The certificate of {@code certification}, signed with {@code key}. */
  public static SignedCertificate of(Certification certification, SigningKey key) {
    String page = CertificatePage.of(certification, key.publicKey());
    Statement statement = Statement.of(certification, key.publicKey(), CertificatePage.hash(page));
    Envelope envelope = Envelope.signed(statement.json(), key);
    return new SignedCertificate(CertificatePage.with(page, envelope), envelope.json() + "\n");
  }

  /** Writes {@code NAME.html} and {@code NAME.json} into {@code folder}; returns the page. */
  public Path write(Path folder, String name) {
    TextFiles.save(folder.resolve(name + ".json"), data);
    return TextFiles.save(folder.resolve(name + ".html"), page);
  }
}
