/**
 * The store that the patterns of an application use: in its own database, or on the server in
 * {@code synod.store.url}.
 */
@NullMarked
package dev.synod.spring.store;

import org.jspecify.annotations.NullMarked;
