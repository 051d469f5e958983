package dev.synod.protocols.multileader;

/** A key and its state. */
record Entry(String key, State state) {}
