package dev.synod.junit.hunt.writer;

import dev.synod.core.api.Internal;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Operation.Input;
import dev.synod.junit.hunt.result.Operation.Source;
import dev.synod.junit.hunt.result.Place;
import dev.synod.junit.hunt.writer.Itinerary.Phase;
import dev.synod.junit.hunt.writer.Itinerary.Stop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;

/**
 * Writes one sequential test that takes the same rows through all operations. It uses no annotation
 * whose package differs between Spring Boot 3 and 4.
 */
@Internal
public final class Skeleton {

  private static final String NAME = "AllOperationsTest";
  private static final String SERVLET = "org.springframework.test.web.servlet.";
  private static final String RESPONSE = "org.springframework.mock.web.MockHttpServletResponse";

  private final JavaFile file;
  private final Itinerary itinerary;
  private final Set<String> unreached;
  private final Map<Stop, String> responses = new HashMap<>();
  private final Map<String, String> ids = new HashMap<>();
  private int updates;

  private Skeleton(JavaFile file, List<Operation> declared, Set<String> unreached) {
    this.file = file;
    this.itinerary = new Itinerary(declared);
    this.unreached = unreached;
  }

  /**
   * Returns the test.
   *
   * @param unreached the names of the operations that the existing tests do not reach
   * @param beside the binary name of a class in whose package the test belongs, preferably an
   *     existing test with a database
   */
  public static Alarm.Source of(List<Operation> declared, Set<String> unreached, String beside) {
    JavaFile file = new JavaFile(JavaFile.packageOf(beside));
    List.of("context", "mvc", "send", "idOf", "call").forEach(file::reserve);
    new Skeleton(file, declared, unreached).write();
    String text =
        file.text(
            "Takes the same rows through all operations that write, one after the other. From"
                + " these calls, synod hunt makes races, crashes and retries.",
            "class " + NAME);
    return new Alarm.Source(
        file.qualified(NAME),
        beside,
        text,
        List.of("complete what its comments mark as Todo until it passes, and hunt again"));
  }

  private void write() {
    List<Stop> stops = itinerary.stops();
    boolean web = stops.stream().anyMatch(stop -> !stop.method().isEmpty());
    file.annotations
        .comment(
            "Todo: Add the base class, profiles and mocks of your other tests with a database.")
        .line("@" + file.type("org.springframework.boot.test.context.SpringBootTest"));
    String context =
        web
            ? "org.springframework.web.context.WebApplicationContext"
            : "org.springframework.context.ApplicationContext";
    file.fields.line(
        "@%s %s context;".formatted(file.type(JavaFile.AUTOWIRED), file.type(context)));
    file.tests
        .line("@" + file.type("org.junit.jupiter.api.Test"))
        .braces(
            "void takesTheSameRowsThroughAllOperations() throws Exception",
            body -> {
              body.comment(
                  "Todo: Replace the example values with ones that the application accepts. If a"
                      + " request needs a second user, as a buyer is not the seller, create one.");
              stops.forEach(stop -> visit(stop, body.gap()));
            });
    if (web) {
      writeMockMvc();
    }
    if (!responses.isEmpty() && file.body().contains("idOf(")) {
      writeIdOf();
    }
    if (stops.stream().anyMatch(stop -> stop.method().isEmpty())) {
      writeCall();
    }
  }

  private void visit(Stop stop, Block body) {
    Operation operation = stop.operation();
    Place place = operation.place();
    body.comment(
        Itinerary.VARIABLE.matcher(operation.name()).replaceAll("{$1}")
            + (place == null ? "" : " in " + place)
            + (unreached.contains(operation.name()) ? ", which no other test reaches" : ""));
    if (stop.method().isEmpty()) {
      call(operation, body);
      return;
    }
    Phase phase = itinerary.phase(stop);
    List<List<Input>> variants = variants(stop);
    if (variants.size() > 1) {
      body.comment("Each request changes another field, so that a lost update can show.");
    }
    for (List<Input> inputs : variants) {
      int update = phase == Phase.UPDATE ? ++updates : 0;
      Code sent = Code.call("send", request(stop, inputs, update, body));
      if (phase == Phase.LOG_IN) {
        body.comment(
            "Todo: Keep the token or the session of this response for the later requests.");
      }
      if (itinerary.creator(stop.resource()).equals(Optional.of(stop))) {
        responses.put(stop, file.name("created " + stop.resource()));
        sent = sent.after("var " + responses.get(stop) + " =");
      }
      body.statement(sent);
    }
  }

