package dev.synod.cli.measure;

import dev.synod.cli.database.DatabaseAddress;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.InspectionException;
import dev.synod.inspection.server.SyncTimer;
import dev.synod.inspection.timing.DiskTime;
import dev.synod.inspection.timing.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A database that is being measured, and what is known of it so far. */
final class Server {

  private final DatabaseAddress address;
  private final Inspection inspection;
  private final List<Double> roundTrips = new ArrayList<>();
  private SyncTimer first = new SyncTimer.Off("not read");
  private DiskTime disk = new DiskTime.Unknown("not measured");

  Server(DatabaseAddress address, Inspection inspection) {
    this.address = address;
    this.inspection = inspection;
  }

  DatabaseAddress address() {
    return address;
  }

  Inspection inspection() {
    return inspection;
  }

  /** Reads something; a failure names the server. */
  <T> T read(Function<Inspection, T> what) {
    try {
      return what.apply(inspection);
    } catch (InspectionException failure) {
      throw address.unreadable(failure);
    }
  }

  /** Reads the server's timer for the first time; false if it has none. */
  boolean beginWatching() {
    first = read(Inspection::syncTimer);
    return first instanceof SyncTimer.Reading;
  }

  void endWatching() {
    disk = DiskTime.between(first, read(Inspection::syncTimer));
  }

  void timeARequest() {
    roundTrips.add(read(Inspection::roundTripMillis));
  }

  Samples roundTrips() {
    return new Samples(roundTrips);
  }

  DiskTime disk() {
    return disk;
  }

  /** Takes the result of commits, if it tells more than the timer. */
  void learn(DiskTime measured) {
    disk = measured instanceof DiskTime.Unknown ? disk : measured;
  }
}
