package dev.synod.junit.spring;

import dev.synod.junit.spring.hook.InstanceHook;
import dev.synod.junit.spring.http.HttpHook;
import dev.synod.junit.spring.messaging.MessagingHook;
import dev.synod.junit.spring.remote.RemoteHook;
import java.util.List;

/** The simulated clients of other systems. */
final class InstanceHooks {

  private InstanceHooks() {}

  /**
   * Creates the hooks that all instances of an application share.
   *
   * @param remote see {@link Simulated#remote}
   */
  static List<InstanceHook> of(List<Class<?>> remote) {
    return List.of(new RemoteHook(remote), new HttpHook(), new MessagingHook());
  }
}
