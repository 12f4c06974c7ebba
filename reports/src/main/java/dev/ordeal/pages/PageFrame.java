package dev.ordeal.pages;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.world.TextFiles;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

/**
 * Puts a page with its styles, its script and the script's data into one file. The browser runs no
 * other script than that one, and requests nothing.
 */
public final class PageFrame {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new SimpleModule().addSerializer(String.class, new ReadableText()))
          .changeDefaultPropertyInclusion(
              value -> value.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .build();

  private static final String STYLES = resource(PageFrame.class, "page.css");

  private PageFrame() {}

  /**
   * A page without a script.
   *
   * @param title its title, as text
   * @param styles in addition to those of all pages
   * @param body its content, as HTML
   */
  public static String of(String title, String styles, String body) {
    return frame(title, styles, body, "script-src 'none'");
  }

  /**
   * A page with a script that may use D3.
   *
   * @param data for the script, in the element {@code data}; may contain untrusted text
   */
  public static String of(String title, String styles, String body, String script, Object data) {
    String all = library() + "\n" + script;
    String elements =
        "<script type=\"application/json\" id=\"data\">%s</script>\n<script>%s</script>\n"
            .formatted(json(data), all);
    return frame(title, styles, body + elements, "script-src 'sha256-%s'".formatted(sha256(all)));
  }

  private static String frame(String title, String styles, String body, String scripts) {
    return """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; %s">
    <title>%s</title>
    <style>
    %s%s</style>
    </head>
    <body>
    %s</body>
    </html>
    """
        .formatted(scripts, Html.text(title), STYLES, styles, body);
  }

  /** {@code data} as JSON that cannot end the element around it. */
  private static String json(Object data) {
    return JSON.writeValueAsString(data).replace("<", "\\u003c");
  }

  /** {@code path} for a link; a colon or a space in a file's name would change its meaning. */
  public static String link(String path) {
    return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
  }

  /** D3, from the package that Maven brings. */
  private static String library() {
    String pom = resource(PageFrame.class, "/META-INF/maven/org.webjars.npm/d3/pom.properties");
    String version = pom.replaceFirst("(?sm).*^version=(\\S+).*", "$1");
    return resource(
        PageFrame.class, "/META-INF/resources/webjars/d3/" + version + "/dist/d3.min.js");
  }

  /** The text of a resource beside {@code owner}. */
  public static String resource(Class<?> owner, String name) {
    return TextFiles.resource(owner, name);
  }

  private static String sha256(String script) {
    String digits = Sha256.of(script.getBytes(StandardCharsets.UTF_8));
    return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(digits));
  }

  /** Makes control characters in texts visible, as in the rest of the page. */
  private static final class ReadableText extends StdSerializer<String> {
    ReadableText() {
      super(String.class);
    }

    @Override
    public void serialize(String text, JsonGenerator json, SerializationContext context) {
      json.writeString(Markup.readable(text));
    }
  }
}
