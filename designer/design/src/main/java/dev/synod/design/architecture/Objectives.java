package dev.synod.design.architecture;

import org.jspecify.annotations.Nullable;

/**
 * The bounds that the requirements set for a class of data, the strictest of all operations. Each
 * is null where nothing was asked.
 *
 * @param readP99Ms the 99th percentile of reads, in milliseconds
 * @param writeP99Ms the 99th percentile of operations that change a value, in milliseconds
 * @param availability the share of time in which operations complete
 * @param stalenessMs how old the values may be that a read returns, in milliseconds
 */
public record Objectives(
    @Nullable Double readP99Ms,
    @Nullable Double writeP99Ms,
    @Nullable Double availability,
    @Nullable Double stalenessMs) {}
