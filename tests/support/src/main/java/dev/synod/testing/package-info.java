/**
 * Tools and recorded data that tests need, and the result of a test if the machine lacks them.
 *
 * <table>
 *   <caption>Missing requirements, and the result of the test</caption>
 *   <tr><th>missing</th><th>usually</th><th>with {@code CI=true}</th></tr>
 *   <tr><td>a tool of the operating system, {@link dev.synod.testing.RequiresTool}</td>
 *     <td>skipped, the reason is printed</td><td>failed</td></tr>
 *   <tr><td>recorded data without a sample, {@link dev.synod.testing.SharedData}</td>
 *     <td>skipped, the reason is printed</td><td>skipped, the reason is printed</td></tr>
 * </table>
 *
 * <p>Continuous integration has to install the tools. The project has samples of only some recorded
 * data, since others may not be published.
 *
 * <p>{@link dev.synod.testing.Integration} and {@link dev.synod.testing.Large} move a test out of
 * the first tier, and {@link dev.synod.testing.Tier} enforces the former for fixtures.
 *
 * <p>{@link dev.synod.testing.GuideCode} compiles and runs the code of a guide. {@link
 * dev.synod.testing.InMemoryCompiler} returns the compiler's errors, for tests of code that must
 * not compile. {@link dev.synod.testing.AnotherJvm} runs a program in a process of its own.
 *
 * <p>Modules use this package in their tests only.
 */
@NullMarked
package dev.synod.testing;

import org.jspecify.annotations.NullMarked;
