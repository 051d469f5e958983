package dev.synod.junit.hunt.writer;

import dev.synod.junit.hunt.result.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Guesses from their routes in which order a client would use the operations. */
final class Itinerary {

  /** A variable of a route, which may have a pattern with braces of its own. */
  static final Pattern VARIABLE = Pattern.compile("\\{\\*?([^:{}]+)(?:[^{}]|\\{[^{}]*})*}");

  /** A number or a text in JSON, with the name of its field. */
  static final Pattern FIELD = Pattern.compile("\"(\\w+)\": (\"?)([^\",{}\\[\\]]*)\\2(?=[,}])");

  /** Names for a user, unless the application has a resource of that name. */
  private static final String ROLES = "Owner|Author|Creator|Booker|Requester|Requestor|Sender";

  enum Phase {
    REGISTER,
    LOG_IN,
    CREATE,
    UPDATE,
    ACT,
    BACKGROUND,
    DELETE,
    LOG_OUT
  }

  /**
   * The use of an operation.
   *
   * @param method that of HTTP; empty for a listener or a job
   */
  record Stop(Operation operation, String method, String route) {

    /** Returns the resource that the route ends in, in the singular. */
    String resource() {
      return resourceBefore(route.length());
    }

    /** Returns the resource that a variable at this position of the route identifies. */
    String resourceBefore(int position) {
      String path = VARIABLE.matcher(route.substring(0, position)).replaceAll("");
      return singular(path.replaceFirst("(?i)(/(create|new|add))?/*$", "").replaceFirst(".*/", ""));
    }
  }

  private final List<Stop> all = new ArrayList<>();

  Itinerary(List<Operation> operations) {
    for (Operation operation : operations) {
      String[] words = operation.name().split(" ", 2);
      all.add(
          operation.kind() == Operation.Kind.ENDPOINT && words.length == 2
              ? new Stop(operation, words[0].equals("ANY") ? "POST" : words[0], words[1])
              : new Stop(operation, "", ""));
    }
    all.sort(Comparator.comparing(Stop::route).thenComparing(each -> each.operation().name()));
  }

  private static String singular(String noun) {
    return JavaFile.capitalized(noun)
        .replaceFirst("ies$", "y")
        .replaceFirst("(?<=ss|x|ch|sh)es$|(?<![su])s$", "");
  }

  /** Returns the request that creates a resource. */
  Optional<Stop> creator(String resource) {
    return all.stream()
        .filter(each -> phase(each).compareTo(Phase.CREATE) <= 0 && phase(each) != Phase.LOG_IN)
        .filter(each -> each.resource().equalsIgnoreCase(resource))
        .findFirst();
  }

  Phase phase(Stop stop) {
    String last = stop.route().replaceFirst("/+$", "").replaceFirst(".*/", "");
    String word = last.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    if (stop.method().isEmpty()) {
      return Phase.BACKGROUND;
    } else if (word.matches("logout|signout")) {
      return Phase.LOG_OUT;
    } else if (stop.method().equals("DELETE") || word.matches("delete|remove")) {
      return Phase.DELETE;
    } else if (!stop.method().equals("POST")) {
      return word.matches("(cancel|close|archive).*") ? Phase.ACT : Phase.UPDATE;
    } else if (word.matches("register|registration|signup")) {
      return Phase.REGISTER;
    } else if (word.matches("login|signin|auth|authenticate|token")) {
      return Phase.LOG_IN;
    }
    boolean collection =
        !last.contains("{")
            && (word.matches(".*[^su]s|create|new|add")
                || all.stream().anyMatch(each -> each.route().startsWith(stop.route() + "/{")));
    if (collection) {
      return stop.resource().equals("User") ? Phase.REGISTER : Phase.CREATE;
    }
    return word.matches("(update|edit|change|rename).*") ? Phase.UPDATE : Phase.ACT;
  }

  /** Returns each operation once. A resource is created before, and deleted after, its users. */
  List<Stop> stops() {
    List<Stop> ordered = new ArrayList<>();
    Set<Stop> visited = new HashSet<>();
    all.stream()
        .sorted(Comparator.comparing(this::phase))
        .forEach(stop -> addAfterCreators(stop, visited, ordered));
    List<Stop> created = List.copyOf(ordered);
    Comparator<Stop> latestFirst =
        Comparator.comparingInt(
            stop -> -creator(stop.resource()).map(created::indexOf).orElse(created.size()));
    List<Stop> result = new ArrayList<>(ordered);
    result.removeIf(stop -> phase(stop).compareTo(Phase.DELETE) >= 0);
    ordered.stream()
        .filter(stop -> phase(stop).compareTo(Phase.DELETE) >= 0)
        .sorted(Comparator.comparing(this::phase).thenComparing(latestFirst))
        .forEach(result::add);
    return result;
  }

  private void addAfterCreators(Stop stop, Set<Stop> visited, List<Stop> ordered) {
    if (!visited.add(stop)) {
      return;
    }
    List<String> needed = new ArrayList<>();
    VARIABLE
        .matcher(stop.route())
        .results()
        .forEach(at -> needed.add(stop.resourceBefore(at.start())));
    for (Operation.Input input : stop.operation().inputs()) {
      needed.add(referent(input));
      FIELD.matcher(input.example()).results().forEach(at -> needed.add(referent(at.group(1))));
    }
    if (phase(stop).compareTo(Phase.CREATE) >= 0) {
      needed.forEach(each -> creator(each).ifPresent(it -> addAfterCreators(it, visited, ordered)));
    }
    ordered.add(stop);
  }

  /** Returns the resource whose ID a parameter or a header carries, or an empty text. */
  String referent(Operation.Input input) {
    // X-Request-Id names the HTTP request, even if the application has a resource of that name.
    boolean technical =
        input.source() == Operation.Source.HEADER && input.name().matches("(?i).*request-?id");
    return technical ? "" : referent(input.name());
  }

  /**
   * Returns the created resource that a name such as {@code orderId} or {@code X-Sharer-User-Id}
   * refers to, or an empty text.
   */
  String referent(String field) {
    String words = resourceOf(field);
    while (!words.isEmpty() && creator(words).isEmpty()) {
      words = words.matches(ROLES) ? "User" : words.substring(1).replaceFirst("^[^A-Z]*", "");
    }
    return words;
  }

  /** Returns the words before "ID" in the name of a field, or an empty text. */
  static String resourceOf(String field) {
    return field.matches(".+(Id|ID|[-_]id)")
        ? JavaFile.capitalized(field.substring(0, field.length() - 2))
        : "";
  }
}
