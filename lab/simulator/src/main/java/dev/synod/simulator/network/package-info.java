/**
 * The network: delays, losses, duplicates and partitions.
 *
 * <p>The delay of each message is drawn from its link's distribution through a {@link
 * dev.synod.simulator.network.DelayTable}. A {@link dev.synod.simulator.network.DelayModel} has the
 * tables, and any number of worlds share it. {@link dev.synod.simulator.network.Links} has the
 * state of the links of one world.
 */
@NullMarked
package dev.synod.simulator.network;

import org.jspecify.annotations.NullMarked;
