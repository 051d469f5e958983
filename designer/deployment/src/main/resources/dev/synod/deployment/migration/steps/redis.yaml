# Steps that move one server of Redis. Step explains the keys.
set-up:
  title: Set up @cluster@
  condition: The machines of [README.md](README.md) are ordered, and reach @old@.
  instead: Follow the README from its top to the end of "Is all well?" of `@cluster@`.
  check: {on: "@first@", text: sh ../cli.sh PING}
  answer: PONG
  back: Give the machines back.

obstacles:
  title: Look for obstacles
  condition: >-
    If @old@ has a password, `OLD_PASSWORD` and perhaps `OLD_USER` are exported, for a user who may do everything. No
    Sentinel watches that server.
  instead: This step only reads.
  check: {on: "@first@", text: sh obstacles.sh @kind@}
  back: Nothing has changed.

follow:
  title: Let the new servers follow the old one
  condition: >-
    Nobody uses them yet. @old@ reaches `@first@` by that name on port 6380, which is without TLS until the last step. It has
    free memory for a snapshot. The Sentinels would undo this, so they stop.
  commands:
    - {on: "@all@", text: "[ ! -e /etc/redis/sentinel.conf ] || systemctl stop redis-sentinel"}
    - {on: "@first@", text: sh follow-old.sh}
  check:
    on: "@first@"
    text: |
      for machine in @all-words@; do
        sh ../cli.sh -h $machine INFO replication
      done | grep -c master_link_status:up
  answer: "@servers@"
  back: End the copy, and delete the copied keys.
  backCommands:
    - {on: "@first@", text: sh discard.sh}

lead:
  title: Let @first@ lead
  condition: >-
    **Writes fail from here until the service uses the new servers**, in the next step; reads go on. Have that ready, best as
    a setting that needs no deployment. The old server becomes a replica, which keeps the way back open.
  commands:
    - {on: "@first@", text: sh lead.sh new}
  check: {on: "@first@", text: "sh old.sh INFO replication | grep -o 'master_link_status:[a-z]*'"}
  answer: master_link_status:up
  back: Let the old server lead again. This waits until it has all writes.
  backCommands:
    - {on: "@first@", text: sh lead.sh old}
  loses: >-
    No acknowledged write, as long as the check succeeds. An older Redis cannot load a new full copy: if it restarts, falls
    100 MB behind, or the Sentinels promote another server, the way back is closed.

sentinels:
  title: Start the Sentinels, and switch the service
  condition: >-
    The service's client knows Sentinel, and has the user, password and certificate that
    [`operations.md`](@cluster@/operations.md) names. It uses only commands that the old server knows too.
  commands:
    - {on: "@all@", text: "[ ! -e /etc/redis/sentinel.conf ] || systemctl start redis-sentinel"}
    - {on: service, text: "@url@"}
  check: {on: "@first@", text: sh ../cli.sh -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME @cluster@}
  answer: |
    @first@
    6379
  back: Stop the Sentinels, give the service its former address, and go back over the step before.
  backCommands:
    - {on: "@all@", text: "[ ! -e /etc/redis/sentinel.conf ] || systemctl stop redis-sentinel"}
    - {on: service, text: "@old-url@"}

end:
  title: Let the old server go
  noReturn: true
  condition: The service has run well through its busiest time, and a backup of the README has been restored.
  commands:
    - on: "@first@"
      text: |
        sh old.sh CONFIG SET min-replicas-to-write 999
        sh old.sh REPLICAOF NO ONE
        sh ../cli.sh CONFIG SET port 0
        sh ../cli.sh CONFIG REWRITE
    - on: "@all@"
      text: "[ ! -e /etc/redis/sentinel.conf ] || sh ../cli.sh -p 26379 SENTINEL RESET @cluster@"
  check: {on: "@first@", text: "sh ../cli.sh INFO replication | grep -o 'connected_slaves:[0-9]*'"}
  answer: connected_slaves:@standbys@
  back: None. The old server refuses writes until it restarts; switch it off.
  loses: The old server lacks every write after this step.

trial:
  title: Copy the keys once, to learn how long it takes
  condition: >-
    The service works with a cluster: keys that one command, script or transaction uses have the same hash tag, such as
    `{user:17}`. It loads its scripts and functions itself. The service cannot log in to the cluster from now until the last
    step. Writes will fail for about twice the time that this prints.
  commands:
    - on: "@first@"
      text: |
        apt-get install -y python3-redis
        sh service.sh off
        time python3 keys.py copy
  check: {on: "@first@", text: "sh ../cli.sh CLUSTER INFO | grep -o 'cluster_state:[a-z]*'"}
  answer: cluster_state:ok
  back: Delete the copied keys.
  backCommands:
    - {on: "@first@", text: python3 keys.py discard}

copy:
  title: Stop the writes, and copy the keys
  condition: >-
    **Writes fail from here until the service uses the cluster**, in the next step; reads go on. Redis has no way to let a
    cluster follow a single server. The check counts the keys that the cluster lacks.
  commands:
    - on: "@first@"
      text: |
        [ -s replicas.txt ] || sh old.sh CONFIG GET min-replicas-to-write | tail -n 1 > replicas.txt
        sh old.sh CONFIG SET min-replicas-max-lag 10
        sh old.sh CONFIG SET min-replicas-to-write 999
        python3 keys.py copy
  check: {on: "@first@", text: python3 keys.py missing}
  answer: "0"
  back: Allow writes on the old server again.
  backCommands:
    - {on: "@first@", text: sh old.sh CONFIG SET min-replicas-to-write "$(cat replicas.txt)"}

open:
  title: Switch the service
  noReturn: true
  condition: >-
    The service has the user, password and certificate that [`operations.md`](@cluster@/operations.md) names. The old server
    refuses writes until it restarts: switch it off when nobody reads it any more.
  commands:
    - {on: "@first@", text: sh service.sh on}
    - {on: service, text: "@url@"}
  check: {on: "@first@", text: "sh ../cli.sh ACL GETUSER service | grep -x on"}
  answer: "on"
  back: Give the service its former address, and go back over the step before.
  loses: Every write that the cluster has taken.
