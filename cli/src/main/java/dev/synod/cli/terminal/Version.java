package dev.synod.cli.terminal;

import dev.synod.design.document.Resources;
import picocli.CommandLine.IVersionProvider;

/** The version of Synod, which the build writes into {@code version.txt}. */
public final class Version implements IVersionProvider {

  public static final String TEXT = Resources.text(Version.class, "version.txt").strip();

  @Override
  public String[] getVersion() {
    return new String[] {"synod " + TEXT};
  }
}
