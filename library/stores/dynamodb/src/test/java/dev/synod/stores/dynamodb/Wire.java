package dev.synod.stores.dynamodb;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A client whose requests a test sees, and whose answers carry the date that the test sets. */
final class Wire implements ExecutionInterceptor {

  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<Integer, Runnable> beforeRequest = new ConcurrentHashMap<>();
  private final DynamoDbClient client;
  private volatile Instant now;
  private volatile UnaryOperator<SdkResponse> change;
  private volatile boolean noting;

  Wire(int port) {
    this.client =
        StoreTable.client(port)
            .overrideConfiguration(all -> all.addExecutionInterceptor(this))
            .build();
    reset();
  }

  Wire reset() {
    now = START;
    change = UnaryOperator.identity();
    beforeRequest.clear();
    return this;
  }

  DynamoDbClient client() {
    return client;
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  void dropDates() {
    now = null;
  }

  void changeAnswers(UnaryOperator<SdkResponse> change) {
    this.change = change;
  }

  /** Runs something before the request with this number, from 1, of the next {@link #sentBy}. */
  void before(int request, Runnable action) {
    beforeRequest.put(request, action);
  }

  /** Each transmission, also the SDK's repetitions. */
  List<String> sentBy(Runnable calls) {
    requests.clear();
    noting = true;
    try {
      calls.run();
    } finally {
      noting = false;
    }
    return List.copyOf(requests);
  }

  @Override
  public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes call) {
    if (noting) {
      requests.add(call.getAttribute(SdkExecutionAttribute.OPERATION_NAME));
      Runnable action = beforeRequest.remove(requests.size());
      if (action != null) {
        action.run();
      }
    }
  }

  @Override
  public SdkHttpResponse modifyHttpResponse(
      Context.ModifyHttpResponse context, ExecutionAttributes call) {
    SdkHttpResponse.Builder response = context.httpResponse().toBuilder().removeHeader("Date");
    if (now != null) {
      response.putHeader(
          "Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(now.atZone(ZoneOffset.UTC)));
    }
    return response.build();
  }

  @Override
  public SdkResponse modifyResponse(Context.ModifyResponse context, ExecutionAttributes call) {
    return change.apply(context.response());
  }
}
