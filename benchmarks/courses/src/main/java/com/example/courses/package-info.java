/**
 * The service of {@code ./synod bench hunt}: a school with twenty write endpoints, three of which
 * have races, and its only test. The package is not Synod's, because a hunt does not take Synod's
 * code for the application's.
 */
@NullMarked
package com.example.courses;

import org.jspecify.annotations.NullMarked;
