/** etcd 3.4 and later, by its metrics and its gateway for JSON. No key is read. */
@NullMarked
package dev.synod.inspection.etcd;

import org.jspecify.annotations.NullMarked;
