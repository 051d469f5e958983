/**
 * A transactional outbox for Apache Kafka. {@link dev.synod.kafka.KafkaOutbox} stores records in
 * the caller's database transaction, and a relay sends them after the commit.
 *
 * <pre>{@code
 * KafkaOutbox<String, String> outbox = KafkaOutbox.over(queues, producerConfig);
 * outbox.in(connection).send(eventId, new ProducerRecord<>("orders", customer, json));
 * }</pre>
 *
 * <h2>What consumers see</h2>
 *
 * <ul>
 *   <li>Every record of a committed transaction at least once, unless it becomes a dead letter or
 *       an operator cancels it, and no record of any other transaction.
 *   <li>The <i>first</i> copies of the records with the same topic and key in the order of their
 *       tasks. A record is sent only after the broker has acknowledged its predecessor.
 *   <li>Further copies with the same {@code synod-id} header, after a crash or a timeout. Such a
 *       copy can arrive <i>after</i> later records of its key, as in A, B, A. A consumer that skips
 *       the IDs that it has processed sees A, B.
 * </ul>
 *
 * <p>A late copy needs a send that outlives its task's lease: the relay's process was paused or cut
 * off from the database, or the request was held up in the network or the broker. Kafka's
 * idempotent producer cannot detect it, because the copies come from different producers or epochs.
 * The relay keeps this window small. It holds a task for as long as the record is in the producer's
 * buffer, and if it must give the task up, it discards the producer with its buffer.
 */
@NullMarked
package dev.synod.kafka;

import org.jspecify.annotations.NullMarked;
