package dev.synod.protocols.primary;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import org.jspecify.annotations.Nullable;

/** The state that all parts of a member share. */
final class State {

  final NodeId self;
  final PrimaryStandby config;
  final Outbox outbox;
  final WriteAheadLog log;
  final Replay replay;

  /** The clock at the start of this step. */
  long nowNanos;

  Role role = Role.STANDBY;

  /** This member rejects primaries of earlier epochs. */
  long epoch;

  /** The primary of this epoch; null if unknown. */
  @Nullable NodeId primary;

  /** The clock when the member last heard from the primary, or started to wait for one. */
  long heardNanos;

  State(
      NodeId self,
      PrimaryStandby config,
      Outbox outbox,
      WriteAheadLog log,
      Replay replay,
      long epoch) {
    this.self = self;
    this.config = config;
    this.outbox = outbox;
    this.log = log;
    this.replay = replay;
    this.epoch = epoch;
  }

  /** Whether there was no primary for an election timeout. */
  boolean isSilent() {
    return nowNanos - heardNanos >= config.deployment().electionTimeoutNanos();
  }
}
