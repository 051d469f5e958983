package dev.synod.junit.hunt.record;

import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Operation.Input;
import dev.synod.junit.hunt.result.Operation.Source;
import dev.synod.junit.reflect.Members;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** The write endpoints that Spring Data REST derives from repositories, without associations. */
final class ExportedRepositories {

  private static final String CORE = "org.springframework.data.rest.core.";

  private ExportedRepositories() {}

  static List<Operation> of(ApplicationContext context) {
    String mappings = CORE + "mapping.RepositoryResourceMappings";
    Object resources =
        ClassUtils.isPresent(mappings, null)
            ? context.getBeanProvider(Members.require(mappings)).getIfUnique()
            : null;
    List<Operation> all = new ArrayList<>();
    if (resources instanceof Iterable<?> repositories) {
      Object settings =
          context.getBean(Members.require(CORE + "config.RepositoryRestConfiguration"));
      for (Object resource : repositories) {
        if ((Boolean) Members.get(resource, "isExported")) {
          String path =
              Members.get(settings, "getBasePath").toString() + Members.get(resource, "getPath");
          all.addAll(of(resource, "COLLECTION", path));
          all.addAll(of(resource, "ITEM", path + "/{id}"));
        }
      }
    }
    return all;
  }

  private static List<Operation> of(Object resource, String kind, String route) {
    Object type = Members.get(Members.require(CORE + "mapping.ResourceType"), "valueOf", kind);
    Object verbs =
        Members.get(Members.get(resource, "getSupportedHttpMethods"), "getMethodsFor", type);
    List<Operation> operations = new ArrayList<>();
    for (Object verb : (Iterable<?>) verbs) {
      List<Input> inputs = new ArrayList<>();
      if (route.endsWith("{id}")) {
        inputs.add(new Input(Source.PATH, "id", "1"));
      }
      if (!verb.toString().equals("DELETE")) {
        String body = Examples.json((Class<?>) Members.get(resource, "getDomainType"));
        inputs.add(new Input(Source.BODY, "application/json", body));
      }
      if (Endpoints.WRITES.contains(verb.toString())) {
        operations.add(new Operation(Operation.Kind.ENDPOINT, verb + " " + route, null, inputs));
      }
    }
    return operations;
  }
}
