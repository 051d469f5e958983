package dev.synod.patterns.lease;

/**
 * The former name of {@link ChangeSignal}.
 *
 * @deprecated Use {@link ChangeSignal}.
 */
@Deprecated
public final class Bell implements AutoCloseable {

  private final ChangeSignal signal;

  private Bell(ChangeSignal signal) {
    this.signal = signal;
  }

  /** As {@link ChangeSignal#of}. */
  public static Bell of(Leases leases, String key) {
    return new Bell(ChangeSignal.of(leases, key));
  }

  /** As {@link ChangeSignal#raise}. */
  public void ring() {
    signal.raise();
  }

  /** As {@link ChangeSignal#isNotified}. */
  public boolean hears() {
    return signal.isNotified();
  }

  /** As {@link ChangeSignal#awaitUntil}. */
  public void awaitUntil(long deadline) throws InterruptedException {
    signal.awaitUntil(deadline);
  }

  /** As {@link ChangeSignal#nextRead}. */
  public long within(long nanos) {
    return signal.nextRead(nanos);
  }

  @Override
  public void close() {
    signal.close();
  }
}
