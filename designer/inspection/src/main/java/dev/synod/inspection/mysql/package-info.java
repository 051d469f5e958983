/** MySQL 8 and later, and MariaDB 10.5 and later, by their information and performance schemas. */
@NullMarked
package dev.synod.inspection.mysql;

import org.jspecify.annotations.NullMarked;
