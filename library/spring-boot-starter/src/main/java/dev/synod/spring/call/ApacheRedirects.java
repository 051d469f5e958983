package dev.synod.spring.call;

import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder;

/**
 * Makes the Apache clients that Spring Boot builds report each exchange to {@link
 * FollowedRedirects}, because their responses do not show which request they answer.
 */
final class ApacheRedirects implements BeanPostProcessor {

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return bean instanceof HttpComponentsClientHttpRequestFactoryBuilder factories
        ? factories.withHttpClientCustomizer(ApacheRedirects::install)
        : bean;
  }

  private static void install(HttpClientBuilder client) {
    client.addExecInterceptorLast(
        "synod-redirects",
        (request, scope, chain) -> {
          ClassicHttpResponse response = chain.proceed(request, scope);
          FollowedRedirects.report(request.getMethod(), response.getCode());
          return response;
        });
  }
}
