package dev.synod.junit.hunt.call;

import dev.synod.core.api.Internal;
import dev.synod.junit.spring.Reflection;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * What a test had bound to its thread when it made a call.
 *
 * @param user the Authentication of Spring Security, as {@code @WithMockUser} sets it
 * @param inRequest whether beans of request scope could be used
 */
@Internal
public record Caller(@Nullable Object user, boolean inRequest) {

  static final Caller NOBODY = new Caller(null, false);

  private static final String HOLDER =
      "org.springframework.security.core.context.SecurityContextHolder";

  private static final boolean SECURITY = ClassUtils.isPresent(HOLDER, null);

  private static final boolean SERVLETS =
      ClassUtils.isPresent("org.springframework.web.context.WebApplicationContext", null)
          && ClassUtils.isPresent("jakarta.servlet.ServletContext", null);

  /** Returns the live objects of the calling thread. */
  static Caller current() {
    return new Caller(
        SECURITY
            ? Reflection.call(
                Reflection.get(Reflection.require(HOLDER), "getContext"), "getAuthentication")
            : null,
        SERVLETS && Servlets.inRequest());
  }

  Caller copy(Copier copier) {
    return new Caller(copier.copy("user", user), inRequest);
  }

  /** Binds the objects to the calling thread, which a pool may have used for another request. */
  void bind(ApplicationContext context) {
    if (SECURITY) {
      Reflection.call(Reflection.require(HOLDER), "setContext", securityContext(user));
    }
    if (inRequest) {
      Servlets.beginRequest(context);
    }
  }

  static Object securityContext(@Nullable Object user) {
    Object security = Reflection.get(Reflection.require(HOLDER), "createEmptyContext");
    if (user != null) {
      Reflection.call(security, "setAuthentication", user);
    }
    return security;
  }

  /** A class of its own, which is loaded only if the application has servlets. */
  private static final class Servlets {

    static boolean inRequest() {
      return RequestContextHolder.getRequestAttributes() != null;
    }

    static void beginRequest(ApplicationContext context) {
      var request =
          new MockHttpServletRequest(
              context instanceof WebApplicationContext web ? web.getServletContext() : null);
      RequestContextHolder.setRequestAttributes(
          new ServletRequestAttributes(request, new MockHttpServletResponse()));
    }
  }
}
