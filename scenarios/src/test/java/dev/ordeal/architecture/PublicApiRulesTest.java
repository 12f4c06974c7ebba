package dev.ordeal.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compiles two versions of small APIs, and checks which changes {@link PublicApi} reports. */
class PublicApiRulesTest {
  /**
   * One change per line: the source before, the source after, and part of the expected message,
   * "ok", "adds" with an addition, or "same" if there is none. {@code A} is the root; a semicolon
   * after a closing brace separates files.
   */
  private static final String CHANGES =
      """
      public class A {} | public class B {} | missing or not public
      public class A {} | class A {} | missing or not public
      public class A {} | public interface A {} | from class to interface
      public class A<T> {} | public class A<T extends Number> {} | to class<T extends Number>
      public class A {} | public final class A {} | no longer be extended
      public class A {} | public abstract class A {} | "new()" was
      public class A {} | public class A { public A(int i) {} } | "new()" was
      public class A implements Cloneable {} | public class A {} | "is Cloneable" was
      public class A { public int f; } | public class A { public final int f = 0; } | "int f" was
      public class A { public void m() {} } | public class A {} | void m()" was
      public class A { public void m() {} } | public class A { protected void m() {} } | m()" was
      public class A { public void m() {} } | public class A { public static void m() {} } | m()" was
      public class A { public void m() {} } | public class A { public final void m() {} } | m()" was
      public class A { protected void m() {} } | public class A {} | protected void m()" was
      public interface A { int m(); } | public interface A { long m(); } | int m()" was
      public interface A { List<Long> m(); } | public interface A { List<Byte> m(); } | List<Long> m()" was
      public interface A { void m(int... i); } | public interface A { void m(int[] i); } | m(int...)" was
      public interface A { void m(); } | public interface A { void m() throws Exception; } | m()" was
      public interface A {} | public interface A { void m(); } | "void m()" is a new abstract
      public interface A {} | public interface A extends Runnable {} | "void run()" is a new abstract
      public interface A { default void m() {} } | public interface A { void m(); } | is a new abstract
      public interface A {} | public sealed interface A { record B() implements A {} } | no longer be extended
      public abstract class A {} | public abstract class A { protected abstract void m(); } | is a new abstract
      public enum A { X, Y } | public enum A { X } | "constant Y" was
      public record A(int x) {} | public record A(int x, int y) {} | "new(int)" was changed or removed; keep it, as a @Deprecated delegate
      public record A(int x) {} | public record A(int y) {} | "int x()" was
      public record A(int x, int y) {} | public record A(int y, int x) {} | reordered
      public record A(List<? extends B[]> b) {}; public enum B { X } | public record A(List<? extends B[]> b) {}; public enum B {} | B: "constant X" was
      public interface A { <T extends B> void m(T t); }; public class B {} | public interface A { <T extends B> void m(T t); }; class B {} | B: the type is missing
      public interface A { void m() throws B; }; public class B extends Error { public int f; } | public interface A { void m() throws B; }; public class B extends Error {} | B: "int f" was
      public sealed interface A permits B {}; public record B(int x) implements A {} | public sealed interface A permits B {}; public record B() implements A {} | B: "int x()" was
      public class A extends B {}; public class B { public int f; } | public class A extends B {}; public class B {} | B: "int f" was
      public class A extends B {}; class B { public void m() {} } | public class A extends B {}; class B {} | void m()" was
      public class A { public static class B {} } | public class A { public class B {} } | A$B: "new()" was
      public class A { public int f; } | public class A { @Internal public int f; } | "int f" was
      public class A {} | public class A { public int f; } | adds int f
      public record A() {} | public record A(int x) { public A() { this(0); } } | adds int x()
      public class A {} | public class A { @Internal public B b; }; public class B {} | same
      public class A {} | public class A { @Internal public class B { public class C {} } } | same
      public record A() {} | public record A(@Internal int x) { public A() { this(0); } } | same
      public class A {} | public class A implements Cloneable { public int f; public void m() {} } | ok
      public class A { void m() {} private B b; }; public class B {} | public class A {} | ok
      public class A { public void m() {} } | public class A extends B {}; class B { public void m() {} } | ok
      public final class A { protected void m() {} } | public class A { public void m() {} } | ok
      public interface A {} | public interface A { default void m() {} } | ok
      public interface A { void m(int i); } | public interface A { default void m(int j) throws Error {} } | ok
      public sealed interface A { enum B implements A {} } | public sealed interface A { int ordinal(); enum B implements A {} enum C implements A {} } | ok
      public enum A { X } | public enum A { W, X } | ok
      public record A(Map<Long, Long> m, int... i) {} | public record A(Map<Long, Long> m, int... i) {} | ok
      public record A(int x) {} | public record A(int x, int y) { @Deprecated public A(int x) { this(x, 0); } } | ok
      public record A(int x) {} | public record A(int y) { @Deprecated public int x() { return y; } } | ok
      """;

