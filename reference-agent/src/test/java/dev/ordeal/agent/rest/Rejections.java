package dev.ordeal.agent.rest;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

final class Rejections {
  private Rejections() {}

  static void assertRejected(ThrowingCallable request, int code, String text) {
    assertThatExceptionOfType(RequestRejected.class)
        .isThrownBy(request)
        .extracting(RequestRejected::response)
        .isEqualTo(RestResponse.text(code, text));
  }
}
