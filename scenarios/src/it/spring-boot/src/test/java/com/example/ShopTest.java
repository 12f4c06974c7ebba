package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.junit.ScenarioTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(properties = "shop.name=books")
class ShopTest {
  @AutoClose static final ScenarioTests TESTS = new ScenarioTests(Path.of("target/runs"));

  @SpringBootConfiguration
  static class Shop {}

  @Test
  void the_application_is_configured(@Value("${shop.name}") String name) {
    assertThat(name).isEqualTo("books");
  }

  @TestFactory
  Stream<DynamicTest> failovers() {
    return TESTS.inFolder(Path.of("src/test/scenarios"));
  }
}
