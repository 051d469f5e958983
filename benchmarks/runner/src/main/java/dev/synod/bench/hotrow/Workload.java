package dev.synod.bench.hotrow;

/** The same work on one row as a pgbench script and as requirements. */
enum Workload {
  STATEMENT(
      "UPDATE seats SET quantity = quantity - 1 WHERE id = 1;",
      "ops: [{id: take, kind: write, rate: {clients: 1}, keySkew: {zipf: 0, keys: 1}}]",
      ""),

  /** The statements of a request with an idempotency key: claim, effect and result. */
  IDEMPOTENT(
      """
      BEGIN;
      INSERT INTO requests DEFAULT VALUES RETURNING id \\gset
      UPDATE seats SET quantity = quantity - 1 WHERE id = 1 AND quantity - 1 >= 0;
      UPDATE requests SET result = 'done' WHERE id = :id;
      COMMIT;
      """,
      """
      never: [negative],
            ops: [{id: take, kind: rmw, rate: {clients: 1}, keySkew: {zipf: 0, keys: 1}}]\
      """,
      ""),

  TRANSACTION(
      """
      BEGIN;
      UPDATE seats SET quantity = quantity - 1 WHERE id = 1;
      INSERT INTO requests (result) VALUES ('payment');
      INSERT INTO requests (result) VALUES ('order');
      COMMIT;
      """,
      """
      ops: [{id: take, kind: write, rate: {clients: 1}, keySkew: {zipf: 0, keys: 1}},
            {id: add, kind: insert, rate: {clients: 2}}]\
      """,
      """
      transactions:
        - id: checkout
          steps:
            - {dataClass: seats, op: take}
            - {dataClass: seats, op: add}
            - {dataClass: seats, op: add}
          isolation: none
          atomicity: required
      """);

  static final String SCHEMA =
      """
      CREATE TABLE seats (id int PRIMARY KEY, quantity bigint NOT NULL);
      INSERT INTO seats VALUES (1, 1000000000);
      CREATE TABLE requests (id bigserial PRIMARY KEY, result text);
      """;

  final String script;

  /** The keys of the data class that describe its operations. */
  final String operations;

  final String transactions;

  Workload(String script, String operations, String transactions) {
    this.script = script;
    this.operations = operations;
    this.transactions = transactions;
  }
}
