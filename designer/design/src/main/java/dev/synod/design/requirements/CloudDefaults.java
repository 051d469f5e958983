package dev.synod.design.requirements;

import dev.synod.design.clouds.CloudRegion;
import dev.synod.design.clouds.Clouds;
import dev.synod.design.clouds.ListPrices;
import dev.synod.design.clouds.RoundTripEstimate;
import dev.synod.design.document.Position;
import dev.synod.design.document.Problems;
import dev.synod.design.document.YamlNode;
import dev.synod.design.document.YamlNode.Mapping;
import dev.synod.design.document.YamlNode.Scalar;
import dev.synod.design.document.YamlNode.Sequence;
import dev.synod.design.requirements.Network.Link;
import dev.synod.design.requirements.Requirements.BuiltIn;
import dev.synod.design.requirements.Requirements.Region;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds published data of the cloud that a document omits: zones, legal areas, prices, round trips.
 * Values in the document take precedence.
 */
final class CloudDefaults {

  /** A zone is out for about four hours a year, a whole region for one. */
  private static final String ZONE_AVAILABILITY = "0.9995";

  private static final String REGION_AVAILABILITY = "0.9999";

  /** The links between four regions. More are easier to read in a table. */
  private static final int LINKS_IN_A_SENTENCE = 12;

  private final List<BuiltIn> builtIns = new ArrayList<>();
  private final List<String> withoutZoneAvailability = new ArrayList<>();
  private final List<String> withoutRegionAvailability = new ArrayList<>();
  private final Problems problems;

  CloudDefaults(Problems problems) {
    this.problems = problems;
  }

  /** The added values. */
  List<BuiltIn> builtIns() {
    return builtIns;
  }

  // ---- regions

  /** The document with zones, availabilities and legal areas of all regions. */
  YamlNode regions(YamlNode document) {
    if (!(document instanceof Mapping top && top.get("regions") instanceof Sequence regions)) {
      return document;
    }
    YamlNode filled =
        regions.edit(node ->
            node instanceof Mapping region && region.get("id") instanceof Scalar id
                ? region(region, id)
                : node);
    availability(
        "regions.zoneAvailability",
        "the availability of one zone in %s (excluding regional outages)",
        ZONE_AVAILABILITY,
        "an estimate: about 4 hours of downtime per year",
        withoutZoneAvailability);
    availability(
        "regions.regionAvailability",
        "the availability of a whole region (%s)",
        REGION_AVAILABILITY,
        "an estimate: about 1 hour of downtime per year",
        withoutRegionAvailability);
    return top.with("regions", filled);
  }

  private void availability(
      String key, String statement, String share, String source, List<String> filled) {
    if (!filled.isEmpty()) {
      builtIns.add(
          new BuiltIn(
              key,
              statement.formatted(String.join(", ", filled)),
              Double.parseDouble(share),
              "share",
              source,
              false,
              filled,
              List.of()));
    }
  }

  private Mapping region(Mapping written, Scalar id) {
    Optional<CloudRegion> known = Clouds.region(id.text());
    if (known.isEmpty()) {
      if (written.get("zones") == null) {
        String near = Clouds.suggest(id.text(), null);
        problems.add(
            id.at(),
            "unknown region \"%s\"; %s"
                .formatted(
                    id.text(),
                    near == null
                        ? "expected an AWS, Google Cloud or Azure region, or a region with id and"
                            + " zones"
                        : near));
      }
      return written;
    }
    CloudRegion cloud = known.get();
    Mapping region = written.orElse("residency", () -> texts(id.at(), List.of(cloud.area())));
    if (region.get("zones") != null) {
      return region;
    }
    if (region.get("zoneAvailability") == null) {
      withoutZoneAvailability.add(id.text());
    }
    if (region.get("regionAvailability") == null) {
      withoutRegionAvailability.add(id.text());
    }
    return region
        .with("zones", texts(id.at(), cloud.zones()))
        .orElse("zoneAvailability", () -> Scalar.number(id.at(), ZONE_AVAILABILITY))
        .orElse("regionAvailability", () -> Scalar.number(id.at(), REGION_AVAILABILITY));
  }

