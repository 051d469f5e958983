package dev.synod.bench.review;

import java.nio.file.Path;
import tools.jackson.databind.json.JsonMapper;

/** The baseline of a review: a new JVM that reads the plan into a Jackson tree and stops. */
public final class ParsedPlan {

  private ParsedPlan() {}

  /** Takes the path of the plan, and prints the number of its resources. */
  public static void main(String[] arguments) {
    System.out.println(
        JsonMapper.shared().readTree(Path.of(arguments[0])).path("resource_changes").size());
  }
}
