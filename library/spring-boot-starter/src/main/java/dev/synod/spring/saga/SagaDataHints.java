package dev.synod.spring.saga;

import dev.synod.patterns.saga.Sagas;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;

/** Lets a native image read and write the data of sagas, which are records of the application. */
final class SagaDataHints implements BeanRegistrationAotProcessor {

  private static final BindingReflectionHintsRegistrar RECORDS =
      new BindingReflectionHintsRegistrar();

  @Override
  public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
    Class<?> data = bean.getBeanType().as(Sagas.class).getGeneric(0).resolve();
    return data == null
        ? null
        : (generation, code) ->
            RECORDS.registerReflectionHints(generation.getRuntimeHints().reflection(), data);
  }
}
