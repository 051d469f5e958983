/**
 * The services of {@code ./synod bench services}: a checkout, a warehouse and a bank. The active
 * profile selects the service. Without the starter on the class path, they have a team's usual
 * settings.
 */
@NullMarked
package dev.synod.bench.shop;

import org.jspecify.annotations.NullMarked;
