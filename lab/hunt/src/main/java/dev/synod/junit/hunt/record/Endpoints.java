package dev.synod.junit.hunt.record;

import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Operation.Input;
import dev.synod.junit.hunt.result.Operation.Source;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.beans.BeanUtils;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;

/** Describes the methods of controllers as operations. */
final class Endpoints {

  static final List<String> WRITES = List.of("POST", "PUT", "PATCH", "DELETE");

  /** Stands for the method of a mapping that accepts all. */
  static final String ANY = "ANY";

  /** A link may write too. Paths with "edit", "new" or "add" more often show a form. */
  private static final Pattern COMMAND =
      Pattern.compile(
          ".*/(delete|remove|clear|cancel|approve|reject|confirm|toggle|(de)?activate"
              + "|(un)?subscribe)([-_/A-Z].*)?");

  private Endpoints() {}

  /** Reads the annotations of a class, for want of a context that has mapped it. */
  static List<Operation> of(Class<?> type, Environment properties) {
    List<Operation> all = new ArrayList<>();
    if (AnnotatedElementUtils.hasAnnotation(type, Controller.class)) {
      RequestMapping common =
          AnnotatedElementUtils.findMergedAnnotation(type, RequestMapping.class);
      MethodIntrospector.MetadataLookup<RequestMapping> mapping =
          method -> AnnotatedElementUtils.findMergedAnnotation(method, RequestMapping.class);
      MethodIntrospector.selectMethods(type, mapping)
          .forEach((method, own) -> {
            List<RequestMethod> verbs = new ArrayList<>(List.of(own.method()));
            verbs.addAll(common == null ? List.of() : List.of(common.method()));
            String path = "/" + (common == null ? "" : pathOf(common)) + pathOf(own);
            String route = properties.resolvePlaceholders(path).replaceAll("/+", "/");
            all.addAll(of(type, method, verbs, route, List.of(own.consumes())));
          });
    }
    all.sort(Comparator.comparing(Operation::name));
    return all;
  }

  private static String pathOf(RequestMapping mapping) {
    return Arrays.stream(mapping.path())
        .min(Comparator.naturalOrder())
        .map(path -> path.isEmpty() ? "" : "/" + path)
        .orElse("");
  }

  /** Returns an operation for each method of a mapping that may write. */
  static List<Operation> of(
      Class<?> type,
      Method handler,
      Collection<RequestMethod> verbs,
      String route,
      List<String> consumed) {
    List<String> names =
        verbs.isEmpty()
            ? List.of(ANY)
            : verbs.stream()
                .map(Enum::name)
                .filter(verb -> mayWrite(verb, route))
                .distinct()
                .toList();
    return names.stream()
        .map(verb ->
            new Operation(
                Operation.Kind.ENDPOINT,
                verb + " " + route,
                Places.of(handler),
                inputs(type, handler, consumed)))
        .toList();
  }

  private static boolean mayWrite(String verb, String route) {
    return WRITES.contains(verb) || (verb.equals("GET") && COMMAND.matcher(route).matches());
  }

  /** The name of a body is its media type. */
  private static List<Input> inputs(Class<?> type, Method handler, List<String> consumed) {
    List<Input> inputs = new ArrayList<>();
    // Unlike the method, this also finds the annotations of an interface's parameters.
    for (MethodParameter parameter : new HandlerMethod(type, handler).getMethodParameters()) {
      ResolvableType shape =
          ResolvableType.forMethodParameter(handler, parameter.getParameterIndex(), type);
      String name = handler.getParameters()[parameter.getParameterIndex()].getName();
      String binding = "";
      for (Annotation annotation : parameter.getParameterAnnotations()) {
        String kind = annotation.annotationType().getSimpleName();
        if (kind.matches("PathVariable|Request\\w+|ModelAttribute|CookieValue|SessionAttribute")
            || kind.matches(".*(Principal|User|SecurityContext)")) {
          binding = kind;
          name =
              MergedAnnotation.from(annotation)
                  .getValue("name", String.class)
                  .filter(given -> !given.isEmpty())
                  .orElse(name);
        }
      }
      inputs.addAll(inputs(binding, name, shape, consumed));
    }
    return inputs;
  }

  private static List<Input> inputs(
      String binding, String name, ResolvableType shape, List<String> consumed) {
    Class<?> type = shape.toClass();
    if (shape.toString().matches(".*\\.(MultipartFile|http\\.Part|FilePart)\\b.*")) {
      return List.of(new Input(Source.PART, name, ""));
    }
    boolean entity = type.getName().matches(".*\\.http\\.(Http|Request)Entity");
    return switch (entity ? "RequestBody" : binding) {
      case "PathVariable" -> List.of(new Input(Source.PATH, name, Examples.text(shape, name)));
      case "RequestParam" -> single(Source.QUERY, name, shape);
      case "RequestHeader" -> single(Source.HEADER, name, shape);
      case "RequestPart" -> List.of(new Input(Source.PART, name, Examples.json(shape)));
      case "RequestBody" -> {
        String media = consumed.isEmpty() ? "application/json" : consumed.getFirst();
        yield List.of(new Input(Source.BODY, media, Examples.json(shape)));
      }
      case "", "ModelAttribute" -> form(name, shape);
      default -> List.of();
    };
  }

  private static List<Input> single(Source source, String name, ResolvableType shape) {
    String example = Examples.text(shape, name);
    return example.startsWith("{") ? List.of() : List.of(new Input(source, name, example));
  }

  /** Spring binds a parameter without an annotation to the query, unless it supplies it itself. */
  private static List<Input> form(String name, ResolvableType shape) {
    Class<?> type = shape.toClass();
    if (BeanUtils.isSimpleProperty(type) && type != Locale.class) {
      return single(Source.QUERY, name, shape);
    }
    List<Input> fields = new ArrayList<>();
    if (!type.getName().matches("(java|jakarta|org\\.springframework)\\..*")) {
      Examples.properties(shape)
          .forEach((field, each) -> fields.addAll(inputs("RequestParam", field, each, List.of())));
    }
    return fields;
  }
}
