package com.example.courses;

import java.util.Optional;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ResponseStatusException;

/** The answers to requests that the service does not carry out. */
@RestControllerAdvice
class Refusals {

  static <T> T found(Optional<T> row) {
    return row.orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
  }

  static void permit(boolean allowed) {
    if (!allowed) {
      throw new ResponseStatusException(HttpStatus.FORBIDDEN);
    }
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, otherwise);
    }
  }

  @ExceptionHandler({
    DataIntegrityViolationException.class,
    OptimisticLockingFailureException.class
  })
  ProblemDetail conflict() {
    return ProblemDetail.forStatus(HttpStatus.CONFLICT);
  }
}