  /** Returns the inputs of each request to an endpoint. Only a PATCH gets several. */
  private static List<List<Input>> variants(Stop stop) {
    List<Input> inputs = stop.operation().inputs();
    Optional<Input> body = inputs.stream().filter(it -> it.source() == Source.BODY).findFirst();
    if (!stop.method().equals("PATCH") || body.isEmpty()) {
      return List.of(inputs);
    }
    return Samples.partial(body.get().example()).stream()
        .map(json -> new Input(Source.BODY, body.get().name(), json))
        .map(part -> inputs.stream().map(it -> it.equals(body.get()) ? part : it).toList())
        .toList();
  }

  private Code request(Stop stop, List<Input> inputs, int update, Block body) {
    List<Code> arguments = new ArrayList<>();
    String template = Itinerary.VARIABLE.matcher(stop.route()).replaceAll("{$1}");
    arguments.add(Code.text(template.replaceAll("\\*+", "any")));
    for (MatchResult variable : Itinerary.VARIABLE.matcher(stop.route()).results().toList()) {
      arguments.add(pathVariable(stop, variable, body));
    }
    String builder = stop.method().toLowerCase(Locale.ROOT);
    if (inputs.stream().anyMatch(input -> input.source() == Source.PART)) {
      builder = "multipart";
      String methods = file.type("org.springframework.http.HttpMethod");
      arguments.addFirst(Code.of(methods + "." + stop.method()));
    }
    Code request = Code.call(file.method(JavaFile.REQUESTS, builder), arguments);
    // Only the builder that multipart returns has the method for files.
    for (Input part : inputs.stream().filter(input -> input.source() == Source.PART).toList()) {
      request = request.then(".file", part(part));
    }
    for (Input input : inputs) {
      Code name = Code.text(input.name());
      request =
          switch (input.source()) {
            case QUERY -> request.then(".param", name, value(input, update, body));
            case HEADER -> request.then(".header", name, value(input, 0, body));
            case BODY ->
                request
                    .then(".contentType", name)
                    .then(".content", json(stop, input, update, body));
            case PATH, PART, ARGUMENT -> request;
          };
    }
    return request;
  }

  private Code pathVariable(Stop stop, MatchResult variable, Block body) {
    String name = variable.group(1);
    String resource = stop.resourceBefore(variable.start());
    return id(resource, name, body)
        .or(() -> id(itinerary.referent(name), name, body))
        .orElseGet(() ->
            Code.of(
                ids.computeIfAbsent(
                    resource + " " + name, unused -> example(stop, resource, name, body))));
  }

  /** Declares a variable for a row that the user has to supply, and returns its name. */
  private String example(Stop stop, String resource, String name, Block body) {
    String example =
        stop.operation().inputs().stream()
            .filter(input -> input.source() == Source.PATH && input.name().equals(name))
            .map(Input::example)
            .findFirst()
            .orElse("1");
    String declared = file.name(name.equals("id") ? resource + " id" : name);
    body.comment("Todo: No request above creates this. Insert its row, or use one that exists.")
        .statement(Code.text(example).after("String " + declared + " ="));
    return declared;
  }

  /** Returns the variable with a field of a resource that an earlier request has created. */
  private Optional<Code> id(String resource, String wanted, Block body) {
    String field = Itinerary.resourceOf(wanted).isEmpty() ? wanted : "id";
    return Optional.of(resource)
        .filter(name -> !name.isEmpty())
        .flatMap(itinerary::creator)
        .map(responses::get)
        .map(response ->
            ids.computeIfAbsent(
                response + "." + field,
                unused -> {
                  String name = file.name(resource + " " + field);
                  Code read = Code.call("idOf", Code.of(response), Code.text(field));
                  body.statement(read.after("String " + name + " ="));
                  return name;
                }))
        .map(Code::of);
  }

  private Code value(Input input, int update, Block body) {
    return id(itinerary.referent(input), "id", body)
        .orElseGet(() -> Code.text(Samples.value(input.name(), input.example(), update)));
  }

  private Code part(Input part) {
    boolean data = !part.example().isEmpty();
    return Code.call(
        "new " + file.type("org.springframework.mock.web.MockMultipartFile"),
        Code.text(part.name()),
        Code.text(data ? "" : "example.txt"),
        Code.text(data ? "application/json" : "text/plain"),
        Code.text(data ? Samples.json(part.example(), 0) : "example").then(".getBytes"));
  }

