package dev.synod.spring.property;

import dev.synod.spring.StartRefusedException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns about unknown properties, which may belong to a newer version after a rollback.
 *
 * <p>Only a typing error fails the startup, because ignoring {@code synod.store.ulr} would put the
 * locks into another store. It cannot be a newer property: no version has two names that are one
 * edit apart, which {@code KnownPropertyTest} verifies.
 */
final class UnknownProperties {

  private static final Logger LOG = LoggerFactory.getLogger(UnknownProperties.class);
  static final ConfigurationPropertyName SYNOD = ConfigurationPropertyName.of("synod");

  private final List<KnownProperty> known = KnownProperty.all();
  private final Set<ConfigurationPropertyName> reported = new HashSet<>();
  private final Iterable<ConfigurationPropertySource> sources;

  UnknownProperties(Environment environment) {
    this.sources = ConfigurationPropertySources.get(environment);
  }

  /** Reports the unknown names, except for those that are known under an alias. */
  void report(Set<ConfigurationPropertyName> aliased) {
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource names) {
        names.stream()
            .filter(name -> SYNOD.isAncestorOf(name) && !aliased.contains(name))
            .forEach(name -> check(name, source));
      }
    }
  }

  private void check(ConfigurationPropertyName name, ConfigurationPropertySource source) {
    boolean variable = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
    // The command and the JUnit extension also read environment variables and system properties.
    boolean shared = variable || !new UnboundElementsSourceFilter().apply(source);
    if (known.stream()
            .anyMatch(each ->
                variable ? each.matchesVariable(name, this::hasSection) : each.matches(name))
        || (shared && known.stream().noneMatch(each -> each.sharesSection(name)))) {
      return;
    }
    Optional<ConfigurationPropertyName> similar =
        known.stream().flatMap(each -> each.resembling(name).stream()).findFirst();
    String hint = similar.map(" Did you mean %s?"::formatted).orElse("");
    if (!shared && similar.filter(intended -> isTypingError(name, intended)).isPresent()) {
      throw new StartRefusedException(
          "Unknown property %s.%s".formatted(name, hint), "Correct or remove the property.", null);
    }
    if (reported.add(name)) {
      LOG.warn(
          "Ignoring {}, which this version of Synod does not know. It is misspelled, or belongs to"
              + " a newer version.{}",
          name,
          hint);
    }
  }

  private boolean hasSection(ConfigurationPropertyName section) {
    return StreamSupport.stream(sources.spliterator(), false)
        .anyMatch(source ->
            source instanceof IterableConfigurationPropertySource names
                && names.stream().anyMatch(section::isAncestorOf));
  }

  /** A name that extends a known one, such as its plural, is a plausible newer property. */
  private boolean isTypingError(
      ConfigurationPropertyName name, ConfigurationPropertyName intended) {
    return !name.getLastElement(Form.UNIFORM).startsWith(intended.getLastElement(Form.UNIFORM))
        && StreamSupport.stream(sources.spliterator(), false)
            .allMatch(source -> source.getConfigurationProperty(intended) == null);
  }
}
