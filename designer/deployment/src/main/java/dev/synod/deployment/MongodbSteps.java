package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The commands that set up, repair, save and restore MongoDB, and the scripts that they call. */
record MongodbSteps(Cluster cluster) {

  /** The archives that are installed: the server, its shell, and the tools for backups. */
  private static final Map<String, String> ARCHIVES =
      new TreeMap<>(
          Map.of(
              "mongodb",
              "https://fastdl.mongodb.org/linux/mongodb-linux-x86_64-debian13-9.0.4.tgz",
              "mongosh",
              "https://downloads.mongodb.com/compass/mongosh-2.12.0-linux-x64.tgz",
              "tools",
              "https://fastdl.mongodb.org/tools/db/"
                  + "mongodb-database-tools-debian12-x86_64-100.17.0.tgz"));

  /** Options of a connection to one server of the same machine. */
  private static final String LOCAL = "directConnection=true&tls=true&tlsCAFile=ca.crt";

  private static final String ADMIN = "admin:$admin";

  private static final String INSTALL =
      """
      apt-get install -y libcurl4t64 libgssapi-krb5-2
      for archive in mongodb mongosh tools; do
        tar -xzf $archive.tgz -C /usr/local --strip-components=1 --no-same-owner \\
          --wildcards '*/bin/*'
      done
      useradd --system --home-dir /var/lib/mongodb mongodb
      install -d -o mongodb -m 700 /var/lib/mongodb /var/lib/mongodb-config /etc/mongodb
      . ./passwords
      cat server.key server.crt > server.pem
      echo "$key" > key
      sed -i "s/HOSTNAME/$(hostname)/" *.conf
      install -o mongodb -m 400 *.conf ca.crt server.pem key /etc/mongodb/
      sed -n "s/^$(hostname) /SET=/p" sets > /etc/default/mongodb
      install -m 644 *.service /etc/systemd/system/
      """;

  /** Members tell each other every two seconds what they have. */
  private static final String HEALTHY =
      """
      // Ends with an error if a member of the replica set is down or more than 10 s behind.
      const members = rs.status().members;
      const last = members.map(member => member.optimeDate).sort((a, b) => b - a)[0];
      members.forEach(member => {
        const behind = last - member.optimeDate;
        if (!["PRIMARY", "SECONDARY"].includes(member.stateStr) || behind > 10000) {
          throw new Error(`${member.name}: ${member.stateStr}, ${behind} ms behind`);
        }
      });
      """;

  private MongodbServers servers() {
    return new MongodbServers(cluster);
  }

  /** The address of the whole cluster for root, without the name of a database. */
  private String address(String user) {
    return "mongodb://%s@%s/?%s&tlsCAFile=/etc/mongodb/ca.crt"
        .formatted(user, Cluster.names(cluster.copies(), "", ":27017", ","), servers().options());
  }

  List<BuildFile> scripts() {
    return List.of(
        cluster.file(
            "shell.sh",
            """
            # Opens the shell of MongoDB as its administrator, or runs files: sh shell.sh FILE ...
            . ./passwords
            export service
            exec mongosh --quiet \\
              "%s" "$@"
            """
                .formatted(
                    address(ADMIN)
                        .replace("/?", "/%s?authSource=admin&".formatted(cluster.database())))),
        cluster.file("healthy.js", HEALTHY),
        cluster.file("backup.sh", servers().isSharded() ? lockedBackup() : backup()),
        cluster.file("restore.sh", restoration()));
  }

  /** In a file, since everybody on the machine could read the password in a command. */
  private static String toolSettings(String address) {
    return """
    . ./passwords
    umask 077
    cat > tools.yml <<END
    uri: "%s"
    END\
    """
        .formatted(address);
  }

  private String backup() {
    return """
    # Writes everything as it was at one moment to the standard output.
    %s
    exec mongodump --config=tools.yml --oplog --gzip --archive
    """
        .formatted(toolSettings(address(ADMIN)));
  }

  private String lockedBackup() {
    return """
    # Writes the database to the standard output. Nobody else can write meanwhile.
    set -e
    %s
    trap 'sh shell.sh --eval "db.adminCommand({fsyncUnlock: 1}); sh.startBalancer()" >&2' EXIT
    sh shell.sh --eval 'sh.stopBalancer(); db.adminCommand({fsync: 1, lock: true})' >&2
    mongodump --config=tools.yml --db=%s --gzip --archive
    """
        .formatted(toolSettings(address(ADMIN)), cluster.database());
  }

