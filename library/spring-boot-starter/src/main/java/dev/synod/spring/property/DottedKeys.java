package dev.synod.spring.property;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Lets the key of a map contain dots without brackets, as in {@code
 * synod.tasks.queues.Jobs.unnamed.attempts}. Spring would split such a key, so each property source
 * is followed by one that has the same values under the names with brackets.
 */
final class DottedKeys {

  private static final Logger LOG = LoggerFactory.getLogger(DottedKeys.class);

  private final List<KnownProperty> known = KnownProperty.all();

  /** Returns the names that now have an alias. */
  Set<ConfigurationPropertyName> addAliases(MutablePropertySources sources) {
    Set<ConfigurationPropertyName> aliased = new HashSet<>();
    for (PropertySource<?> source : sources.stream().toList()) {
      // In the name of an environment variable, a dot cannot be told from a hyphen.
      if (!(source instanceof SystemEnvironmentPropertySource)
          && ConfigurationPropertySource.from(source)
              instanceof IterableConfigurationPropertySource names) {
        Map<String, Object> aliases = new LinkedHashMap<>();
        for (ConfigurationPropertyName name : names) {
          Optional<String> alias = alias(name);
          ConfigurationProperty value =
              alias.isEmpty() ? null : names.getConfigurationProperty(name);
          if (value != null) {
            report(name, alias.orElseThrow(), sources);
            aliases.put(
                alias.orElseThrow(), OriginTrackedValue.of(value.getValue(), value.getOrigin()));
            aliased.add(name);
          }
        }
        if (!aliases.isEmpty()) {
          String name = source.getName();
          sources.addAfter(name, new OriginTrackedMapPropertySource(name + " (synod)", aliases));
        }
      }
    }
    return aliased;
  }

  /** A key that extends a configured key may be an invented section of that key instead. */
  private void report(
      ConfigurationPropertyName name, String alias, MutablePropertySources sources) {
    ConfigurationPropertyName bracketed = ConfigurationPropertyName.of(alias);
    int shared = 0;
    while (shared < bracketed.getNumberOfElements()
        && name.getElement(shared, Form.ORIGINAL).contains(".")
            == bracketed.getElement(shared, Form.ORIGINAL).contains(".")) {
      shared++;
    }
    ConfigurationPropertyName shorter = name.chop(shared + 1);
    if (isConfigured(shorter, sources)) {
      LOG.warn(
          "Reading {} as {}, so it does not apply to {}. If that is intended, write the brackets."
              + " Otherwise, the name is misspelled.",
          name,
          alias,
          shorter);
    } else {
      LOG.info("Reading {} as {}", name, alias);
    }
  }

  private boolean isConfigured(ConfigurationPropertyName section, MutablePropertySources sources) {
    return sources.stream()
        .map(source -> ConfigurationPropertySource.from(source))
        .flatMap(source ->
            source instanceof IterableConfigurationPropertySource names
                ? names.stream()
                : Stream.empty())
        .filter(section::isAncestorOf)
        .anyMatch(name -> known.stream().anyMatch(each -> each.matches(name)));
  }

  private Optional<String> alias(ConfigurationPropertyName name) {
    return !UnknownProperties.SYNOD.isAncestorOf(name)
            || known.stream().anyMatch(each -> each.matches(name))
        ? Optional.empty()
        : known.stream().flatMap(each -> match(each.elements(), name, 0).stream()).findFirst();
  }

  /** Matches the elements of a name from an index, and returns them with brackets around keys. */
  private Optional<String> match(List<String> pattern, ConfigurationPropertyName name, int from) {
    int length = name.getNumberOfElements();
    if (pattern.isEmpty() || from == length) {
      return pattern.isEmpty() && from == length ? Optional.of("") : Optional.empty();
    }
    List<String> rest = pattern.subList(1, pattern.size());
    String first = pattern.getFirst();
    if (!first.equals(KnownProperty.ANY)) {
      return KnownProperty.uniform(first).equals(name.getElement(from, Form.UNIFORM))
          ? match(rest, name, from + 1).map(tail -> (from == 0 ? "" : ".") + first + tail)
          : Optional.empty();
    }
    // Spring accepts dots in a last key, whose value is a single one.
    StringJoiner key = new StringJoiner(".", "[", "]");
    for (int last = from; last < length && !rest.isEmpty(); last++) {
      if (last > from && resemblesInnerMap(name, last)) {
        break;
      }
      key.add(name.getElement(last, Form.ORIGINAL));
      Optional<String> tail = match(rest, name, last + 1);
      if (tail.isPresent()) {
        return Optional.of(key + tail.get());
      }
    }
    return Optional.empty();
  }

  /** An unknown property of {@code synod.calls.a.endpoints.b} must not define another service. */
  private boolean resemblesInnerMap(ConfigurationPropertyName name, int index) {
    return known.stream()
        .anyMatch(each -> each.hasInnerMapLike(name, name.getElement(index, Form.UNIFORM)));
  }
}
