package dev.ordeal.agent.main;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The main class for {@code java -jar}: runs {@link Program} with the libraries in the folder
 * {@code lib} beside the jar, or in the jar's own folder.
 *
 * <p>The manifest has no {@code Class-Path}, because the jar is a library too: {@code javac -Xlint}
 * would warn of each missing entry in every build that depends on it.
 */
public final class ExecutableJar {
  private static final String PROGRAM = "dev.ordeal.agent.main.Program";
  private static final String LIBRARY_CLASS = "dev/ordeal/world/World.class";

  private ExecutableJar() {}

  /** Takes the arguments of {@link Program}. */
  public static void main(String[] args) throws Throwable {
    URL location = ExecutableJar.class.getProtectionDomain().getCodeSource().getLocation();
    Path jar = Path.of(URI.create(location.toString())).toRealPath();
    var loader = new URLClassLoader(classPath(jar), ClassLoader.getPlatformClassLoader());
    if (loader.getResource(LIBRARY_CLASS) == null) {
      System.err.println(
          "could not find the agent's libraries in %s; copy that directory together with the jar"
              .formatted(jar.resolveSibling("lib")));
      System.exit(1);
    }
    Thread.currentThread().setContextClassLoader(loader);
    try {
      loader.loadClass(PROGRAM).getMethod("main", String[].class).invoke(null, (Object) args);
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }

  private static URL[] classPath(Path jar) throws IOException {
    Path lib = jar.resolveSibling("lib");
    List<URL> jars = new ArrayList<>(List.of(jar.toUri().toURL()));
    try (DirectoryStream<Path> libraries =
        Files.newDirectoryStream(Files.isDirectory(lib) ? lib : jar.resolveSibling("."), "*.jar")) {
      for (Path library : libraries) {
        jars.add(library.toUri().toURL());
      }
    }
    return jars.toArray(URL[]::new);
  }
}
