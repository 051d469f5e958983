package dev.synod.spring.call;

import dev.synod.patterns.idempotency.http.SortedJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.HttpRequest;
import org.springframework.http.MediaType;

/**
 * Describes a request without what varies between instances: the host, which a load balancer may
 * choose, the order of members and fields, which {@code Map.of} varies between JVMs, and the random
 * boundary of a multipart body. Each value stays in its object and at its index in an array,
 * because two requests with one description are taken for duplicates.
 */
final class RequestContent {

  private RequestContent() {}

  static List<String> describe(HttpRequest request, byte[] body) {
    List<String> content = new ArrayList<>();
    content.add(request.getMethod() + " " + request.getURI().getRawPath());
    content.add(sortFields(Objects.requireNonNullElse(request.getURI().getRawQuery(), "")));
    String text = new String(body, StandardCharsets.ISO_8859_1);
    MediaType type =
        Objects.requireNonNullElse(request.getHeaders().getContentType(), MediaType.ALL);
    String boundary = type.getParameter("boundary");
    if (boundary != null) {
      Stream.of(text.split(Pattern.quote(boundary), -1)).sorted().forEach(content::add);
    } else if (type.equalsTypeAndSubtype(MediaType.APPLICATION_FORM_URLENCODED)) {
      content.add(sortFields(text));
    } else if (type.getSubtype().endsWith("json")) {
      content.add(SortedJson.of(text, Integer.MAX_VALUE).orElseThrow());
    } else {
      content.add(text);
    }
    return content;
  }

  /** The values of one name keep their order. */
  private static String sortFields(String form) {
    return Stream.of(form.split("&", -1))
        .sorted(Comparator.comparing(field -> field.split("=", 2)[0]))
        .collect(Collectors.joining("&"));
  }
}