  // ---- prices

  /** The document with the prices of the first cloud among its regions, or usual ones. */
  YamlNode prices(YamlNode document) {
    if (!(document instanceof Mapping top)) {
      return document;
    }
    ListPrices list =
        Clouds.prices(
            document.nearest("regions").items().stream()
                .map(region -> region.nearest("id").asText())
                .toList());
    Position at = document.at();
    Mapping prices = top.get("prices") instanceof Mapping given ? given : Mapping.empty(at);
    prices =
        price(
            prices,
            "nodeHour",
            list.nodeHour(),
            "the hourly price of a node (%s, 4 vCPUs, 16 GB)".formatted(list.machine()),
            list);
    prices =
        price(
            prices,
            "storageGbMonth",
            list.storageGbMonth(),
            "the storage price per GB-month",
            list);
    prices =
        price(
            prices,
            "betweenRegionsGb",
            list.betweenRegionsGb(),
            "the price per GB of cross-region traffic",
            list);
    prices =
        price(
            prices,
            "betweenZonesGb",
            list.betweenZonesGb(),
            "the price per GB of cross-zone traffic",
            list);
    return top.with("prices", prices);
  }

  private Mapping price(Mapping prices, String key, double price, String of, ListPrices list) {
    if (prices.get(key) != null) {
      return prices;
    }
    boolean published = !list.equals(ListPrices.USUAL);
    builtIns.add(
        new BuiltIn(
            "prices." + key,
            of,
            price,
            "US dollars",
            list.source(),
            published,
            List.of(),
            List.of()));
    return prices.with(key, Scalar.number(prices.at(), Double.toString(price)));
  }

  // ---- round trips

  /** The links with those that are missing between regions of clouds. */
  List<Link> roundTrips(List<Region> regions, List<Link> given) {
    List<Link> links = new ArrayList<>(given);
    Set<List<String>> known = new LinkedHashSet<>();
    given.forEach(link -> known.add(List.of(link.from(), link.to())));
    Set<String> sources = new LinkedHashSet<>();
    boolean measured = true;
    for (Region from : regions) {
      for (Region to : regions) {
        List<String> pair = List.of(from.id(), to.id());
        Optional<CloudRegion> start = Clouds.region(from.id());
        Optional<CloudRegion> end = Clouds.region(to.id());
        if (!from.equals(to) && !known.contains(pair) && start.isPresent() && end.isPresent()) {
          RoundTripEstimate trip = Clouds.roundTrip(start.get(), end.get());
          links.add(new Link(from.id(), to.id(), null, trip.millis(), null));

          sources.add(trip.source());
          measured &= trip.measured();
        }
      }
    }
    List<Link> filled = links.subList(given.size(), links.size());
    if (!filled.isEmpty()) {
      builtIns.add(roundTrips(filled, String.join("; ", sources), measured));
    }
    return links;
  }

  private static BuiltIn roundTrips(List<Link> filled, String source, boolean measured) {

    return new BuiltIn(
        "network.rtt",
        "the cross-region latency (relative to the built-in round-trip times: "
            + times(filled)
            + ")",
        100,
        "%",
        source,
        measured,
        List.of(),
        filled);
  }

  private static String times(List<Link> links) {
    if (links.size() <= LINKS_IN_A_SENTENCE) {
      return links.stream()
          .map(link -> "%s to %s %s ms".formatted(link.from(), link.to(), plain(link.avgMs())))
          .collect(Collectors.joining(", "));
    }
    DoubleSummaryStatistics millis = links.stream().mapToDouble(Link::avgMs).summaryStatistics();
    return ("%s to %s ms for the pairs of regions that `network.rtt` omits; the Reference section"
            + " of the report lists each pair")
        .formatted(plain(millis.getMin()), plain(millis.getMax()));
  }

  private static String plain(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }

  // ---- parts of documents

  private static Sequence texts(Position at, List<String> texts) {
    return new Sequence(at, texts.stream().map(text -> (YamlNode) Scalar.text(at, text)).toList());
  }
}
