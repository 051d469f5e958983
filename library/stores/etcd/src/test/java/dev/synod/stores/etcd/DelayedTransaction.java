package dev.synod.stores.etcd;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Delays one transaction, as a slow connection may, until the test releases it. */
final class DelayedTransaction implements ClientInterceptor {

  private final AtomicBoolean next = new AtomicBoolean();
  private final CompletableFuture<Void> sent = new CompletableFuture<>();
  private final CompletableFuture<Status> answered = new CompletableFuture<>();

  /** Keeps back the next transaction; once. */
  void holdNext() {
    next.set(true);
  }

  /** Sends it, and returns when etcd has answered. */
  Status letGo() {
    sent.complete(null);
    return answered.join();
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel channel) {
    ClientCall<Q, A> call = channel.newCall(method, options);
    boolean held = method.getFullMethodName().endsWith("/Txn") && next.getAndSet(false);
    return held ? new Held<>(call) : call;
  }

  private final class Held<Q, A> extends SimpleForwardingClientCall<Q, A> {
    private CompletableFuture<Void> last = sent;

    private Held(ClientCall<Q, A> call) {
      super(call);
    }

    private void then(Runnable step) {
      last = last.thenRun(step);
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
      then(() ->
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  super.onClose(status, trailers);
                  answered.complete(status);
                }
              },
              headers));
    }

    @Override
    public void request(int messages) {
      then(() -> super.request(messages));
    }

    @Override
    public void sendMessage(Q message) {
      then(() -> super.sendMessage(message));
    }

    @Override
    public void halfClose() {
      then(super::halfClose);
    }
  }
}
