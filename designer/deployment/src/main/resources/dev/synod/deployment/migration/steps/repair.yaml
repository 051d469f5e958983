# Steps that add standbys to a running PostgreSQL server. Step explains the keys.
role:
  title: Allow replication connections
  condition: >-
    `REPLICATION_PASSWORD` is exported with a new password, and `PGPORT` with the port of the
    server. `listen_addresses` includes an address that the standbys can reach, and `pg_hba.conf` has
    the line `host replication synod_standby ADDRESS/32 scram-sha-256` for each of them.
  commands:
    - on: "{{old-host}}"
      text: |
        psql -Xq -v ON_ERROR_STOP=1 <<'SQL'
        \set password `printenv REPLICATION_PASSWORD`
        SET password_encryption = 'scram-sha-256';
        CREATE ROLE synod_standby LOGIN REPLICATION PASSWORD :'password';
        SELECT pg_reload_conf();
        SQL
  check:
    on: "{{old-host}}"
    text: psql -XAtc "SELECT current_setting('max_wal_senders')::int > 2 FROM pg_roles WHERE rolname = 'synod_standby'"
  answer: t
  back: >-
    Drop the role.
  backCommands:
    - {on: "{{old-host}}", text: psql -Xc 'DROP ROLE synod_standby'}

clone:
  title: Clone the server to {{new-standbys}}
  condition: >-
    Each new node is in an availability zone of its own. It has the primary's operating system
    release, PostgreSQL {{version}}, extensions and configuration files, and its server is stopped.
    `PGDATA` is its empty data directory, `STANDBY` is a unique name such as `standby1`, and
    `REPLICATION_PASSWORD` is set as before. Set `max_slot_wal_keep_size` on the primary, so that a
    stopped standby cannot fill its disk. Outside Debian and Ubuntu, replace the last command.
  commands:
    - on: "{{nodes}}"
      text: |
        PGPASSWORD=$REPLICATION_PASSWORD pg_basebackup -D "${PGDATA:?}" -R -c fast -C -S "${STANDBY:?}" \
          -d "{{old-address}} user=synod_standby application_name=$STANDBY"
        pg_ctlcluster {{version}} main start
  check:
    on: "{{old-host}}"
    text: psql -XAtc "SELECT count(*) FROM pg_stat_replication WHERE usename = 'synod_standby' AND state = 'streaming'"
  answer: "{{missing}}"
  back: >-
    Stop each new standby, and drop its replication slot.
  backCommands:
    - {on: "{{nodes}}", text: 'pg_ctlcluster {{version}} main stop'}
    - {on: "{{old-host}}", text: "psql -Xc \"SELECT pg_drop_replication_slot('${STANDBY:?}')\""}

synchronous:
  title: Make commits wait for a standby
  condition: >-
    No role or database lowers `synchronous_commit`. Each commit then takes one more round trip.
    **Commits hang while too few standbys
    respond**{{^spare}}, so a standby failure stops writes until you repair it or roll this step
    back. One more standby avoids that{{/spare}}. The commands print the previous values, and change
    nothing unless enough standbys are streaming.
  commands:
    - on: "{{old-host}}"
      text: |
        psql -Xq -v ON_ERROR_STOP=1 <<'SQL'
        SHOW synchronous_standby_names;
        SHOW synchronous_commit;
        SELECT format('ALTER SYSTEM SET synchronous_standby_names = %L',
            'ANY {{acknowledgments}} (' || string_agg(DISTINCT '"' || replace(application_name, '"', '""') || '"', ', ') || ')'),
          CASE WHEN current_setting('synchronous_commit') <> 'remote_apply' THEN 'ALTER SYSTEM SET synchronous_commit = on' END
        FROM pg_stat_replication LEFT JOIN pg_replication_slots ON active_pid = pid
        WHERE state = 'streaming' AND replay_lsn IS NOT NULL AND slot_type IS DISTINCT FROM 'logical'
        HAVING count(*) >= {{standbys}} \gexec
        SELECT pg_reload_conf();
        SQL
  check:
    on: "{{old-host}}"
    text: psql -XAtc "SELECT count(*) >= {{standbys}} FROM pg_stat_replication WHERE sync_state = 'quorum'"
  answer: t
  back: >-
    Reset both settings, which also releases the commits that wait. If you had changed them with
    `ALTER SYSTEM` before, restore the printed values.
  backCommands:
    - on: "{{old-host}}"
      text: psql -X -c 'ALTER SYSTEM RESET synchronous_standby_names' -c 'ALTER SYSTEM RESET synchronous_commit' -c 'SELECT pg_reload_conf()'
