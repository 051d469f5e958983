package dev.synod.spring.property;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.PropertyCheck;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Turns strict mode on before any bean is created, and off after the last one is destroyed. */
final class StrictModeActivation implements BeanFactoryPostProcessor, DisposableBean {

  private Scope enabled = Scope.NONE;

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    Binder binder = Binder.get(beans.getBean("environment", Environment.class));
    if (PropertyCheck.bind(binder, StrictProperties.class).strict()) {
      enabled = StrictMode.enable();
    }
  }

  @Override
  public void destroy() {
    enabled.close();
  }
}
