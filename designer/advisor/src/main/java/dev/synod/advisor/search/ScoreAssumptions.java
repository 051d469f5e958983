package dev.synod.advisor.search;

import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Quantity;
import java.util.List;

/** The assumed prices by which designs are compared, beside the cloud's bill. */
public final class ScoreAssumptions {

  private static final String DOLLARS = "US dollars";

  private ScoreAssumptions() {}

  public static List<Assumption> all() {
    return List.of(
        price(
            "work-of-running",
            "monthly work for each kind of component that the team does not run yet",
            new Quantity(DeploymentSelection.PART_DOLLARS, DOLLARS, Basis.ASSUMED),
            "updates, backups and monitoring",
            "the number of different engines"),
        price(
            "work-of-learning",
            "monthly cost of an engine that nobody knows, less the share of developers who know it",
            new Quantity(DeploymentSelection.LEARNING_DOLLARS, DOLLARS, Basis.ASSUMED),
            "six months of learning at 12,000 dollars, spread over a year; how many know an engine"
                + " follows from the Stack Overflow Developer Survey of 2025",
            "which engine is chosen"),
        price(
            "work-of-a-cluster",
            "monthly work for each cluster or service, and all the work for a cache",
            new Quantity(DeploymentSelection.CLUSTER_DOLLARS, DOLLARS, Basis.ASSUMED),
            "alerts and updates; a cache has few commands, and no data that must be restored",
            "which classes share machines, and which are kept in memory"),
        price(
            "work-of-links",
            "monthly work for a cluster that shares transactions or foreign keys with another",
            new Quantity(DeploymentSelection.LINK_DOLLARS, DOLLARS, Basis.ASSUMED),
            "the service has to keep what one database would keep by itself",
            "which classes share machines"),
        price(
            "price-of-distance",
            "monthly cost of each millisecond between a leader and the nearest clients of a class,"
                + " if none are in its region",
            new Quantity(DeploymentSelection.DISTANCE_DOLLARS, DOLLARS, Basis.ASSUMED),
            "data are kept near their users; another continent costs more than another cluster",
            "the regions of leaders"),
        price(
            "licence-prices",
            "price of a licence that is not public, as a share of the cloud's price",
            new Quantity(DeploymentSelection.LICENCE_SHARE, "share", Basis.ASSUMED),
            "name an engine under engines.have if you have its licence, or under engines.avoid",
            "which engine is chosen"));
  }

  private static Assumption price(
      String id, String statement, Quantity value, String source, String affects) {
    String whole = statement + "; it is used to compare designs, and is in no total";
    return new Assumption(id, whole, value, source, affects, null);
  }
}
