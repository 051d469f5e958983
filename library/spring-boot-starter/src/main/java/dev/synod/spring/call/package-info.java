/** Calls to other services, with deadlines, retries and limits from the settings. */
@NullMarked
package dev.synod.spring.call;

import org.jspecify.annotations.NullMarked;
