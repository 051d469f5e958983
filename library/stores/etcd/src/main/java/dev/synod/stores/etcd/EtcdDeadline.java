package dev.synod.stores.etcd;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Cancels calls at their timeout. Without this, jetcd keeps them and sends them when etcd is
 * reachable again.
 *
 * @param timeout of each call, but not of streams such as watches
 */
record EtcdDeadline(Duration timeout) implements ClientInterceptor {

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    boolean open = method.getType() == MethodType.UNARY && options.getDeadline() == null;
    return next.newCall(
        method,
        open ? options.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS) : options);
  }
}
