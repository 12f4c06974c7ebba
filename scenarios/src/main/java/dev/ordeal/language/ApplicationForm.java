package dev.ordeal.language;

import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Check;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the keys of {@code workload.application} in a scenario file. */
final class ApplicationForm {
  private static final Shape<String> PATH =
      Scalars.TEXT.that(
          ApplicationForm::isPath,
          "expected a path on the application's own host",
          "use a value such as /orders/${NUMBER}; requests cannot leave the environment");

  /** The HTTP client sets these itself. */
  private static final Pattern HEADER =
      Pattern.compile("(?i)(?!(connection|content-length|expect|host|upgrade)$)[a-z0-9_-]+");

  private static final Field<String> METHOD =
      Field.optional(
          "method",
          Scalars.TEXT.that(
              Set.of("GET", "POST", "PUT", "PATCH", "DELETE")::contains,
              "unsupported method",
              "use GET, POST, PUT, PATCH or DELETE"),
          "The method; by default POST with `read-back`, otherwise GET.");
  private static final Field<String> REQUEST_PATH =
      Field.required("path", PATH, "The path and query.");
  private static final Field<SortedMap<String, String>> HEADERS =
      Field.optional(
          "headers",
          Shapes.mapOf(
                  "headers",
                  Scalars.TEXT.that(
                      value -> value.matches("[ -~]*"), "a header must be one line of ASCII", ""))
              .that(
                  all -> all.keySet().stream().allMatch(HEADER.asMatchPredicate()),
                  "one of these headers cannot be set",
                  "use names such as Content-Type; Host, Connection and Content-Length are set for"
                      + " you"),
          "Further headers.");
  private static final Field<String> BODY = Field.optional("body", Scalars.TEXT, "The body.");
  private static final Shape<HttpApplication.Request> REQUEST_FORM =
      Form.of("`request`", METHOD, REQUEST_PATH, HEADERS, BODY)
          .map(values ->
              new HttpApplication.Request(
                  values.get(METHOD, ""),
                  values.need(REQUEST_PATH),
                  values.get(HEADERS, new TreeMap<>()),
                  values.get(BODY, "")));

  private static final Field<Double> RATE =
      Field.required(
          "rate",
          Scalars.RATE.that(
              rate -> rate >= 1 && rate <= 1000,
              "the rate must be between 1/s and 1000/s",
              "use a value such as 50/s"),
          "How often it is called.");
  private static final Field<Duration> LIMIT =
      Field.optional(
          "limit",
          Scalars.DURATION.that(
              limit -> limit.compareTo(Duration.ofMinutes(1)) <= 0,
              "the limit must be at most 1m",
              ""),
          "After this time a call counts as hung.");
  private static final Field<String> IMAGE =
      Field.optional("image", Scalars.TEXT, "Its image, which the engine must have.");
  private static final Field<List<String>> COMMAND =
      Field.optional(
          "command",
          Shapes.listOf("words", Scalars.TEXT),
          "Replaces the entry point and command of the image.");
  private static final Field<SortedMap<String, String>> VARIABLES =
      Field.optional(
          "variables",
          Shapes.mapOf("environment variables", Scalars.TEXT),
          "Further environment variables.");
  private static final Field<String> SERVICE =
      Field.optional("service", Scalars.TEXT, "Its service in a Compose environment.");
  private static final Field<Integer> PORT =
      Field.optional("port", Scalars.count(1, 65_535), "Its HTTP port.");
  private static final Field<String> READY =
      Field.optional(
          "ready",
          PATH.that(
              path -> !path.contains("{"),
              "this path gets no number",
              "use a value such as /health"),
          "A path that answers once it has started.");
  private static final Field<HttpApplication.Request> REQUEST =
      Field.optional("request", REQUEST_FORM, "One call; ${NUMBER} stands for its number.");
  private static final Field<String> READ_BACK =
      Field.optional("read-back", Scalars.TEXT, "A query for the numbers that it has stored.");
  private static final Form FORM =
      Form.of(
          "`application`",
          RATE,
          LIMIT,
          IMAGE,
          COMMAND,
          VARIABLES,
          SERVICE,
          PORT,
          READY,
          REQUEST,
          READ_BACK);

  static final Shape<WorkloadPlan.ApplicationLoad> SHAPE =
      Shape.of(
          FORM::schema,
          (node, problems) ->
              FORM.read(node, problems)
                  .filter(values -> isComplete(values, problems))
                  .map(ApplicationForm::load));

  private ApplicationForm() {}

