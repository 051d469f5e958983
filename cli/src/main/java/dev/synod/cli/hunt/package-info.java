/** The {@code hunt} command, which finds races in a Spring Boot project. */
@NullMarked
package dev.synod.cli.hunt;

import org.jspecify.annotations.NullMarked;
