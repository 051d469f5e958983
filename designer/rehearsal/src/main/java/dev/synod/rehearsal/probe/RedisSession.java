package dev.synod.rehearsal.probe;

import dev.synod.inspection.redis.RedisConnection;
import dev.synod.inspection.redis.RedisConnection.ErrorReplyException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores numbers in a Redis set. */
public record RedisSession(RedisConnection connection) implements Session {

  private static final String KEY = "synod:rehearsal";

  /** Sessions that connect from a local address. */
  public static Factory from(String address) {
    return node -> new RedisSession(new RedisConnection(node, 6379, address, null, 2_000));
  }

  @Override
  public boolean isPrimary() throws IOException {
    return ask("ROLE") instanceof List<?> role && "master".equals(role.getFirst());
  }

  @Override
  public void write(long id) throws IOException {
    ask("SADD", KEY, Long.toString(id));
  }

  @Override
  public Set<Long> read() throws IOException {
    List<?> members = (List<?>) ask("SMEMBERS", KEY);
    return members.stream().map(id -> Long.valueOf(id.toString())).collect(Collectors.toSet());
  }

  private Object ask(String... words) throws IOException {
    try {
      return connection.ask(words);
    } catch (ErrorReplyException refused) {
      throw new IOException(refused.text(), refused);
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
