package dev.synod.cli.review;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.deployment.cloud.Workstation;
import dev.synod.design.document.Resources;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs OpenTofu and the real providers with dummy credentials. A server on loopback answers the two
 * AWS data sources of the generated modules. A proxy rejects all other requests.
 */
final class OfflinePlanner {

  private static final Pattern SUBNET = Pattern.compile("subnet-([A-C])");

  /** A cloud, with two of its regions, the engines that it offers, and its provider block. */
  enum Cloud {
    GOOGLE(
        "europe-west1",
        "europe-west4",
        List.of("Google Cloud SQL for PostgreSQL", "Google Cloud SQL for MySQL", "Redis"),
        """
        provider "google" { access_token = "dummy" }
        """),
    AWS(
        "eu-west-1",
        "eu-central-1",
        List.of(
            "Amazon RDS for PostgreSQL",
            "Amazon RDS for MySQL",
            "Amazon RDS for MariaDB",
            "Amazon Aurora PostgreSQL",
            "Amazon Aurora MySQL",
            "Amazon DynamoDB",
            "Redis"),
        """
        provider "aws" {
          region                      = "eu-west-1"
          skip_credentials_validation = true
          skip_metadata_api_check     = true
          skip_requesting_account_id  = true
          max_retries                 = 1
        }
        """),
    AZURE(
        "westeurope",
        "northeurope",
        List.of("Azure Database for PostgreSQL", "Azure Database for MySQL", "Redis"),
        """
        provider "azurerm" {
          subscription_id                 = "00000000-0000-0000-0000-000000000000"
          resource_provider_registrations = "none"
          features {}
        }
        """);

    final String home;
    final String away;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    final List<String> engines;

    private final String provider;

    Cloud(String home, String away, List<String> engines, String provider) {
      this.home = home;
      this.away = away;
      this.engines = engines;
      this.provider = provider;
    }
  }

  private OfflinePlanner() {}

  /** Plans the configuration in a directory, and returns the plan as a JSON file. */
  static Path plan(Path directory, Cloud cloud) throws IOException {
    Workstation workstation = Workstation.in(directory);
    workstation.write("provider.tf", cloud.provider);
    workstation.program("az", Resources.text(OfflinePlanner.class, "az.sh"));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", OfflinePlanner::respond);
    server.start();
    try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> rejectAll(proxy));
      workstation
          .run(
              """
              server=http://127.0.0.1:%s proxy=http://127.0.0.1:%s
              export AWS_ENDPOINT_URL=$server HTTP_PROXY=$proxy HTTPS_PROXY=$proxy
              export ARM_PROVIDER_ENHANCED_VALIDATION=false
              tofu init >/dev/null
              tofu plan -out=plan.bin >/dev/null
              tofu show -json plan.bin >plan.json
              """
                  .formatted(server.getAddress().getPort(), proxy.getLocalPort()))
          .successful();
    } finally {
      server.stop(0);
    }
    return directory.resolve("plan.json");
  }

  private static void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Matcher subnet = SUBNET.matcher(request);
      String response = "";
      if (subnet.find()) {
        String region =
            Objects.requireNonNull(exchange.getRequestHeaders().getFirst("Authorization"))
                .split("/", -1)[2];
        response =
            """
            <DescribeSubnetsResponse><subnetSet><item>
              <subnetId>%s</subnetId><availabilityZone>%s</availabilityZone>
            </item></subnetSet></DescribeSubnetsResponse>
            """
                .formatted(subnet.group(), region + subnet.group(1).toLowerCase(Locale.ROOT));
      } else if (request.contains("KeyId")) {
        response =
            """
            {"KeyMetadata": {"KeyId": "k", "Arn": "arn:aws:kms:eu-central-1:123456789012:key/k"}}
            """;
      }
      exchange.sendResponseHeaders(response.isEmpty() ? 403 : 200, 0);
      exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Google's provider looks up its identity, and retries for minutes unless it gets a response. */
  private static void rejectAll(ServerSocket proxy) {
    while (!proxy.isClosed()) {
      try (Socket client = proxy.accept()) {
        client
            .getOutputStream()
            .write("HTTP/1.0 403 Forbidden\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        client.shutdownOutput();
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
      } catch (IOException closed) {
        // The client has left, or the plan is complete.
      }
    }
  }
}
