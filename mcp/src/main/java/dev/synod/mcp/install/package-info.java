/**
 * The {@link dev.synod.mcp.install.Installer} sets up a project for Claude Code, Cursor or VS Code.
 *
 * <p>A {@code Client} knows the locations and the agent format of one product. {@code ServerEntry}
 * edits its configuration through {@code JsonText}, which changes only the characters that it must.
 * {@code OwnedText} decides whether an agent or a skill may be replaced. Each decision is a {@code
 * Change}. {@code Project} collects all of them before it writes, so invalid input changes nothing.
 *
 * <p>Configurations contain secrets. Messages never quote them, except the path of Synod's command.
 */
@NullMarked
package dev.synod.mcp.install;

import org.jspecify.annotations.NullMarked;
