package dev.synod.junit.spring;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Gives a simulated thread what Spring's test support binds to the thread of an ordinary test: the
 * authenticated user, and a servlet request for beans of request scope.
 */
final class ThreadContext {

  private static final String SECURITY =
      "org.springframework.security.core.context.SecurityContextHolder";

  /** MockMvc reads the user from this holder, which also sets the other. */
  private static final String TEST_SECURITY =
      "org.springframework.security.test.context.TestSecurityContextHolder";

  private static final @Nullable Class<?> HOLDER = Reflection.type(SECURITY).orElse(null);
  private static final @Nullable Class<?> TEST_HOLDER = Reflection.type(TEST_SECURITY).orElse(null);
  private static final boolean WEB =
      Reflection.type("org.springframework.web.context.request.RequestContextHolder").isPresent();

  private final @Nullable Object user;
  private final boolean inRequest;

  private ThreadContext(@Nullable Object user, boolean inRequest) {
    this.user = user;
    this.inRequest = inRequest;
  }

  /** Returns the context of the calling thread. */
  static ThreadContext capture() {
    return new ThreadContext(
        HOLDER == null
            ? null
            : Reflection.call(Reflection.get(HOLDER, "getContext"), "getAuthentication"),
        WEB && Servlets.inRequest());
  }

  /** Returns this context for threads that bring users of their own. */
  ThreadContext withoutUser() {
    return new ThreadContext(null, inRequest);
  }

  /** Returns work that runs in this context, and in a servlet request of its own. */
  <T> Callable<T> around(ApplicationContext application, Callable<T> work) {
    return () -> {
      if (HOLDER != null && user != null) {
        Object security = Reflection.get(HOLDER, "createEmptyContext");
        Reflection.call(security, "setAuthentication", user);
        Reflection.call(TEST_HOLDER == null ? HOLDER : TEST_HOLDER, "setContext", security);
      }
      if (inRequest) {
        Servlets.beginRequest(application);
      }
      return work.call();
    };
  }

  /** A class of its own, which is loaded only if the application has Spring's web module. */
  private static final class Servlets {

    static boolean inRequest() {
      return RequestContextHolder.getRequestAttributes() != null;
    }

    /** The servlet types are in javax before Spring 6, so the signatures are not linked. */
    static void beginRequest(ApplicationContext application) throws ReflectiveOperationException {
      Object servlets =
          application instanceof WebApplicationContext
              ? Reflection.call(application, "getServletContext")
              : null;
      Object request =
          servlets == null
              ? MockHttpServletRequest.class.getConstructor().newInstance()
              : Reflection.create(MockHttpServletRequest.class, servlets);
      Object response = MockHttpServletResponse.class.getConstructor().newInstance();
      RequestContextHolder.setRequestAttributes(
          Reflection.create(ServletRequestAttributes.class, request, response));
    }
  }
}
