package dev.synod.cli.database;

import dev.synod.cli.terminal.BadInputException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates the two forms of libpq's connection strings into a JDBC URL. No error repeats a value,
 * because a malformed string may have a password anywhere.
 *
 * @param where the option or file that has the string, for messages
 */
record LibpqAddress(String where) {

  private static final Pattern BEGINNING = Pattern.compile("postgres(ql)?://|\\s*[a-z_]+\\s*=");
  private static final Pattern URI =
      Pattern.compile("postgres(?:ql)?://(?:([^@/?:]*)@)?([^@/?]*)(?:/([^@?]*))?(?:\\?(.*))?");
  private static final Pattern PAIR =
      Pattern.compile(
          "\\G\\s*([a-z_]+)\\s*=\\s*(?:'((?:[^'\\\\]|\\\\.)*+)'|((?:[^\\s'\\\\]|\\\\.)*+))\\s*");
  private static final Pattern SERVER =
      Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?");

  /** The parameters that the JDBC driver has too, with its names for them. */
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "user",
          "user",
          "sslmode",
          "sslmode",
          "sslrootcert",
          "sslrootcert",
          "sslcert",
          "sslcert",
          "sslkey",
          "sslkey",
          "options",
          "options",
          "channel_binding",
          "channelBinding",
          "gssencmode",
          "gssEncMode",
          "sslnegotiation",
          "sslNegotiation");

  static boolean matches(String text) {
    return BEGINNING.matcher(text).lookingAt();
  }

  String jdbcUrl(String text) {
    Map<String, String> values = text.startsWith("postgres") ? ofUri(text) : ofPairs(text);
    values.values().removeIf(String::isEmpty);
    List<String> parameters = new ArrayList<>();
    values.forEach((name, value) -> parameter(name, value).ifPresent(parameters::add));
    return "jdbc:postgresql://%s/%s%s"
        .formatted(
            servers(values),
            encoded(values.getOrDefault("dbname", values.getOrDefault("user", ""))),
            parameters.isEmpty() ? "" : "?" + String.join("&", parameters));
  }

  private Optional<String> parameter(String name, String value) {
    if (name.equals("sslrootcert") && value.equals("system")) {
      throw invalid("sslrootcert=system is not supported. Give the path of the CA certificate");
    }
    if (PARAMETERS.containsKey(name)) {
      return Optional.of(PARAMETERS.get(name) + "=" + encoded(value));
    }
    return switch (name) {
      case "host", "hostaddr", "port", "dbname" -> Optional.empty();
      // Synod sets these itself.
      case "application_name", "connect_timeout", "client_encoding" -> Optional.empty();
      case "target_session_attrs" -> Optional.of("targetServerType=" + serverType(value));
      default ->
          throw invalid(
              "the connection parameter \"%s\" is not supported. Remove it, or use a JDBC URL"
                  .formatted(name));
    };
  }

  private String serverType(String attributes) {
    return switch (attributes) {
      case "any" -> "any";
      case "read-write", "primary" -> "primary";
      case "read-only", "standby" -> "secondary";
      case "prefer-standby" -> "preferSecondary";
      default -> throw invalid("target_session_attrs has an invalid value");
    };
  }

  private String servers(Map<String, String> values) {
    String[] hosts =
        values.getOrDefault("hostaddr", values.getOrDefault("host", "")).split(",", -1);
    String[] ports = values.getOrDefault("port", "").split(",", -1);
    if (ports.length > 1 && ports.length != hosts.length) {
      throw invalid("expected one port, or one for each host");
    }
    List<String> servers = new ArrayList<>();
    for (int index = 0; index < hosts.length; index++) {
      String host = hosts[index].matches("[^\\[]*:.*:.*") ? "[" + hosts[index] + "]" : hosts[index];
      String port = ports[ports.length == 1 ? 0 : index];
      servers.add(port.isEmpty() ? host : host.replaceFirst(":\\d+$", "") + ":" + port);
    }
    if (!servers.stream().allMatch(SERVER.asMatchPredicate())) {
      throw invalid(
          "expected a host name or an IP address, with an optional port. Unix-domain sockets are"
              + " not supported");
    }
    return String.join(",", servers);
  }

  private Map<String, String> ofUri(String text) {
    Matcher uri = URI.matcher(text);
    if (!uri.matches()) {
      throw malformed();
    }
    Map<String, String> values = new LinkedHashMap<>();
    values.put("user", decoded(uri.group(1)));
    values.put("host", decoded(uri.group(2)));
    values.put("dbname", decoded(uri.group(3)));
    for (String parameter : Objects.toString(uri.group(4), "").split("&", -1)) {
      if (parameter.matches("\\w+=.*")) {
        String[] pair = parameter.split("=", 2);
        values.put(pair[0], decoded(pair[1]));
      } else if (!parameter.isEmpty()) {
        throw malformed();
      }
    }
    return values;
  }

  private Map<String, String> ofPairs(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    int end = 0;
    for (Matcher pair = PAIR.matcher(text); pair.find(); end = pair.end()) {
      values.put(
          pair.group(1), pair.group(pair.group(2) == null ? 3 : 2).replaceAll("\\\\(.)", "$1"));
    }
    if (end < text.length()) {
      throw malformed();
    }
    return values;
  }

  private String decoded(@Nullable String text) {
    try {
      return text == null
          ? ""
          : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException invalidEscape) {
      throw malformed();
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private BadInputException malformed() {
    return invalid(
        "malformed connection string. Expected postgresql://user@host/database or \"host=..."
            + " dbname=... user=...\", without a password");
  }

  private BadInputException invalid(String problem) {
    return new BadInputException(where + ": " + problem);
  }
}