  /** The server assigns the ID of a new resource, and an update names the one that it changes. */
  private Code json(Stop stop, Input input, int update, Block body) {
    boolean creates = itinerary.phase(stop).compareTo(Phase.CREATE) <= 0;
    String sample = Samples.json(input.example(), update);
    String example = creates ? sample.replaceFirst("^\\{\"id\": [^,{}]*(, )?", "{") : sample;
    List<Code> values = new ArrayList<>();
    String format =
        Itinerary.FIELD
            .matcher(example.replace("%", "%%"))
            .replaceAll(field -> {
              boolean own = field.group(1).equals("id") && field.start() == 1;
              Optional<Code> id =
                  id(own ? stop.resource() : itinerary.referent(field.group(1)), "id", body);
              id.ifPresent(values::add);
              return id.isPresent() ? "\"$1\": $2%s$2" : Matcher.quoteReplacement(field.group());
            });
    return values.isEmpty()
        ? Code.text(example)
        : Code.text(format + "\n").then(Code.call(".formatted", values));
  }

  private void call(Operation operation, Block body) {
    Place place = operation.place();
    if (place == null) {
      body.comment("Todo: Call it.");
      return;
    }
    List<Code> arguments = new ArrayList<>();
    arguments.add(Code.text(place.type()));
    arguments.add(Code.text(place.method()));
    for (Input input : operation.inputs()) {
      body.comment("Todo: Supply %s, such as %s.".formatted(input.name(), input.example()));
      boolean text = input.example().matches("\"[\\w@.]*\"");
      arguments.add(Code.of(text ? input.example() : "(Object) null"));
    }
    body.statement(Code.call("call", arguments));
  }

  private void writeMockMvc() {
    file.fields.line(file.type(SERVLET + "MockMvc") + " mvc;");
    file.setUp.line(
        """
        @%s
        void setUpMockMvc() {
          var builder = %s.webAppContextSetup(context);
          if (context.containsBean("springSecurityFilterChain")) {
            builder.addFilters(context.getBean("springSecurityFilterChain", %s.class));
          }
          mvc = builder.build();
        }
        """
            .formatted(
                file.type("org.junit.jupiter.api.BeforeEach"),
                file.type(SERVLET + "setup.MockMvcBuilders"),
                file.type("jakarta.servlet.Filter")));
    file.newMethod()
        .line(
            """
            // Todo: If the application has users, authenticate each request: add the token of the
            // login with .header("Authorization", ...), or .with(user("ann")).with(csrf()) from
            // spring-security-test.
            private %s send(%s request) throws Exception {
              var actions = mvc.perform(request);
              if (actions.andReturn().getRequest().isAsyncStarted()) {
                actions = mvc.perform(%s(actions.andReturn()));
              }
              return actions.andExpect(%s().is2xxSuccessful()).andReturn().getResponse();
            }
            """
                .formatted(
                    file.type(RESPONSE),
                    file.type(SERVLET + "RequestBuilder"),
                    file.method(JavaFile.REQUESTS, "asyncDispatch"),
                    file.method(SERVLET + "result.MockMvcResultMatchers", "status")));
  }

  private void writeIdOf() {
    file.newMethod()
        .line(
            """
            /** Returns a field of a response, or else the end of its Location header. */
            private static String idOf(%s response, String field) throws Exception {
              String body = response.getContentAsString();
              String pattern = '"' + field + "\\"\\\\s*:\\\\s*\\"?([^\\",}\\\\s]+)";
              var value = %s.compile(pattern).matcher(body);
              if (value.find()) {
                return value.group(1);
              }
              String location = response.getHeader("Location");
              %s(location, "The response has no field " + field + ": " + body);
              return location.substring(location.lastIndexOf('/') + 1);
            }
            """
                .formatted(
                    file.type(RESPONSE),
                    file.type("java.util.regex.Pattern"),
                    file.method(JavaFile.ASSERTIONS, "assertNotNull")));
  }

  private void writeCall() {
    file.newMethod()
        .line(
            """
            /** Calls a listener or a job directly, even if this package cannot see it. */
            private void call(String type, String method, Object... arguments) throws Exception {
              Object bean = context.getBean(Class.forName(type));
              %s.invokeMethod(bean, method, arguments);
            }
            """
                .formatted(file.type(JavaFile.REFLECTION)));
  }
}
