package dev.synod.mcp.install;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The project cannot be set up. The cause, if any, is why a file could not be read or written. */
public final class InstallException extends RuntimeException {

  private static final long serialVersionUID = 1;

  InstallException(String message) {
    this(message, null);
  }

  InstallException(String message, @Nullable IOException cause) {
    super(message, cause);
  }
}