  private static boolean isPath(String text) {
    try {
      return text.startsWith("/")
          && !text.startsWith("//")
          && new URI(text.replace("${NUMBER}", "1")).getFragment() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static boolean isComplete(Values values, Problems problems) {
    int before = problems.size();
    boolean hasContainer = values.has(IMAGE) || values.has(SERVICE);
    if (values.has(IMAGE) && values.has(SERVICE)) {
      problems.add(
          values.keyOf(SERVICE), "`image` and `service` exclude each other", "remove one of them");
    }
    if (hasContainer && !(values.has(PORT) && values.has(REQUEST))) {
      problems.add(
          values.position(),
          "an application in a container needs `port` and `request`",
          "add values such as `port: 8080` and `request: { path: /orders }`");
    }
    Stream.of(COMMAND, VARIABLES)
        .filter(field -> values.has(field) && !values.has(IMAGE))
        .forEach(field ->
            problems.add(
                values.keyOf(field),
                "`" + field.name() + "` needs `image`",
                "add it, or remove this key"));
    Stream.of(PORT, READY, REQUEST, READ_BACK)
        .filter(field -> values.has(field) && !hasContainer)
        .limit(1)
        .forEach(field ->
            problems.add(
                values.keyOf(field),
                "`" + field.name() + "` needs `image` or `service`",
                "add one of them; code from a JUnit test needs only `rate`"));
    if (values.has(READ_BACK)
        && values.get(REQUEST).filter(request -> !hasNumber(request)).isPresent()) {
      problems.note(
          "the application's writes are not counted: `read-back` needs ${NUMBER} in the request");
    }
    return problems.size() == before;
  }

  private static WorkloadPlan.ApplicationLoad load(Values values) {
    Optional<HttpApplication.Container> container =
        values
            .get(IMAGE)
            .<HttpApplication.Container>map(image ->
                new HttpApplication.Image(
                    image, values.get(COMMAND, List.of()), values.get(VARIABLES, new TreeMap<>())))
            .or(() -> values.get(SERVICE).map(HttpApplication.Service::new));
    return new WorkloadPlan.ApplicationLoad(
        values.need(RATE),
        values.get(LIMIT, Duration.ofSeconds(5)),
        container.map(found ->
            new HttpApplication(
                found,
                values.need(PORT),
                values.get(READY),
                request(values),
                values.get(READ_BACK).filter(_ -> hasNumber(values.need(REQUEST))))));
  }

  /** HTTP clients may repeat a GET by themselves, so calls that are counted use POST by default. */
  private static HttpApplication.Request request(Values values) {
    HttpApplication.Request written = values.need(REQUEST);
    String usual = values.has(READ_BACK) ? "POST" : "GET";
    return new HttpApplication.Request(
        written.method().isEmpty() ? usual : written.method(),
        written.path(),
        written.headers(),
        written.body());
  }

  /** Checks the application against the promises. */
  static void check(Values file, Problems problems) {
    file.get(ScenarioForm.WORKLOAD)
        .flatMap(values -> values.get(ScenarioForm.APPLICATION))
        .flatMap(WorkloadPlan.ApplicationLoad::http)
        .ifPresent(http ->
            file.get(ScenarioForm.PROMISES).ifPresent(all -> checkCounting(http, all, problems)));
  }

  /**
   * HTTP clients may repeat a GET by themselves, which would look like a duplicate of the
   * application.
   */
  private static void checkCounting(
      HttpApplication application, Values promises, Problems problems) {
    for (Field<Check> field : ScenarioForm.EACH_PROMISE) {
      if (promises.get(field).filter(ApplicationWrites.class::isInstance).isEmpty()) {
        continue;
      }
      String name = "`" + field.name() + "`";
      if (!hasNumber(application.request())) {
        problems.add(
            promises.keyOf(field),
            name + " needs the number of each call in the request",
            "put ${NUMBER} into its `path`, `headers` or `body`");
      } else if (application.readBack().isEmpty()) {
        problems.add(
            promises.keyOf(field),
            name + " needs `read-back` in the application",
            "add a query such as `read-back: select number from orders`");
      } else if (application.request().method().equals("GET")) {
        problems.add(
            promises.keyOf(field),
            name + " cannot count GET requests, which may be repeated",
            "set `method: POST` in the request");
      }
    }
  }

  private static boolean hasNumber(HttpApplication.Request request) {
    return Stream.concat(
            Stream.of(request.path(), request.body()), request.headers().values().stream())
        .anyMatch(text -> text.contains("${NUMBER}"));
  }
}
