package dev.synod.cli.mcp;

import dev.synod.cli.database.Connections;
import dev.synod.cli.mcp.tools.CommandRunner;
import dev.synod.cli.mcp.tools.ToolCalls;
import dev.synod.cli.terminal.CommandName;
import dev.synod.mcp.AssistantServer;
import java.io.IOException;
import java.nio.file.Path;

/** MCP servers that have the tools of the commands. */
public final class Servers {

  private Servers() {}

  public static AssistantServer withTools(
      CommandRunner runner, Path folder, String commandName, Connections connections)
      throws IOException {
    CommandName command = new CommandName(commandName);
    return new AssistantServer(
        "test", new ToolCalls(runner, folder, command, connections), command::in);
  }
}
