package dev.ordeal.agent.rest;

/** Ends an invalid or impossible request with an error response. */
final class RequestRejected extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient RestResponse response;

  /** With one of Patroni's response texts. */
  RequestRejected(int code, String text) {
    super(text);
    this.response = RestResponse.text(code, text);
  }

  /** With the error page of the status code. */
  RequestRejected(int code) {
    super("status " + code);
    this.response = RestResponse.error(code);
  }

  RestResponse response() {
    return response;
  }
}
