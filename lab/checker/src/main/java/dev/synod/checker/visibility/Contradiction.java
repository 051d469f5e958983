package dev.synod.checker.visibility;

import dev.synod.core.history.Call;

/**
 * An answer that no views explain.
 *
 * @param explanation a description of the violation
 * @param impossible the call with the impossible answer
 */
record Contradiction(String explanation, Call impossible) {}
