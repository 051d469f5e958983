package dev.synod.protocols.primary;

import dev.synod.core.protocol.Timer;

/** The timers of a member. Those of the consensus store come after them. */
enum PrimaryTimer implements Timer {
  /** The next periodic check of a member, like that of the agent beside a database. */
  LOOP
}
