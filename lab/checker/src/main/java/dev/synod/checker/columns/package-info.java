/** Lists, groups and orders of numbers in arrays, for checkers that keep millions of calls. */
@NullMarked
package dev.synod.checker.columns;

import org.jspecify.annotations.NullMarked;
