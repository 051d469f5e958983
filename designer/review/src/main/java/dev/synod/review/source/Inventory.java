package dev.synod.review.source;

import dev.synod.deployment.topology.DataStore;
import dev.synod.deployment.topology.Location;
import java.util.List;

/** What was found in some files, and what was left out. */
public record Inventory(List<DataStore> stores, List<Risk> risks, List<Skipped> skipped) {

  public Inventory {
    stores = List.copyOf(stores);
    risks = List.copyOf(risks);
    skipped = List.copyOf(skipped);
  }

  /**
   * A file or resource that may define a data store, but was not reviewed.
   *
   * @param reason a clause that names the cause and, if there is one, the remedy
   */
  public record Skipped(Location location, String reason) {}

  public static Inventory of(List<Inventory> parts) {
    return new Inventory(
        parts.stream().flatMap(part -> part.stores.stream()).toList(),
        parts.stream().flatMap(part -> part.risks.stream()).toList(),
        parts.stream().flatMap(part -> part.skipped.stream()).toList());
  }
}
