package dev.synod.patterns.store;

/**
 * A setting of a server with which a crash or a failover can lose acknowledged writes.
 *
 * @param name the server's name for the setting, such as {@code fsync}
 * @param value the current value
 * @param required the value that prevents the loss
 */
public record UnsafeSetting(String name, String value, String required) {}
