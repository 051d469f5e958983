/**
 * Small Debian systems on one computer, which stand for the machines of a design. Each {@link
 * dev.synod.rehearsal.machine.Machine} has its own processes, files, host name and address, and
 * runs systemd. Linux's namespaces keep them apart, from each other and from the computer: only
 * what a machine has started ends with it, and its packets reach the other machines only.
 *
 * <p>All of it happens inside {@link dev.synod.rehearsal.machine.Enclosure}, a process of its own
 * whose end, for whatever reason, ends all machines.
 */
@NullMarked
package dev.synod.rehearsal.machine;

import org.jspecify.annotations.NullMarked;
