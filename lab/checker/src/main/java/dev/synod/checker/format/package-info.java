/**
 * Readers of history files: our own JSON lines, and the formats of other tools. {@code
 * docs/reference/history-format.md} describes each format and what a reader assumes about it.
 *
 * <pre>{@code
 * History history = new HistoryReader(ReadOptions.STANDARD).read(Path.of("history.edn"));
 * }</pre>
 *
 * <p>{@code HistorySource} is what the command uses: it also converts numbers that were read as
 * texts, reports what it skipped, and reads Elle's files faster. A file passes these stages:
 *
 * <ol>
 *   <li>{@code PlainText} unpacks gzip and zip, and converts UTF-16 to UTF-8.
 *   <li>{@code HistoryFormat} detects the format by the first bytes.
 *   <li>The format's reader parses it. For formats of events, {@code JsonReader} or {@code
 *       EdnReader} makes {@code Form}s, a {@code Dialect} makes operations and outcomes of them,
 *       and {@code EventPairing} pairs invocations with completions.
 *   <li>A {@code Sink} keeps only the calls or the transactions, in columns. So a file may be much
 *       larger than the heap.
 * </ol>
 *
 * <p>Readers survive any content, including malformed UTF-8, endless lines and endless nesting:
 * within the {@link dev.synod.checker.format.Limits}, the outcome is a history, or one {@link
 * dev.synod.checker.format.HistoryFormatException} with file, line, column, what was found there
 * and what was expected.
 */
@NullMarked
package dev.synod.checker.format;

import org.jspecify.annotations.NullMarked;
