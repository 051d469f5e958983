package dev.synod.boot;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.spring.saga.TransactionalStepGuard;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** Slices do not scan configuration classes. */
@Configuration(proxyBeanMethods = false)
class Beans {

  @Bean
  Sagas<Shop.Order> orders(
      Leases leases, SagaOptions options, TransactionalStepGuard guard, Stock stock) {
    Saga<Shop.Order> saga =
        Saga.of("order", Shop.Order.class)
            .step(
                "reserve",
                guard.action(order -> stock.add("saga reserved")),
                guard.compensation(order -> stock.add("saga released")))
            .pivot(
                "charge",
                (order, key) -> {
                  throw new StepRefusedException("no card");
                });
    return new Sagas<>(leases, options, saga, List.of());
  }

  @Bean
  SecurityFilterChain security(HttpSecurity http) throws Exception {
    return http.csrf(csrf -> csrf.disable())
        .httpBasic(Customizer.withDefaults())
        .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
        .build();
  }

  @Bean
  InMemoryUserDetailsManager users() {
    return new InMemoryUserDetailsManager(
        User.withUsername("customer").password("{noop}secret").roles("CUSTOMER").build(),
        User.withUsername("operator").password("{noop}secret").roles("OPERATOR").build());
  }
}
