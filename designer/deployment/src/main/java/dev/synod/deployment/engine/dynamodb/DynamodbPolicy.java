package dev.synod.deployment.engine.dynamodb;

import static dev.synod.deployment.text.JsonText.object;

import dev.synod.deployment.engine.dynamodb.DynamodbRequest.Verb;
import dev.synod.deployment.text.JsonText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The IAM policy that allows the requests of some statements, and no others. */
final class DynamodbPolicy {

  private DynamodbPolicy() {}

  /**
   * IAM authorizes each action of a transaction as if it were a request of its own. The module
   * replaces {@code ENVIRONMENT}, and removes the statement for tables without an environment.
   *
   * @param records the table of idempotency records
   */
  static String of(List<DynamodbStatement> statements, String records, List<String> regions) {
    Map<String, Set<Verb>> tables = new LinkedHashMap<>();
    for (DynamodbStatement statement : statements) {
      statement.reads().forEach(read -> allow(tables, read.target().table(), read.verb()));
      statement.actions().forEach(action -> allow(tables, action.target().table(), action.verb()));
      if (statement.isSortedRead()) {
        allow(tables, statement.reads().getFirst().target().table(), Verb.QUERY);
      }
      switch (statement.retries()) {
        case HARMLESS -> {}
        case RECORD_IN_TRANSACTION -> allow(tables, records, Verb.GET, Verb.PUT);
        case RECORD_FIRST -> allow(tables, records, Verb.GET, Verb.PUT, Verb.DELETE);
      }
    }
    List<Map<String, Object>> grants = new ArrayList<>();
    tables.forEach((table, verbs) -> grants.add(grant(table, verbs, regions)));
    grants.add(withoutEnvironment(tables.keySet()));
    return JsonText.of(object("Version", "2012-10-17", "Statement", grants)) + "\n";
  }

  /** Applications that attach the file as it is may send requests of their own. */
  private static Map<String, Object> withoutEnvironment(Set<String> tables) {
    return object(
        "Sid",
        "NoEnvironment",
        "Effect",
        "Allow",
        "Action",
        Stream.of(Verb.values()).map(verb -> "dynamodb:" + verb.operation()).toList(),
        "Resource",
        tables.stream()
            .flatMap(table -> Stream.of(table, table + ".restored"))
            .map(table -> "arn:aws:dynamodb:*:*:table/" + table)
            .toList());
  }

  private static void allow(Map<String, Set<Verb>> tables, String table, Verb... verbs) {
    tables.computeIfAbsent(table, any -> EnumSet.noneOf(Verb.class)).addAll(List.of(verbs));
  }

  private static Map<String, Object> grant(String table, Set<Verb> verbs, List<String> regions) {
    return object(
        "Effect",
        "Allow",
        "Action",
        verbs.stream().map(verb -> "dynamodb:" + verb.operation()).toList(),
        "Resource",
        regions.stream()
            .map(region -> "arn:aws:dynamodb:%s:*:table/%s.ENVIRONMENT".formatted(region, table))
            .toList());
  }
}
