package dev.ordeal.agent.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A local member of an empty etcd cluster that can forget logins or become a learner at any moment,
 * which a real one cannot.
 */
final class FakeEtcd implements AutoCloseable {
  static final String USER = "agent";
  static final String PASSWORD = "secret";
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  final AtomicInteger logins = new AtomicInteger();
  final AtomicInteger reads = new AtomicInteger();
  volatile boolean authentication;
  volatile boolean learner;
  volatile Runnable beforeLogin = () -> {};
  volatile List<FakeEtcd> cluster = List.of(this);
  private final long number;
  private final String scheme;
  private final Server server;
  private volatile @Nullable String valid;

  FakeEtcd(long number) throws IOException {
    this(number, Optional.empty());
  }

  FakeEtcd(long number, Optional<SslContext> tls) throws IOException {
    this.number = number;
    this.scheme = tls.isPresent() ? "https" : "http";
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .intercept(new Guard())
            .addService(new Authentication())
            .addService(new Keys())
            .addService(new Leases())
            .addService(new Cluster());
    tls.ifPresent(builder::sslContext);
    this.server = builder.build().start();
  }

  static void connect(FakeEtcd... members) {
    for (FakeEtcd each : members) {
      each.cluster = List.of(members);
    }
  }

  URI endpoint() {
    return URI.create(scheme + "://127.0.0.1:" + server.getPort());
  }

  /** Simulates the expiry of all tokens. */
  void forgetLogins() {
    valid = null;
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private ResponseHeader header() {
    return ResponseHeader.newBuilder().setMemberId(number).setRevision(1).build();
  }

  private static <T> void send(StreamObserver<T> observer, T answer) {
    observer.onNext(answer);
    observer.onCompleted();
  }

  private final class Guard implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      String method = call.getMethodDescriptor().getFullMethodName();
      String token = headers.get(TOKEN);
      Status refusal = Status.OK;
      if (learner && !method.contains("MemberList")) {
        refusal =
            Status.FAILED_PRECONDITION.withDescription("etcdserver: rpc not supported for learner");
      } else if (authentication && !method.contains("Authenticate") && token == null) {
        refusal = Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty");
      } else if (token != null && !token.equals(valid)) {
        refusal = Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token");
      }
      if (refusal.isOk()) {
        return next.startCall(call, headers);
      }
      call.close(refusal, new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  private final class Authentication extends AuthGrpc.AuthImplBase {
    @Override
    public void authenticate(
        AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
      beforeLogin.run();
      if (!authentication) {
        observer.onError(
            Status.FAILED_PRECONDITION
                .withDescription("etcdserver: authentication is not enabled")
                .asRuntimeException());
      } else if (request.getName().equals(USER) && request.getPassword().equals(PASSWORD)) {
        String token = "token" + logins.incrementAndGet();
        valid = token;
        send(
            observer,
            AuthenticateResponse.newBuilder().setHeader(header()).setToken(token).build());
      } else {
        observer.onError(
            Status.INVALID_ARGUMENT
                .withDescription("etcdserver: authentication failed, invalid user ID or password")
                .asRuntimeException());
      }
    }
  }

  private final class Keys extends KVGrpc.KVImplBase {
    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
      reads.incrementAndGet();
      send(observer, RangeResponse.newBuilder().setHeader(header()).build());
    }
  }

  private final class Leases extends LeaseGrpc.LeaseImplBase {
    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
        StreamObserver<LeaseKeepAliveResponse> observer) {
      return new StreamObserver<>() {
        @Override
        public void onNext(LeaseKeepAliveRequest request) {
          observer.onNext(
              LeaseKeepAliveResponse.newBuilder()
                  .setHeader(header())
                  .setID(request.getID())
                  .setTTL(30)
                  .build());
        }

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {
          observer.onCompleted();
        }
      };
    }
  }

  private final class Cluster extends ClusterGrpc.ClusterImplBase {
    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
      var answer = MemberListResponse.newBuilder().setHeader(header());
      for (FakeEtcd each : cluster) {
        answer.addMembers(
            Member.newBuilder()
                .setID(each.number)
                .setIsLearner(each.learner)
                .addClientURLs(each.endpoint().toString()));
      }
      send(observer, answer.build());
    }
  }
}
