/**
 * The session guarantees, PRAM and the causal models on registers that are read and written. {@link
 * dev.synod.checker.register.RegisterCheck} checks them; sequential consistency and staleness use
 * the same order of operations.
 *
 * <p>No value may be written twice to one key, nor the initial value: so every read tells which
 * write it returned, and each model is broken exactly by certain small patterns of operations [1].
 * Without that already causal consistency is NP-complete. Sessions are processes. Real time plays
 * no part. A write of unknown outcome took effect if a read returned it, and is left out otherwise.
 *
 * <h2>Causal models</h2>
 *
 * <p>The <em>causal order</em> is the least transitive relation that contains the order of each
 * session and puts every write before the reads that returned it.
 *
 * <ul>
 *   <li><em>Causal consistency</em> (CC): for each read there is an order of the writes in its
 *       causal past, which respects the causal order, and after which it returns what it did. Each
 *       read may have an order of its own.
 *   <li><em>Causal convergence</em> (CCv; Perrin et al., PPoPP 2016): the same, and all these
 *       orders are parts of one order of all writes, as where the last writer wins.
 *   <li><em>Causal memory</em> (CM; Ahamad et al. 1995): for each session there is an order of its
 *       reads and the writes in their past, respecting the causal order, that explains all its
 *       reads.
 * </ul>
 *
 * <table>
 *   <caption>The patterns that break them [1]</caption>
 *   <tr><th>pattern</th><th>what it is</th><th>CC</th><th>CCv</th><th>CM</th></tr>
 *   <tr><td>ThinAirRead</td><td>a value read that nobody wrote</td>
 *       <td>x</td><td>x</td><td>x</td></tr>
 *   <tr><td>CyclicCO</td><td>the causal order has a cycle</td><td>x</td><td>x</td><td>x</td></tr>
 *   <tr><td>WriteCOInitRead</td><td>the initial value read after a write</td>
 *       <td>x</td><td>x</td><td>x</td></tr>
 *   <tr><td>WriteCORead</td><td>an overwritten value read</td><td>x</td><td>x</td><td>x</td></tr>
 *   <tr><td>CyclicCF</td><td>no common order of conflicting writes</td>
 *       <td></td><td>x</td><td></td></tr>
 *   <tr><td>WriteHBInitRead, CyclicHB</td><td>no order of the writes for one session</td>
 *       <td></td><td></td><td>x</td></tr>
 * </table>
 *
 * <h2>Session guarantees and PRAM</h2>
 *
 * <p>Terry et al. [2] speak of what servers hold. A history shows only what clients saw, so the
 * guarantees are decided as the existence of versions that explain it, which keep the order in
 * which each session wrote a key. With {@code w1} before {@code w2} in one session:
 *
 * <ul>
 *   <li><em>Read your writes</em>: no read returns anything older than a write of its key that came
 *       before it in its session.
 *   <li><em>Monotonic reads</em>: for each session and key there is one order of the versions in
 *       which no read returns anything older than the reads before it. So 1, 2 and again 1 is a
 *       violation.
 *   <li><em>Monotonic writes</em>: after a read that returned {@code w2} no later read of the same
 *       session on the key of {@code w1} returns anything that is older than {@code w1} in every
 *       order, nor {@code w1} itself if {@code w2} wrote the same key.
 *   <li><em>Writes follow reads</em>: the same where the session of {@code w2} had read {@code w1}
 *       before it wrote {@code w2}, or a write that follows {@code w1} in this way.
 *   <li><em>PRAM</em> [4]: for each session there is an order of its operations and of all writes
 *       of others, keeping the order of each session, that explains what it read.
 * </ul>
 *
 * <p>The definitions of Brzezinski et al. [3] ask of a server that has {@code w2} that it has
 * {@code w1}; here a session that has seen {@code w2} is asked, as on jepsen.io/consistency. So a
 * store whose servers apply writes in order breaks monotonic writes if a client goes back to a
 * server that is behind.
 *
 * <h2>Cost</h2>
 *
 * <p>With n operations and k sessions: read-your-writes, monotonic reads and monotonic writes take
 * O(n log n); writes-follow-reads, CC and CCv O(n k log n) and 4 n k bytes; PRAM and CM saturate an
 * order for each session, O(n k²) where few passes suffice, as in histories of real stores.
 *
 * <h2>Sources</h2>
 *
 * <ol>
 *   <li>Bouajjani, Enea, Guerraoui, Hamza, "On Verifying Causal Consistency", POPL 2017.
 *   <li>Terry, Demers, Petersen, Spreitzer, Theimer, Welch, "Session Guarantees for Weakly
 *       Consistent Replicated Data", PDIS 1994.
 *   <li>Brzezinski, Sobaniec, Wawrzyniak, "Session Guarantees to Achieve PRAM Consistency of
 *       Replicated Shared Objects", PPAM 2003.
 *   <li>Lipton and Sandberg, "PRAM: A Scalable Shared Memory", Princeton CS-TR-180-88, 1988.
 * </ol>
 */
@NullMarked
package dev.synod.checker.register;

import org.jspecify.annotations.NullMarked;
