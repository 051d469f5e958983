package dev.synod.deployment.migration;

/** The moves from one server of Redis to several. */
record RedisMoves(Route route) {

  private static final String REHEARSED =
      """
      Synod's tests type these commands, forwards and back, on Debian machines with Redis 7.0 and \
      8.0, while clients read and write. No acknowledged write is lost there.\
      """;

  Move toSentinel() {
    return draft(
            """
            The new servers begin as replicas of the old one, and then swap roles with it. Writes \
            fail from then until the service has its new address.\
            """)
        .value("kind", "")
        .value("all-words", String.join(" ", route.to().servers()))
        .value("old-url", "redis://%s:%d".formatted(old().name(), old().port()))
        .steps("redis", "follow lead sentinels end")
        .files("redis", "source.sh follow-old.sh discard.sh lead.sh")
        .move(route.title());
  }

  Move toCluster() {
    return draft(
            """
            A cluster cannot follow a single server, so **writes fail for as long as all keys are \
            copied**; reads go on. A trial tells how long that takes. If the data are only a \
            cache, leave this move out, and let the service begin with the empty cluster.\
            """)
        .value("kind", "cluster")
        .steps("redis", "trial copy open")
        .files("redis", "service.sh keys.py")
        .move(route.title());
  }

  private ServerAddress.Host old() {
    return route.from().first();
  }

  private MoveDraft draft(String how) {
    return route
        .draft()
        .paragraph(how)
        .paragraph(REHEARSED)
        .paragraph(route.local())
        .shell(String.join(",", route.to().servers()), "cd /srv/" + route.folder())
        .value("url", route.to().address())
        .steps("redis", "set-up obstacles")
        .files("redis", "old.sh obstacles.sh");
  }
}
