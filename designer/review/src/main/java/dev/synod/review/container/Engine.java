package dev.synod.review.container;

import java.util.regex.Pattern;

/** An engine whose container images can be reviewed. */
public enum Engine {
  POSTGRESQL(
      "PostgreSQL",
      "postgres|postmaster|pg_ctl|patroni",
      "pg_dump|pg_basebackup|postgres-backup|pgbackup|pg_back|wal-g|pgbackrest"),
  MYSQL("MySQL", "mysqld(_safe)?", "mysqldump|xtrabackup|mydumper|mysql-(cron-)?backup"),
  MARIADB(
      "MariaDB",
      "mysqld(_safe)?|mariadbd",
      "mysqldump|mariadb-dump|maria(db-)?backup|mysql-(cron-)?backup"),
  MONGODB("MongoDB", "mongod", "mongodump|mongo(db)?-backup"),
  REDIS("Redis", "(redis|valkey)-(stack-)?(server|sentinel)", "--rdb|bgsave|dump\\.rdb"),
  KAFKA("Kafka", "kafka-server-start(\\.sh)?|run", "kafka-backup"),
  CASSANDRA("Cassandra", "cassandra", "nodetool|medusa"),
  COCKROACHDB("CockroachDB", "start|start-single-node", "backup into"),
  ETCD("etcd", "etcd", "snapshot save"),
  ZOOKEEPER("ZooKeeper", "zkServer\\.sh|run", "zookeeper-backup");

  private final String title;
  private final Pattern server;
  private final Pattern backupTool;

  Engine(String title, String server, String backupTool) {
    this.title = title;
    this.server = Pattern.compile(server + "|(docker-)?entrypoint\\.sh|run\\.sh");
    this.backupTool = Pattern.compile(backupTool, Pattern.CASE_INSENSITIVE);
  }

  String title() {
    return title;
  }

  boolean isServer(String program) {
    return server.matcher(SlashPaths.name(program)).matches();
  }

  boolean isBackedUpBy(String command) {
    return backupTool.matcher(command).find();
  }
}
