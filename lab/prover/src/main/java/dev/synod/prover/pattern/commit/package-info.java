/** Tests two-phase commit, with ledgers that check how each transaction ends. */
@NullMarked
package dev.synod.prover.pattern.commit;

import org.jspecify.annotations.NullMarked;