  private record Change(String before, String after, String expected) {}

  private static final List<Change> ALL =
      CHANGES
          .lines()
          .map(line -> line.split(" \\| "))
          .map(columns -> new Change(columns[0], columns[1], columns[2]))
          .toList();

  private static URLClassLoader before;
  private static URLClassLoader after;

  @BeforeAll
  static void compileBothVersions(@TempDir Path folder) throws IOException {
    before = compile(folder.resolve("before"), Change::before);
    after = compile(folder.resolve("after"), Change::after);
  }

  @AfterAll
  static void close() throws IOException {
    before.close();
    after.close();
  }

  @TestFactory
  Stream<DynamicTest> incompatible_changes_are_reported_and_compatible_ones_pass() {
    return IntStream.range(0, ALL.size())
        .mapToObj(i -> dynamicTest(ALL.get(i).before + " -> " + ALL.get(i).after, () -> check(i)));
  }

  @Test
  void a_damaged_list_is_refused() {
    for (String text : List.of("# comment\n  void m()", "A class\nB", "A class\nA class")) {
      assertThatThrownBy(() -> PublicApi.parse(text)).hasMessageStartingWith("line 2: expected");
    }
  }

  private static void check(int index) {
    Class<?> root = PublicApi.load("sample" + index + ".A", before).orElseThrow();
    PublicApi released = PublicApi.parse(PublicApi.reachableFrom(List.of(root)).text());
    assertThat(released.breaksIn(before)).isEmpty();
    String expected = ALL.get(index).expected();
    if (expected.equals("ok")) {
      assertThat(released.breaksIn(after)).isEmpty();
    } else if (expected.equals("same")) {
      assertThat(released.breaksIn(after)).isEmpty();
      assertThat(additions(index, released)).isEmpty();
    } else if (expected.startsWith("adds ")) {
      assertThat(additions(index, released)).anyMatch(text -> text.endsWith(expected.substring(5)));
    } else {
      assertThat(released.breaksIn(after)).anyMatch(text -> text.contains(expected), expected);
    }
  }

  private static List<String> additions(int index, PublicApi released) {
    Class<?> root = PublicApi.load("sample" + index + ".A", after).orElseThrow();
    return PublicApi.reachableFrom(List.of(root)).additionsTo(released);
  }

  private static URLClassLoader compile(Path folder, Function<Change, String> version)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
    for (int i = 0; i < ALL.size(); i++) {
      Path sources = Files.createDirectories(folder.resolve("dev/ordeal/sample" + i));
      for (String source : version.apply(ALL.get(i)).split("(?<=});", -1)) {
        String name = source.replaceFirst(".*?(?:class|interface|enum|record) (\\w+).*", "$1");
        String text =
            "package dev.ordeal.sample"
                + i
                + "; import java.util.*; import dev.ordeal.names.*; "
                + source;
        arguments.add(Files.writeString(sources.resolve(name + ".java"), text).toString());
      }
    }
    var output = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, output, output, arguments.toArray(String[]::new));
    assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, PublicApi.class.getClassLoader());
  }
}
