package dev.synod.inspection.sql;

import dev.synod.inspection.server.Schema.Bound;
import dev.synod.inspection.server.Schema.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds bounds of numbers in the definitions of {@code CHECK} constraints. */
public final class CheckConstraint {

  /** A column, a comparison and a number, with the casts and quotes that servers add. */
  private static final Pattern BOUND =
      Pattern.compile(
          "\\(*[\"`]?(\\w+)[\"`]?\\)?(?:::[\\w"
              + " ]+)?\\s*(>=|<=|>|<)\\s*\\(*'?(-?\\d{1,18})(?:\\.0+)?'?\\)?(?:::[\\w ]+)?\\)*");

  private static final Pattern AND = Pattern.compile("(?i) and ");
  private static final Pattern OTHER = Pattern.compile("(?i)\\b(or|not)\\b");

  private CheckConstraint() {}

  /**
   * The bounds that the constraint demands. Other conditions on the constants of one row need no
   * coordination, so nothing is lost without them.
   */
  public static List<Rule> bounds(String table, String name, String definition) {
    String condition = definition.replaceFirst("^CHECK ", "").replaceFirst(" NOT VALID$", "");
    List<Rule> bounds = new ArrayList<>();
    if (OTHER.matcher(condition).find()) {
      return bounds;
    }
    for (String part : AND.split(condition, -1)) {
      Matcher matcher = BOUND.matcher(part);
      if (matcher.matches()) {
        bounds.add(
            new Bound(
                table, matcher.group(1), matcher.group(2), Long.parseLong(matcher.group(3)), name));
      }
    }
    return bounds;
  }
}
