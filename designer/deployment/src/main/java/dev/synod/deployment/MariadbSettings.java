package dev.synod.deployment;

/**
 * The settings of MariaDB or MySQL, which are the same on each server of a cluster.
 *
 * @param copies how many replicas have a commit before it is acknowledged
 * @param mysql which of both
 */
record MariadbSettings(Cluster cluster, int copies, boolean mysql) {

  private static final String MARIADB_REPLICATION =
      """
      log_slave_updates = ON
      gtid_strict_mode = ON
      # What a replica has acknowledged is on its disk.
      sync_relay_log = 1
      rpl_semi_sync_slave_enabled = ON
      # After so many seconds without an answer, a connection is lost.
      slave_net_timeout = 10
      # A commit waits until a replica has it, before clients see it. After the timeout, in
      # milliseconds, it would go on without: so that is seven weeks.
      rpl_semi_sync_master_wait_point = AFTER_SYNC
      rpl_semi_sync_master_timeout = 4294967295
      """;

  private static final String MYSQL_REPLICATION =
      """
      gtid_mode = ON
      enforce_gtid_consistency = ON
      # What a replica has acknowledged is on its disk.
      sync_relay_log = 1
      plugin_load_add = semisync_source.so
      plugin_load_add = semisync_replica.so
      rpl_semi_sync_replica_enabled = ON
      # After so many seconds without an answer, a connection is lost.
      replica_net_timeout = 10
      # A commit waits until replicas have it, before clients see it. After the timeout, in
      # milliseconds, it would go on without: so that is seven weeks.
      rpl_semi_sync_source_wait_point = AFTER_SYNC
      rpl_semi_sync_source_timeout = 4294967295
      """;

  String text() {
    return """
    # Settings of each server of %s, which install.sh puts into %s.
    [mysqld]
    bind_address = *
    skip_name_resolve = ON

    # Only encrypted connections, but for those on the machine itself.
    require_secure_transport = ON
    ssl_ca = /etc/mysql/tls/ca.crt
    ssl_cert = /etc/mysql/tls/server.crt
    ssl_key = /etc/mysql/tls/server.key

    # An acknowledged commit is on this server's disk, and in the log for backups.
    innodb_flush_log_at_trx_commit = 1
    log_bin = binlog
    binlog_format = ROW
    sync_binlog = 1

    # Every query sees what is committed when it begins.
    transaction_isolation = READ-COMMITTED
    sql_mode = STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION
    # A transaction that waited for a lock too long leaves nothing behind.
    innodb_rollback_on_timeout = ON
    %s%s\
    """
        .formatted(
            cluster.name(),
            mysql ? "/etc/mysql/mysql.conf.d" : "/etc/mysql/mariadb.conf.d",
            mysql ? "# Copies all data, for backups.\nplugin_load_add = mysql_clone.so\n" : "",
            cluster.copies().size() == 1 ? "" : replication());
  }

  private String replication() {
    return """

    # Until take-over.sh or watch.sh makes the server the primary.
    read_only = ON
    %s\
    """
        .formatted(
            mysql
                ? "%srpl_semi_sync_source_wait_for_replica_count = %d\n"
                    .formatted(MYSQL_REPLICATION, copies)
                : MARIADB_REPLICATION);
  }
}
