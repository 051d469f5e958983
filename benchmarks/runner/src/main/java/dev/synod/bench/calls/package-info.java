/** What a policy adds to a call, beside other libraries. */
@NullMarked
package dev.synod.bench.calls;

import org.jspecify.annotations.NullMarked;
