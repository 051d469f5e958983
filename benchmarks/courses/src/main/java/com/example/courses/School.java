package com.example.courses;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;

/** The application. */
@SpringBootApplication
@EnableWebSecurity
@EnableJpaRepositories(considerNestedRepositories = true)
class School {

  @Bean
  PasswordEncoder passwordEncoder(@Value("${school.bcrypt-strength:10}") int strength) {
    return new BCryptPasswordEncoder(strength);
  }

  @Bean
  SecurityFilterChain security(HttpSecurity http, Login.Repository logins) {
    return http.csrf(csrf -> csrf.disable())
        .sessionManagement(each -> each.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        .exceptionHandling(each ->
            each.authenticationEntryPoint(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED)))
        .addFilterBefore(new BearerTokens(logins), AnonymousAuthenticationFilter.class)
        .authorizeHttpRequests(each ->
            each.requestMatchers(HttpMethod.POST, "/members", "/logins")
                .permitAll()
                .anyRequest()
                .authenticated())
        .build();
  }
}
