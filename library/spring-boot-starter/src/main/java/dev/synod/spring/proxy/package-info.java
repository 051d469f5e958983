/** Detects code that bypasses the proxies that the starter's annotations depend on. */
@Internal
@NullMarked
package dev.synod.spring.proxy;

import dev.synod.patterns.api.Internal;
import org.jspecify.annotations.NullMarked;
