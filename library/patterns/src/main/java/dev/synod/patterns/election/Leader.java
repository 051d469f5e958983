package dev.synod.patterns.election;

import dev.synod.patterns.store.Entry;
import java.time.Duration;

/**
 * The leader at the time of the request. By now another may lead.
 *
 * @param candidate the name of the leader
 * @param epoch of its leadership
 * @param leaseLeft the time, from the request on, until another can be elected unless this one
 *     renews
 */
public record Leader(String candidate, long epoch, Duration leaseLeft) {

  static Leader of(Entry entry) {
    return new Leader(entry.value().toUtf8(), entry.revision(), entry.leaseLeft());
  }
}
