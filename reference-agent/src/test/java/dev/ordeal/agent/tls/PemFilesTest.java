package dev.ordeal.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every form of a private key that certificate tools write gives back the same key. */
class PemFilesTest {
  @TempDir private Path folder;

  private static PrivateKey rsa() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    return generator.generateKeyPair().getPrivate();
  }

  private static ECPrivateKey elliptic(String curve) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec(curve));
    return (ECPrivateKey) generator.generateKeyPair().getPrivate();
  }

  private Path file(String label, byte[] content) throws IOException {
    return Files.writeString(folder.resolve("key.pem"), Certificates.pem(label, content));
  }

  private PrivateKey read(Path file) throws Exception {
    return PemFiles.key(file, Optional.empty());
  }

  @Test
  void pkcs8() throws Exception {
    for (PrivateKey key :
        new PrivateKey[] {
          rsa(),
          elliptic("secp384r1"),
          KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate()
        }) {
      assertThat(read(file("PRIVATE KEY", key.getEncoded()))).isEqualTo(key);
    }
  }

  @Test
  void a_key_of_another_type_than_the_certificate_is_refused() throws Exception {
    Path certificate = new Certificates(folder).certificateFile("ca");
    Path key = file("PRIVATE KEY", rsa().getEncoded());
    assertThatThrownBy(() -> PemFiles.keyManagers(certificate, Optional.of(key), Optional.empty()))
        .isInstanceOf(IOException.class)
        .hasMessage("the private key does not match the certificate " + certificate);
  }

  @Test
  void pkcs1() throws Exception {
    PrivateKey key = rsa();
    byte[] pkcs8 = key.getEncoded();
    byte[] pkcs1 = Arrays.copyOfRange(pkcs8, 26, pkcs8.length);
    assertThat(read(file("RSA PRIVATE KEY", pkcs1))).isEqualTo(key);
  }

  @Test
  void sec1_after_its_parameters_in_one_file_with_the_certificate() throws Exception {
    ECPrivateKey key = elliptic("secp256r1");
    Path file =
        Files.writeString(
            folder.resolve("both.pem"),
            Certificates.pem("EC PARAMETERS", Certificates.P256)
                + Certificates.pem("EC PRIVATE KEY", Certificates.sec1(key)));
    assertThat(((ECPrivateKey) read(file)).getS()).isEqualTo(key.getS());
  }

  /** Written by {@code openssl ecparam -genkey -noout -name secp384r1}. */
  private static final String P384 =
      """
      -----BEGIN EC PRIVATE KEY-----
      MIGkAgEBBDDPM4z4bESR4g8gYSwN1lFHf+7jwJZ1nrnunD7cKf7zA9oLmhVG1ffr
      ytnh/ge5VoGgBwYFK4EEACKhZANiAARo7eE13Eg21FhNnQ5OLBc9m/cbISNPbhoE
      TfdVhRFhEjmz5dEbYdRD5D1flAgQdeKwNrscb1INtaDvJmyFhTZyh3VNP8UIGfgl
      4C2de3uE7z0/QDXdS6LIxiFZj75Ix/E=
      -----END EC PRIVATE KEY-----
      """;

  @Test
  void sec1_of_another_curve() throws Exception {
    ECPrivateKey key = (ECPrivateKey) reads(P384, "");
    assertThat(key.getParams().getCurve()).isEqualTo(elliptic("secp384r1").getParams().getCurve());
    assertThat(key.getS().toString(16))
        .isEqualTo(
            "cf338cf86c4491e20f20612c0dd651477feee3c096759eb9"
                + "ee9c3edc29fef303da0b9a1546d5f7ebcad9e1fe07b95681");
  }

  /** Written by {@code openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256}. */
  private static final String PLAIN =
      """
      -----BEGIN PRIVATE KEY-----
      MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgRw9NsKkqB9xoT5xR
      4z5IBXejv6detkSWud8+CpLnpFShRANCAATTwMMUyh18Y4/Bmci9hGIVTYXkW/wm
      L2CLpiS6MD2fFn/Ibqn9gD5k3qtVAeTrxiBxx1DfjMpv749pFKPsmySh
      -----END PRIVATE KEY-----
      """;

  /** The same, by {@code openssl pkcs8 -topk8 -v2 aes-256-cbc} with the password sesame. */
  private static final String ENCRYPTED =
      """
      -----BEGIN ENCRYPTED PRIVATE KEY-----
      MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAhoHP2P3rFkqgICCAAw
      DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEELE6AshodKNm4utVgwGje1kEgZAK
      V9qV/b1wMGd7Z1eeCuMZzBd+yJai9kAtK/je9+3nTBx9UcHI0kPO8m4nIKdbejrH
      LWBfMdv0OWQ1Ut+r80nbCebUqnFbCBiT6BBez1Do+lT2qsKZR/5AN7uxreKjDX7Y
      jhS0tXwfBSTlOVJjwB8IyYCGGPgCttOQx++vwwS4j9EBQaovn0GGTSN0Zg0iJrc=
      -----END ENCRYPTED PRIVATE KEY-----
      """;

  @Test
  void encrypted_pkcs8() throws Exception {
    PrivateKey key = read(Files.writeString(folder.resolve("plain.pem"), PLAIN));
    Path file = Files.writeString(folder.resolve("encrypted.pem"), ENCRYPTED);
    assertThat(PemFiles.key(file, Optional.of("sesame"))).isEqualTo(key);
    assertThatThrownBy(() -> PemFiles.key(file, Optional.of("wrong")))
        .isInstanceOf(java.security.GeneralSecurityException.class);
    assertThatThrownBy(() -> read(file))
        .hasMessage(file + ": the private key is encrypted; configure its password");
  }

  /** The same, by {@code openssl ec -aes256} with that password. */
  private static final String AES =
      """
      -----BEGIN EC PRIVATE KEY-----
      Proc-Type: 4,ENCRYPTED
      DEK-Info: AES-256-CBC,199A0B3759EECD375DA9E0FC87556C44

      OXsK2dehoFqzOWw3vRm0LOfP7dkQQOcCacuFtCixBuIqoB+YxDLmtp8nqumI9zQR
      wjVLVWGUHF12o6GsmdIF757i+lvy/7eUa1X4cEmChdo8xCehSfKnKG70fx0nHpQ0
      X2rsOtKgl9NwRH9XtmaBnOlmihTJ3l/HukCSpWQSAUM=
      -----END EC PRIVATE KEY-----
      """;

  /** The same, by {@code openssl ec -des3}. */
  private static final String TRIPLE_DES =
      """
      -----BEGIN EC PRIVATE KEY-----
      Proc-Type: 4,ENCRYPTED
      DEK-Info: DES-EDE3-CBC,A74C5EB00CF0E2DC

      1cefb0L+kZ1/Ty7cn/3VmzJj6vWjO0OQS+0l8d2p1Pk6VnWNGA3MBQSGWodaNtb+
      WjwRuGfZ1G7Grx5r5LvIAZ+IBipEbszyf1FQtIyYee5Jo2X04y1q47THL1V743rT
      X8jhx+TIjR3v9TBns+66DTM+pDBws2Oylmzq8DIFKc0=
      -----END EC PRIVATE KEY-----
      """;

  /** Written by {@code openssl genrsa 512}, which is enough to read it. */
  private static final String RSA =
      """
      -----BEGIN PRIVATE KEY-----
      MIIBVQIBADANBgkqhkiG9w0BAQEFAASCAT8wggE7AgEAAkEA1uEpEzOEhi4wx64/
      m+XzALN/my3IdWSMAQg8r+KpgqSJXHfqmoEGKbt0ZmsbfHFEQ9iAFrk1/8xh8d6t
      UXUxJwIDAQABAkEAlBQIRVYsTneIYCLhbOLTSjloh5zOVq/al1+AysiNfhv3hnrX
      qDYFQOWUyjadolZBkaOM/t2U5KQIVke9Rq8SOQIhAPUaBxozwYvlJz3H34s13U2J
      Qf2Oom34SWiqMjGIolBbAiEA4G8d2HYiOqWPT999q9o+tlTM8fgZHjuCBBOQapWS
      /CUCIDDdkZDtxKapdxtgH/dXM9njhZ6Rs1yNZcVSOVOa1BGFAiEAkcTZ96vS05CQ
      omogL6xSqw4tBsQDXHV+HrOuSuvXSdkCIGLvfB88Sa3FwLgWjtDm7kYM89FxlCjC
      Cxtqj4Sa0CzI
      -----END PRIVATE KEY-----
      """;

  /** The same, by {@code openssl rsa -traditional -aes192} with that password. */
  private static final String RSA_AES =
      """
      -----BEGIN RSA PRIVATE KEY-----
      Proc-Type: 4,ENCRYPTED
      DEK-Info: AES-192-CBC,67ED6929D777B6C5C061FB84299E6E3C

      a4zOExBewLwPD9qwb4B/spaVNBIMjK8Ui9Zb2qAjRmoWRndaWlb/0emLUrM9HIfA
      xOu2qRI56BSF6eBpdfnXRwK0wdJf+mEgJUkQfn+ANGuIz7sMc0AqRFT+xhEHt9ih
      BcGtpmvnXsZiT3GfhENeu4JzxuPg0rvB55sRU26iwOFNTGErrn3oD3johTo+LReH
      Bq0A4INSk+P1vJRiERXmmXmMiDzAljnoKtLv+eF55tZf0XNFfoUnVk4GM5AeQKtv
      4S6SdVMVdxh9kXjMttFBN94Pa3Fpjf+hW1hRNh/J+2S3w/GJPSDNIEIi60461XR8
      UxGXQlodQjNcrQH2Sr2ToFFNr5hwCwsCg2EipHesgINqvwXgbZpIilA42dQKIZGC
      b4pkABv9NamuLH8q3mnEte1MkBZjHzg5YdQ8KJWNuok=
      -----END RSA PRIVATE KEY-----
      """;

  @Test
  void traditionally_encrypted() throws Exception {
    assertThat(secret(reads(AES, "sesame"))).isEqualTo(secret(reads(PLAIN, "")));
    assertThat(secret(reads(TRIPLE_DES, "sesame"))).isEqualTo(secret(reads(PLAIN, "")));
    assertThat(reads(RSA_AES, "sesame")).isEqualTo(reads(RSA, ""));
    assertThatThrownBy(() -> reads(AES, "wrong"))
        .isInstanceOf(java.security.GeneralSecurityException.class);
    Path file = Files.writeString(folder.resolve("encrypted.pem"), AES);
    assertThatThrownBy(() -> read(file))
        .hasMessage(file + ": the private key is encrypted; configure its password");
    assertThatThrownBy(() -> reads(AES.replace("199A0B37", ""), "sesame"))
        .hasMessageEndingWith(": invalid DEK-Info header in the private key");
    assertThatThrownBy(() -> reads(AES.replace("199A0B37", "a key"), "sesame"))
        .hasMessageEndingWith(": invalid DEK-Info header in the private key");
    assertThatThrownBy(() -> reads(AES.replace("AES-256-CBC", "CAMELLIA-128-CBC"), "sesame"))
        .hasMessageEndingWith(
            ": unsupported key encryption 'CAMELLIA-128-CBC'; convert it with 'openssl pkcs8"
                + " -topk8'");
  }

  /** Keys of elliptic curves are the same in more than one encoding, but equal in one only. */
  private static BigInteger secret(PrivateKey key) {
    return ((ECPrivateKey) key).getS();
  }

  private PrivateKey reads(String text, String password) throws Exception {
    return PemFiles.key(Files.writeString(folder.resolve("some.pem"), text), Optional.of(password));
  }

  @Test
  void what_cannot_be_used() throws Exception {
    Path empty = Files.writeString(folder.resolve("empty.pem"), "nothing");
    assertThatThrownBy(() -> read(empty))
        .hasMessage(empty + " contains no private key in PEM format");
    assertThatThrownBy(() -> PemFiles.certificates(empty))
        .hasMessage(empty + " contains no certificate in PEM format");
    Path noCurve = file("EC PRIVATE KEY", HexFormat.of().parseHex("3006020101040101"));
    assertThatThrownBy(() -> read(noCurve))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(noCurve + ": invalid private key: ");
    Path cut = file("EC PRIVATE KEY", HexFormat.of().parseHex("3031"));
    assertThatThrownBy(() -> read(cut)).isInstanceOf(IOException.class);
    Path damaged = file("PRIVATE KEY", HexFormat.of().parseHex("300102"));
    assertThatThrownBy(() -> read(damaged))
        .hasMessage(damaged + ": invalid private key: expected an RSA, EC or EdDSA key");
  }
}
