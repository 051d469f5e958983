/**
 * Reads the configuration files of an existing system, and selects the settings that a rehearsal
 * applies. Addresses, credentials, commands and paths do not leave this package, so later stages
 * can neither use nor print them.
 */
@NullMarked
package dev.synod.rehearsal.configuration;

import org.jspecify.annotations.NullMarked;
