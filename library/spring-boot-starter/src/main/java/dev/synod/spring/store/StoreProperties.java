package dev.synod.spring.store;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where locks, requests, elections and sagas are kept.
 *
 * @param url Server to use instead of the application's database: redis://host,
 *     redis-sentinel://a,b/#name, redis-cluster://a,b, etcd://a:2379,b:2379, zookeeper://a,b,
 *     mongodb://a,b/database or dynamodb://table. Needs the module of that engine.
 * @param file File of an H2 database to use instead of the application's database, for a single
 *     instance.
 * @param createSchema Whether to create missing tables in the application's database, MongoDB or
 *     DynamoDB.
 * @param namespace Separates applications that share the server of synod.store.url; usually the
 *     name of the application.
 * @param cleanUpEvery Interval at which entries are deleted whose retention has passed.
 * @param timeout Timeout of a call to a server; the call is repeated where that is safe.
 */
@ConfigurationProperties("synod.store")
public record StoreProperties(
    @Nullable String url,
    @Nullable Path file,
    @DefaultValue("true") boolean createSchema,
    @Nullable String namespace,
    @DefaultValue("1m") Duration cleanUpEvery,
    @DefaultValue("5s") Duration timeout) {}
