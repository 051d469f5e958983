package dev.synod.spring.store;

import dev.synod.patterns.store.CoordinationStore;

/**
 * The store in the application's database, whose entries are committed together with rows of the
 * application.
 *
 * @param store the store, which also has locks and sagas unless the application keeps them
 *     elsewhere
 */
public record TransactionalStore(CoordinationStore store) {}
