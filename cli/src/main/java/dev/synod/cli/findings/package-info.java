/** The options and output formats that the findings of reviews and hunts have in common. */
@NullMarked
package dev.synod.cli.findings;

import org.jspecify.annotations.NullMarked;
