package dev.synod.review.container;

import dev.synod.deployment.topology.DataStore.Storage;
import dev.synod.deployment.topology.Fact;
import dev.synod.deployment.topology.Location;
import dev.synod.review.source.Node;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory to which a server writes, and the volume that holds it. */
record DataDirectory(String path, Volume volume) {

  static DataDirectory of(Server server) {
    Node configured = configured(server);
    Location at = configured.location();
    if (configured.text().startsWith("type=mem")) {
      return new DataDirectory(
          "the data directory", Volume.ephemeral(at, "the store is in memory", ""));
    }
    if (!configured.isPresent()) {
      return byDefault(server);
    }
    String workingDirectory = server.engine() == Engine.REDIS ? "/data" : "/cockroach";
    return Stream.of(configured.text().replaceFirst("^path=", "").split(",", -1))
        .filter(path -> !path.contains("="))
        .map(path -> in(server, server.image(), SlashPaths.resolve(workingDirectory, path.strip())))
        .min(Comparator.comparing(each -> each.volume.worst()))
        .orElseGet(() -> byDefault(server));
  }

  /** Returns whether a volume is mounted where PostgreSQL wrote until version 17, but no longer. */
  static boolean hasOutdatedMount(Server server) {
    return server.image().dataDirectory().endsWith("/docker")
        && !configured(server).isPresent()
        && server.container().mounts().containsKey(Image.POSTGRES_17_DATA);
  }

  private static DataDirectory byDefault(Server server) {
    Image image = server.image();
    if (hasOutdatedMount(server)
        && Image.majorVersion(server.container().image().text()).isEmpty()) {
      // A deployment that works must have pulled an older version. The next pull is a risk.
      image = Image.postgres(17);
    }
    DataDirectory found = in(server, image, image.dataDirectory());
    boolean certain =
        server.settings().isComplete()
            && server.container().environmentComplete()
            && Image.hasKnownPublisher(server.container().image().text());
    return found.volume.isEphemeral() && !certain && hasPersistentVolume(server)
        ? unknown(server)
        : found;
  }

  private static DataDirectory in(Server server, Image image, String path) {
    Container container = server.container();
    Location at = container.image().location();
    Optional<Map.Entry<String, Volume>> mount = container.volumeAt(path);
    boolean unresolved =
        Values.isUnknown(path)
            || (mount.isEmpty()
                && container.mounts().keySet().stream().anyMatch(Values::isUnknown));
    if (unresolved && hasPersistentVolume(server)) {
      return unknown(server);
    }
    String shown = path.matches("[\\w/.-]+") ? path : "the data directory";
    if (mount.isEmpty()) {
      return new DataDirectory(
          shown, Volume.ephemeral(at, "no volume is mounted at " + shown, image.source()));
    }
    Volume volume = mount.get().getValue();
    if (SlashPaths.contains(image.volume(), path)
        && mount.get().getKey().length() < image.volume().length()) {
      return new DataDirectory(
          image.volume(),
          Volume.ephemeral(
              volume.location(),
              "the volume is mounted above "
                  + image.volume()
                  + ", where the image declares an anonymous volume that hides it",
              image.source()));
    }
    return new DataDirectory(
        shown, Image.of(container.image().text()).isPresent() ? volume : inferred(volume));
  }

  private static DataDirectory unknown(Server server) {
    return new DataDirectory(
        "the data directory",
        Volume.unknown(
            server.container().image().location(),
            "the data directory depends on a value outside these files"));
  }

  private static boolean hasPersistentVolume(Server server) {
    return server.container().mounts().values().stream().anyMatch(volume -> !volume.isEphemeral());
  }

  private static Node configured(Server server) {
    Settings settings = server.settings();
    return switch (server.engine()) {
      case POSTGRESQL ->
          Values.firstPresent(
              settings.explicit("data_directory", "data_dir"),
              Values.firstPresent(settings.explicit("D"), server.container().variable("PGDATA")));
      case MYSQL, MARIADB, ETCD -> settings.explicit("datadir");
      case MONGODB -> settings.explicit("dbpath");
      case REDIS -> settings.explicit("dir");
      case KAFKA ->
          server.image().isBitnami()
              ? settings.explicit("log.dirs", "log.dir")
              : settings.explicit("log.dirs");
      case CASSANDRA -> settings.explicit("commitlog_directory");
      case COCKROACHDB -> settings.explicit("store");
      case ZOOKEEPER -> settings.explicit("dataLogDir", "dataDir");
    };
  }

  private static Volume inferred(Volume volume) {
    Fact<Storage> storage = volume.storage();
    String evidence = storage.evidence() + " (the image is assumed to extend the official one)";
    return new Volume(
        volume.location(),
        new Fact<>(storage.possible(), evidence, storage.source()),
        volume.retained(),
        volume.shared());
  }
}
