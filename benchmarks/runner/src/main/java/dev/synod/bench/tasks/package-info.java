/** Compares task queues and waiting sagas with their peers on a local PostgreSQL. */
@NullMarked
package dev.synod.bench.tasks;

import org.jspecify.annotations.NullMarked;
