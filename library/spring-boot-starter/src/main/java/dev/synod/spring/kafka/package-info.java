/**
 * Configures a {@link dev.synod.kafka.KafkaOutbox} if {@code synod-kafka} and Spring for Apache
 * Kafka are on the class path.
 */
@NullMarked
package dev.synod.spring.kafka;

import org.jspecify.annotations.NullMarked;
