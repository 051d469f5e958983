/** Recovery of sagas: each bean of type {@code Sagas} regularly takes over unfinished sagas. */
@NullMarked
package dev.synod.spring.saga;

import org.jspecify.annotations.NullMarked;
