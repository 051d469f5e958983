package dev.synod.cli.hunt.runner;

import java.util.List;
import java.util.Map;

/**
 * How to run the tests of a project.
 *
 * @param arguments further arguments of Maven or Gradle
 * @param properties the system properties of the hunt
 */
public record TestRun(
    TestSelection tests, List<String> arguments, Map<String, String> properties) {}
