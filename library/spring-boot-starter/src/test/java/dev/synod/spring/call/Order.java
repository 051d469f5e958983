package dev.synod.spring.call;

/** The payload of tasks, and the data of sagas. */
record Order(String id) {}
