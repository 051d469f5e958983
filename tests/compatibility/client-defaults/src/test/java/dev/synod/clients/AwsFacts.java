package dev.synod.clients;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The AWS SDK, with dummy keys, a loopback endpoint, and no profile or metadata look-ups. */
final class AwsFacts {

  private AwsFacts() {}

  @Fact(of = "AWS SDK", when = "SQS sendMessage loses its connection")
  static String sqs(Setting setting) throws IOException {
    return dropped(
        setting,
        stub ->
            overrides -> {
              try (SqsClient sqs = local(SqsClient.builder(), stub.url(), overrides).build()) {
                sqs.sendMessage(message -> message.queueUrl(stub.url()).messageBody("order=42"));
              }
            });
  }

  @Fact(of = "AWS SDK", when = "DynamoDB updateItem loses its connection")
  static String dynamodb(Setting setting) throws IOException {
    return dropped(
        setting,
        stub ->
            overrides -> {
              try (var dynamodb = local(DynamoDbClient.builder(), stub.url(), overrides).build()) {
                dynamodb.updateItem(
                    item -> item.tableName("stock").updateExpression("ADD sold :one"));
              }
            });
  }

  private static String dropped(
      Setting setting, Function<HttpStub, Consumer<ClientOverrideConfiguration.Builder>> call)
      throws IOException {
    var overrides = ClientOverrideConfiguration.builder();
    if (setting.is("retryStrategy(retry -> retry.maxAttempts(1))")) {
      overrides.retryStrategy(retry -> retry.maxAttempts(1));
    }
    return HttpStub.count(HttpStub.DROP, stub -> call.apply(stub).accept(overrides));
  }

  @Fact(of = "AWS SDK", when = "Timeout of a whole call")
  static String callTimeout(Setting setting) {
    var overrides = ClientOverrideConfiguration.builder();
    if (setting.is("apiCallTimeout(ofSeconds(5))")) {
      overrides.apiCallTimeout(Duration.ofSeconds(5));
    }
    try (SqsClient sqs = local(SqsClient.builder(), "http://127.0.0.1/", overrides).build()) {
      return Words.time(
          sqs.serviceClientConfiguration().overrideConfiguration().apiCallTimeout().orElse(null));
    }
  }

  private static <B extends AwsClientBuilder<B, ?>> B local(
      B builder, String url, ClientOverrideConfiguration.Builder overrides) {
    System.setProperty("aws.disableEc2Metadata", "true");
    return builder
        .endpointOverride(URI.create(url))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("dummy", "dummy")))
        .overrideConfiguration(
            overrides.defaultProfileFile(ProfileFile.aggregator().build()).build());
  }
}
