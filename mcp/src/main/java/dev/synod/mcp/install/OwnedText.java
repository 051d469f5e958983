package dev.synod.mcp.install;

import dev.synod.mcp.install.Change.Action;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An agent or a skill in a project. Its last line holds the checksum of the rest, so any version of
 * Synod, in any clone of the project, can tell whether the user has edited it.
 */
final class OwnedText {

  private static final String MARK = "<!-- Installed by synod mcp install. Checksum: ";
  private static final Pattern MARKED = Pattern.compile("\n" + MARK + "([0-9a-f]+) -->");
  private static final int CHECKSUM_BYTES = 8;

  private OwnedText() {}

  /**
   * Plans the installation of a text.
   *
   * @param found the file's content, or null if it does not exist
   */
  static Change install(String path, @Nullable String found, String text, boolean force) {
    String wanted = marked(text);
    if (found == null) {
      return new Change(path, Action.CREATE, wanted, List.of());
    }
    // Git and editors convert line endings and add byte order marks, which are not edits.
    String present = found.replace("\r\n", "\n").replaceFirst("^\uFEFF", "");
    if (present.strip().equals(wanted.strip())) {
      return new Change(path, Action.UNCHANGED, found, List.of());
    }
    Matcher mark = MARKED.matcher(present);
    boolean installed = mark.find();
    String checksum = installed ? mark.group(1) : checksum(text);
    String body = mark.replaceFirst("");
    if (!force && !checksum(body).equals(checksum)) {
      String reason = installed ? "The file was edited." : "Synod did not install this file.";
      return new Change(path, Action.SKIP, found, List.of(reason + " --force replaces it."));
    }
    List<String> difference = LineDifference.between(body.strip(), text.strip());
    return new Change(
        path,
        Action.UPDATE,
        (found.startsWith("\uFEFF") ? "\uFEFF" : "")
            + (found.contains("\r\n") ? wanted.replace("\n", "\r\n") : wanted),
        difference.isEmpty() ? List.of("+ the checksum line") : difference);
  }

  /** Whether Synod installed a text, which the user may have edited since. */
  static boolean isInstalled(String text) {
    return MARKED.matcher(text).find();
  }

  private static String marked(String text) {
    return text.strip() + "\n\n" + MARK + checksum(text) + " -->\n";
  }

  private static String checksum(String text) {
    try {
      byte[] bytes = text.strip().getBytes(StandardCharsets.UTF_8);
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
      return HexFormat.of().formatHex(digest, 0, CHECKSUM_BYTES);
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException(missing);
    }
  }
}
