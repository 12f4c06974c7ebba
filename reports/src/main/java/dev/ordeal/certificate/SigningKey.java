package dev.ordeal.certificate;

import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The Ed25519 key that signs the certificates of test results: a file of the user's, with the
 * public key next to it. The private file holds the public key too, since Java cannot compute it
 * from the private one.
 */
public final class SigningKey {
  private static final Set<PosixFilePermission> OWNER =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  private static final String FOLDER_MODE = "rwx------";

  private final UnaryOperator<byte[]> signer;
  private final VerificationKey publicKey;

  private SigningKey(PrivateKey key, VerificationKey publicKey) {
    this(message -> sign(key, message), publicKey);
  }

  private SigningKey(UnaryOperator<byte[]> signer, VerificationKey publicKey) {
    this.signer = signer;
    this.publicKey = publicKey;
  }

  /** {@code ~/.config/ordeal/certificate-key.pem}. */
  public static Path usualFile() {
    return Path.of(System.getProperty("user.home"), ".config/ordeal/certificate-key.pem");
  }

  /** The file of the public key that belongs to the private one in {@code file}. */
  public static Path publicFile(Path file) {
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.pem$", "");
    return file.resolveSibling(name + ".pub");
  }

  /**
   * The key in {@code file}, which is created if it does not exist.
   *
   * @throws UnreadableEvidence when it is damaged, readable by other users, or would be created in
   *     a run folder or a repository
   */
  public static SigningKey at(Path file) {
    // Set in the container of docker/ordeal/run-on-engine-host, which gets no private key.
    String program = System.getenv("ORDEAL_SIGNER");
    if (program != null) {
      return of(new OutsideSigner(program, file));
    }
    try {
      return Files.exists(file) ? read(file) : create(file);
    } catch (IOException error) {
      throw new UncheckedIOException("could not read or create the key " + file, error);
    } catch (GeneralSecurityException error) {
      throw new UnreadableEvidence(
          file
              + ":1:1: the private key is not an Ed25519 key; create one with `openssl genpkey"
              + " -algorithm ed25519`",
          error);
    }
  }

  static SigningKey of(OutsideSigner outside) {
    return new SigningKey(outside::sign, outside.publicKey());
  }

  private static SigningKey create(Path file) throws IOException, GeneralSecurityException {
    Path folder = file.toAbsolutePath().normalize().getParent();
    if (folder == null || !file.isAbsolute() && file.startsWith("?")) {
      throw new UnreadableEvidence(
          file + ":1:1: cannot create a key at this path; specify a file name");
    }
    refuseSharedFolder(file, folder);
    KeyPair pair = KeyPairGenerator.getInstance(VerificationKey.ALGORITHM).generateKeyPair();
    var made = new SigningKey(pair.getPrivate(), new VerificationKey(pair.getPublic()));
    Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(FOLDER_MODE)));
    String text = Pem.PRIVATE_KEY.text(pair.getPrivate().getEncoded()) + made.publicKey.pem();
    // This fails if the key exists, so that none is ever replaced.
    Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER));
    try {
      AtomicFile.write(file, text.getBytes(StandardCharsets.US_ASCII), OWNER);
      AtomicFile.save(publicFile(file), made.publicKey.pem());
    } catch (IOException incomplete) {
      Files.delete(file);
      throw incomplete;
    }
    return made;
  }

  /** Run folders and repositories get shared, and a private key must not be. */
  private static void refuseSharedFolder(Path file, Path folder) {
    for (Path above = folder; above != null; above = above.getParent()) {
      for (String sign : List.of(".git", "run.json")) {
        if (Files.exists(above.resolve(sign))) {
          throw new UnreadableEvidence(
              "%s:1:1: cannot create a private key in %s, which contains %s and may be shared; choose a path outside it"
                  .formatted(file, above, sign));
        }
      }
    }
  }

  private static SigningKey read(Path file) throws IOException, GeneralSecurityException {
    if (!Files.isRegularFile(file)) {
      throw new UnreadableEvidence(
          file + ":1:1: this is not a regular file; specify the file of a private key");
    }
    if (!OWNER.containsAll(Files.getPosixFilePermissions(file))) {
      throw new UnreadableEvidence(
          file + ":1:1: other users can access this private key; restrict it with `chmod 600`");
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    Optional<byte[]> secret = Pem.PRIVATE_KEY.find(text);
    if (secret.isEmpty()) {
      throw new UnreadableEvidence(
          file + ":1:1: no private key found; specify a PEM file with `BEGIN PRIVATE KEY`");
    }
    PrivateKey key =
        KeyFactory.getInstance(VerificationKey.ALGORITHM)
            .generatePrivate(new PKCS8EncodedKeySpec(secret.get()));
    VerificationKey publicKey =
        VerificationKey.read(Pem.PUBLIC_KEY.find(text).isPresent() ? file : publicFile(file));
    var read = new SigningKey(key, publicKey);
    byte[] sample = {1};
    if (!publicKey.verifies(sample, read.sign(sample))) {
      throw new UnreadableEvidence(
          file
              + ":1:1: the public key stored with it belongs to another private key; recreate it"
              + " with `openssl pkey -pubout`");
    }
    return read;
  }

  public VerificationKey publicKey() {
    return publicKey;
  }

  byte[] sign(byte[] message) {
    return signer.apply(message);
  }

  private static byte[] sign(PrivateKey key, byte[] message) {
    try {
      Signature signature = Signature.getInstance(VerificationKey.ALGORITHM);
      signature.initSign(key);
      signature.update(message);
      return signature.sign();
    } catch (GeneralSecurityException error) {
      throw new IllegalStateException("every Java platform has Ed25519", error);
    }
  }
}