  /**
   * A restore replaces the users too, which ends the session of an administrator, so that it needs
   * the user that the servers have for each other.
   */
  private String restoration() {
    return servers().isSharded()
        ? """
        # Puts the data of a backup from the standard input in the place of all documents.
        set -e
        %s
        sh shell.sh --eval 'db.getCollectionNames().forEach(name => db[name].deleteMany({}))'
        mongorestore --config=tools.yml --nsInclude='%s.*' --gzip --archive
        """
            .formatted(toolSettings(address(ADMIN)), cluster.database())
        : """
        # Puts a backup from the standard input in the place of all data and users.
        %s
        exec mongorestore --config=tools.yml --oplogReplay --drop --gzip --archive
        """
            .formatted(toolSettings(address("__system:$key") + "&authSource=local"));
  }

  List<Step> setUp() {
    List<Machine> all = cluster.copies();
    List<Step> steps = new ArrayList<>();
    StringBuilder downloads = new StringBuilder();
    ARCHIVES.forEach((name, address) ->
        downloads.append(
            "curl -fLo %s/%s.tgz \\\n  %s\n".formatted(cluster.name(), name, address)));
    steps.add(
        Step.at(
            Step.HERE,
            "Download MongoDB, and copy it to the machines:",
            downloads + "sh copy.sh %s".formatted(Cluster.words(all))));
    steps.add(
        Step.on(
            cluster,
            all,
            "install it with a user of its own, and start it:",
            INSTALL + "systemctl enable --now %s\n".formatted(services())));
    if (servers().isSharded()) {
      steps.add(
          Step.on(
              cluster,
              servers().configServers().subList(0, 1),
              "make the replica set that knows where the data are:",
              initiate("SET=%s-config".formatted(cluster.name()), 27019)));
    }
    steps.add(
        Step.on(
            cluster,
            servers().shards().values().stream().map(List::getFirst).toList(),
            servers().isSharded() ? "make the replica set of each shard:" : "make the replica set:",
            initiate(". /etc/default/mongodb", port())));
    steps.add(
        Step.on(
            cluster, all.subList(0, 1), "make the collections, and a user for clients:", schema()));
    return steps;
  }

  /** That of the servers with data. */
  private int port() {
    return servers().isSharded() ? 27018 : 27017;
  }

  private String services() {
    return servers().isSharded() ? "mongod config mongos" : "mongod";
  }

  private static String initiate(String set, int port) {
    return """
    . ./passwords
    %s
    export SET admin
    until ss -Hltn 'sport = :%d' | grep -q .; do sleep 1; done
    mongosh --quiet "mongodb://localhost:%2$d/?%s" initiate.js
    """
        .formatted(set, port, LOCAL);
  }

  List<Step> healthy() {
    return List.of(
        Step.on(
            cluster,
            cluster.copies(),
            "the servers of its replica set are up, and have the latest data:",
            """
            . ./passwords
            mongosh --quiet "mongodb://admin:$admin@localhost:%d/?%s" healthy.js
            """
                .formatted(port(), LOCAL)));
  }

  private String schema() {
    StringBuilder shards = new StringBuilder();
    if (servers().isSharded()) {
      shards.append("until sh shell.sh --eval 'db.hello()'; do sleep 1; done\n");
      servers()
          .shards()
          .forEach((set, members) ->
              shards.append(
                  "sh shell.sh --eval 'sh.addShard(\"%s/%s:27018\")'\n"
                      .formatted(set, members.getFirst().name())));
    }
    return shards
        + """
        sh shell.sh schema.js
        sh shell.sh --eval 'db.getSiblingDB("admin").createUser({user: "service",
          pwd: process.env.service, roles: [{role: "readWrite", db: "%s"}]})'
        """
            .formatted(cluster.database());
  }

  List<Step> replace() {
    return List.of(
        Step.copyFiles(),
        Step.at(
            Step.LOST,
            "On the new machine: install it. It gets the data from the others by itself:",
            INSTALL + "systemctl enable --now %s\n".formatted(services())));
  }

  private BackupFile backupFile() {
    return new BackupFile(cluster, "gz");
  }

  List<Step> backUp() {
    return List.of(
        backupFile().make(cluster.copies(), "sh backup.sh"),
        Step.note(
            servers().isSharded()
                ? "Clients cannot write meanwhile. For large data, take snapshots of the disks"
                    + " instead."
                : "For large data, take snapshots of a disk instead."));
  }

  List<Step> restore() {
    return List.of(
        Step.at(
            Step.HERE,
            "Put the data of the backup in the place of the empty collections:",
            backupFile()
                .send(
                    cluster.first().name(),
                    "cd /srv/%s && sh restore.sh".formatted(cluster.name()))));
  }
}
