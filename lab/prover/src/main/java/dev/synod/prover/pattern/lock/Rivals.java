package dev.synod.prover.pattern.lock;

import dev.synod.patterns.lock.Purpose;
import dev.synod.prover.coordination.ScriptRun;
import dev.synod.prover.pattern.lock.LockClient.Kind;
import java.util.List;

/** A holder, and a rival that wants what the holder excludes. */
record Rivals(ScriptRun run, Kind held, Kind wanted, LockClient holder, LockClient rival) {

  static Rivals draw(ScriptRun run, List<Kind> kinds) {
    Kind held = run.oneOf(kinds);
    Kind wanted = run.oneOf(held.rivals());
    run.describe(held + " against " + wanted);
    Purpose purpose = run.coin() ? Purpose.EFFICIENCY : Purpose.GUARDED_CORRECTNESS;
    LockClient holder = LockClient.of(run.client(), purpose);
    return new Rivals(run, held, wanted, holder, LockClient.of(run.client(), purpose));
  }
}
