/**
 * Checks {@code docs/testing/client-defaults.md} against the libraries that it describes.
 *
 * <p>The guide holds the expected values. To add a fact, add a row to the guide and a method
 * annotated with {@code Fact} that observes the library. The row is checked on each version that it
 * names. The checks are compiled against the clients of Spring Boot 4, and loaded again with those
 * of Spring Boot 3, so they use reflection where the two differ.
 */
package dev.synod.clients;
