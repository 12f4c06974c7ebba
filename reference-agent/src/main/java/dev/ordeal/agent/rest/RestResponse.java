package dev.ordeal.agent.rest;

import dev.ordeal.agent.json.Json;
import java.util.Map;
import java.util.Optional;

/**
 * A response, independent of its connection.
 *
 * @param code the HTTP status code
 * @param contentType of the body
 * @param headers beside those of every response
 * @param content absent for a response without body
 */
public record RestResponse(
    int code, String contentType, Map<String, String> headers, Optional<Content> content) {

  /** The content of a body. */
  public sealed interface Content {
    /** The body as it is sent. */
    String text();
  }

  /** Text that is sent unchanged. */
  public record Text(String text) implements Content {}

  /** A value that is sent as JSON. */
  public record Value(Object value) implements Content {
    @Override
    public String text() {
      return Json.text(value);
    }
  }

  /** The body as it is sent. */
  public Optional<String> body() {
    return content.map(Content::text);
  }

  static RestResponse json(int code, Object value) {
    return new RestResponse(code, "application/json", Map.of(), Optional.of(new Value(value)));
  }

  /** One of Patroni's response texts, without a line end. */
  static RestResponse text(int code, String text) {
    return new RestResponse(code, "text/html", Map.of(), Optional.of(new Text(text)));
  }

  static RestResponse plain(int code, String text) {
    return new RestResponse(code, "text/plain", Map.of(), Optional.of(new Text(text)));
  }

  static RestResponse bare(int code) {
    return new RestResponse(code, "", Map.of(), Optional.empty());
  }

  /** An HTML error page for a status code. */
  static RestResponse error(int code) {
    String page =
        "<!DOCTYPE html><html><head><title>Error response</title></head><body><h1>%d %s</h1><p>%s.</p></body></html>"
            .formatted(code, reason(code), explanation(code));
    return new RestResponse(code, "text/html;charset=utf-8", Map.of(), Optional.of(new Text(page)));
  }

  RestResponse withHeader(String name, String value) {
    Map<String, String> more = new java.util.LinkedHashMap<>(headers);
    more.put(name, value);
    return new RestResponse(code, contentType, more, content);
  }

  RestResponse withoutBody() {
    return new RestResponse(code, "", headers, Optional.empty());
  }

  /**
   * The same response with its body serialized.
   *
   * @throws tools.jackson.core.JacksonException when the body holds anything but plain values
   */
  RestResponse written() {
    return new RestResponse(code, contentType, headers, body().map(Text::new));
  }

  /** The status code and its reason phrase. */
  String status() {
    return code + " " + reason(code);
  }

  private static String reason(int code) {
    return switch (code) {
      case 200 -> "OK";
      case 202 -> "Accepted";
      case 400 -> "Bad Request";
      case 401 -> "Unauthorized";
      case 403 -> "Forbidden";
      case 404 -> "Not Found";
      case 409 -> "Conflict";
      case 411 -> "Length Required";
      case 412 -> "Precondition Failed";
      case 413 -> "Content Too Large";
      case 422 -> "Unprocessable Content";
      case 501 -> "Not Implemented";
      case 502 -> "Bad Gateway";
      case 503 -> "Service Unavailable";
      default -> "Internal Server Error";
    };
  }

  private static String explanation(int code) {
    return switch (code) {
      case 400 -> "The request body must be a non-empty JSON object";
      case 409 -> "Another request changed the same DCS key at the same time; try again";
      case 411 -> "The request must have a Content-Length header";
      case 413 ->
          "The request body is too large; the limit is 512 kB for /config and 64 kB otherwise";
      case 501 -> "Server does not support this operation";
      case 502 ->
          "The DCS is not accessible or lacks the requested key, or failsafe_mode is not enabled";
      case 503 -> "The DCS is not accessible or has no valid /config; see the log of the agent";
      default -> "The request failed; see the log of the agent";
    };
  }
}
