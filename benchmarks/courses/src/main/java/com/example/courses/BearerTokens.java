package com.example.courses;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/** Authenticates a request. Its principal is the ID of the member. */
final class BearerTokens extends OncePerRequestFilter {

  static final String SCHEME = "Bearer ";

  private final Login.Repository logins;

  BearerTokens(Login.Repository logins) {
    this.logins = logins;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
        .filter(header -> header.startsWith(SCHEME))
        .flatMap(header -> logins.findByToken(header.substring(SCHEME.length())))
        .map(login -> new UsernamePasswordAuthenticationToken(login.memberId, null, List.of()))
        .ifPresent(SecurityContextHolder.getContext()::setAuthentication);
    chain.doFilter(request, response);
  }
}
