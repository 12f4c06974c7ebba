package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.ExecCreateCmdResponse;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectExecResponse;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.names.NodeName;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** A container engine without containers, which reports its calls. */
public final class RecordedEngine {
  private final ContainerEngine engine;
  private volatile long exitCode;
  private volatile String errors = "";
  private volatile String status = "running";

  /**
   * Receives each call, such as {@code killContainer a}; the engine answers when it returns. A
   * command in a container is one call, {@code execCreate a nft}, and succeeds.
   */
  public interface Listener {
    void called(String call) throws InterruptedException;
  }

  public RecordedEngine(Listener listener) {
    engine =
        new ContainerEngine(
            proxy(
                DockerClient.class,
                (_, method, arguments) ->
                    command(
                        method.getReturnType(),
                        method.getName().replace("Cmd", ""),
                        arguments,
                        listener)));
  }

  /** Later commands exit with this code, without output. */
  public void exitWith(long code) {
    exitCode = code;
  }

  /** Later commands exit with this code and this error output. */
  void exitWith(long code, String errors) {
    exitCode = code;
    this.errors = errors;
  }

  public ContainerEngine engine() {
    return engine;
  }

  /** All containers have exited from now on. */
  public void endContainers() {
    status = "exited";
  }

  private Object command(Class<?> type, String name, Object[] arguments, Listener listener) {
    String[] container = {arguments == null ? "" : String.valueOf(arguments[0])};
    return proxy(
        type,
        (self, method, words) -> {
          switch (method.getName()) {
            case "withContainerId" -> container[0] = String.valueOf(words[0]);
            case "withCmd" -> container[0] += " " + String.join(" ", (String[]) words[0]);
            case "exec" -> {
              return switch (name) {
                case "execStart" -> ended((ResultCallback<?>) words[0]);
                case "inspectExec" -> new Exited();
                default -> {
                  listener.called(name + " " + container[0]);
                  yield answer(name);
                }
              };
            }
            default -> {}
          }
          return self;
        });
  }

  @SuppressWarnings("unchecked")
  private ResultCallback<?> ended(ResultCallback<?> output) {
    ((ResultCallback<Frame>) output)
        .onNext(new Frame(StreamType.STDERR, errors.getBytes(StandardCharsets.UTF_8)));
    output.onComplete();
    return output;
  }

  private @Nullable Object answer(String name) {
    return switch (name) {
      case "inspectContainer" -> new Inspected();
      case "execCreate" -> new ExecCreateCmdResponse();
      default -> null;
    };
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  OwnNetwork network() {
    return new OwnNetwork(engine, "ordeal-1", "42", Subnet.all().getFirst().range());
  }

  MemberContainer container(OwnNetwork network, String id) {
    return new MemberContainer(engine, network, new NodeName(id), new Created(id));
  }

  /** A container in a network of its own. */
  public MemberContainer container(String id) {
    return container(network(), id);
  }

  private final class Exited extends InspectExecResponse {
    @Override
    public Long getExitCodeLong() {
      return RecordedEngine.this.exitCode;
    }
  }

  private final class Inspected extends InspectContainerResponse {
    @Override
    public ContainerState getState() {
      return new ContainerState() {
        @Override
        public String getStatus() {
          return RecordedEngine.this.status;
        }
      };
    }
  }

  private static final class Created extends GenericContainer<Created> {
    private final String id;

    Created(String id) {
      super(DockerImageName.parse("none"));
      this.id = id;
    }

    @Override
    public String getContainerId() {
      return id;
    }
  }
}
