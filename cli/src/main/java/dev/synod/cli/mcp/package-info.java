/** The commands {@code mcp} and {@code mcp install}. Module {@code mcp} does their work. */
@NullMarked
package dev.synod.cli.mcp;

import org.jspecify.annotations.NullMarked;
