package dev.synod.spring.replica;

import dev.synod.replicas.ReadConsistency;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for reads on replicas.
 *
 * @param urls JDBC URLs of the replicas, one for each server. Their pools have the other settings
 *     of the application's pool, and the parameters of its URL that can change results. Without a
 *     URL, all reads use the primary.
 * @param consistency What a client's reads are guaranteed to see: read-your-writes or sequential.
 * @param maxWait Maximum time that a read waits for a replica.
 * @param maxLag Replication lag at which a replica is skipped.
 * @param header Name of the request and response header with the token. Empty for none.
 * @param cookie Name of the cookie with the token. Empty for none.
 */
@ConfigurationProperties(ReplicaProperties.PREFIX)
public record ReplicaProperties(
    @DefaultValue List<String> urls,
    @DefaultValue("read-your-writes") ReadConsistency consistency,
    @DefaultValue("200ms") Duration maxWait,
    @DefaultValue("10s") Duration maxLag,
    @DefaultValue("Synod-Read-Token") String header,
    @DefaultValue("synod-read-token") String cookie) {

  static final String PREFIX = "synod.replicas";
}
