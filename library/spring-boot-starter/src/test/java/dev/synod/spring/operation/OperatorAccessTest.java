package dev.synod.spring.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.AbstractApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Which settings of the operations endpoint an application starts with. */
@Large
class OperatorAccessTest {

  private static final String WRITABLE = "management.endpoint.synod.access=unrestricted";

  private static <R extends AbstractApplicationContextRunner<R, ?, ?>> R exposed(R runner) {
    return runner
        .withInitializer(context ->
            context.getEnvironment().setConversionService(new ApplicationConversionService()))
        .withConfiguration(AutoConfigurations.of(Applications.configurationsAnd()))
        .withBean(
            DriverManagerDataSource.class,
            () -> new DriverManagerDataSource(Applications.newDatabase()))
        .withPropertyValues("management.endpoints.web.exposure.include=*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        WRITABLE,
        "management.endpoints.access.default=unrestricted",
        "management.endpoint.synod.enabled=true",
        WRITABLE + ",synod.operations.role= ",
        WRITABLE + ",management.server.port=0",
        WRITABLE + ",synod.operations.role=OPERATOR,synod.operations.skip-role-check=true"
      })
  void writeAccessNeedsEitherARoleOrTheOptOut(String settings) {
    exposed(new WebApplicationContextRunner())
        .withPropertyValues(settings.split(",", -1))
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("StartRefusedException")
                .hasMessageContaining("role"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "management.endpoint.synod.access=read-only",
        WRITABLE + ",management.endpoints.access.max-permitted=read-only",
        WRITABLE + ",management.server.port=-1",
        WRITABLE
            + ",management.endpoints.web.exposure.exclude=synod,spring.jmx.enabled=true"
            + ",management.endpoints.jmx.exposure.include=*"
      })
  void withoutWriteAccessOverHttpNoRoleIsNeeded(String settings) {
    exposed(new WebApplicationContextRunner())
        .withPropertyValues(settings.split(",", -1))
        .run(context -> {
          // Even if something else exposed the operation, it would reject everyone.
          OperationsEndpoint endpoint = context.getBean(OperationsEndpoint.class);
          assertThat(
                  endpoint.decide(SecurityContext.NONE, "force", "saga/a/1", "1", "x").getStatus())
              .isEqualTo(403);
        });
  }

  @Test
  void aReactiveApplicationIsCheckedToo() {
    exposed(new ReactiveWebApplicationContextRunner())
        .withPropertyValues(WRITABLE)
        .run(context -> assertThat(context).getFailure().hasMessageContaining("no operator role"));
  }

  @Test
  void aReactiveApplicationHasNoRolesWithoutSpringSecurity() {
    AccessCheck check =
        new AccessCheck(
            new OperationProperties("OPERATOR", false), Access.UNRESTRICTED, true, false);
    assertThatExceptionOfType(StartRefusedException.class)
        .isThrownBy(check::afterSingletonsInstantiated)
        .withMessageContaining("without Spring Security");
  }
}
