package dev.synod.spring;

import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.task.Tasks;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.util.ClassUtils;

/** Lets a native image read and write saga data and task payloads, the application's records. */
final class StoredRecordHints implements BeanRegistrationAotProcessor {

  private static final BindingReflectionHintsRegistrar RECORDS =
      new BindingReflectionHintsRegistrar();

  @Override
  public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
    Type[] records =
        Stream.of(Sagas.class, Tasks.class, QueueSchedules.class)
            .map(holder -> bean.getBeanType().as(holder).getGeneric(0).resolve())
            .filter(Objects::nonNull)
            .toArray(Type[]::new);
    return records.length == 0
        ? null
        : (generation, code) ->
            RECORDS.registerReflectionHints(
                generation.getRuntimeHints().reflection(), withSubtypes(records));
  }

  /** Adds the permitted subclasses of reachable sealed types, which Spring does not follow. */
  private static Type[] withSubtypes(Type[] types) {
    ReflectionHints reachable = new ReflectionHints();
    RECORDS.registerReflectionHints(reachable, types);
    Stream<Class<?>> subtypes =
        reachable
            .typeHints()
            .<Class<?>>map(hint -> ClassUtils.resolveClassName(hint.getType().getName(), null))
            .filter(type -> type.isSealed() && !type.isEnum())
            .flatMap(type -> Stream.of(type.getPermittedSubclasses()));
    Type[] all = Stream.concat(Stream.of(types), subtypes).distinct().toArray(Type[]::new);
    return all.length == types.length ? all : withSubtypes(all);
  }
}
