/**
 * Interval tree clocks: causality for groups with changing members, without node ids.
 *
 * <p>A vector clock needs an id and an entry for each past and present member. A {@link
 * dev.synod.time.intervaltree.Stamp} needs neither. The identity of a member is a part of the
 * interval [0, 1), and it can give a part of it to a new member without asking others. The known
 * events are a function over the interval: the number of events at each point. A new event
 * increases the function within the member's part, at the point that keeps the function simplest,
 * so that the representation shrinks when members leave.
 *
 * <p>Operations are those of the paper's fork-event-join model: {@code fork}, {@code peek}, {@code
 * event}, {@code join}, and from these {@code send}, {@code receive}, {@code sync}. A stamp is less
 * than or equal to another one if its function is, at every point; that is the case if and only if
 * the other one knows all of its events.
 *
 * <p><b>Use them</b> where members are many and short-lived. For a fixed group a vector clock is
 * smaller and faster: a tree of n members has n leaves at least, as objects. <b>Not</b> where a
 * member can vanish with its stamp: its part of the interval is lost, and the tree never shrinks
 * there.
 *
 * <p>Source: P. S. Almeida, C. Baquero, V. Fonte, "Interval Tree Clocks: A Logical Clock for
 * Dynamic Systems", OPODIS 2008.
 */
@NullMarked
package dev.synod.time.intervaltree;

import org.jspecify.annotations.NullMarked;
