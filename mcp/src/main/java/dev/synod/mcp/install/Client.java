package dev.synod.mcp.install;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A product that runs assistants, and where it looks for a project's servers, agents and skills.
 */
public enum Client {
  CLAUDE("claude", "Claude Code", ".mcp.json", "mcpServers", ".claude"),
  CURSOR("cursor", "Cursor", ".cursor/mcp.json", "mcpServers", ".cursor"),
  VSCODE("vscode", "VS Code", ".vscode/mcp.json", "servers", ".github");

  private static final Pattern TOOLS = Pattern.compile("(?m)^tools:.*\n");

  public final String option;
  final String title;
  final String configuration;
  final String serversKey;
  private final String directory;

  Client(String option, String title, String configuration, String serversKey, String directory) {
    this.option = option;
    this.title = title;
    this.configuration = configuration;
    this.serversKey = serversKey;
    this.directory = directory;
  }

  /** The files that show that a project uses this client. */
  List<String> signs() {
    return switch (this) {
      case CLAUDE -> List.of(".claude", "CLAUDE.md", ".mcp.json");
      case CURSOR -> List.of(".cursor", ".cursorrules");
      case VSCODE -> List.of(".vscode", ".github/copilot-instructions.md", ".github/agents");
    };
  }

  /** The name of the client's executable. */
  String program() {
    return this == VSCODE ? "code" : option;
  }

  /** The path of a file below {@code assistants/skills}. */
  String skillPath(String name) {
    return directory + "/skills/" + name;
  }

  /** The path of a file in {@code assistants/agents}. */
  String agentPath(String name) {
    return directory
        + "/agents/"
        + (this == VSCODE ? name.replaceFirst("\\.md$", ".agent.md") : name);
  }

  /** Translates an agent from the format of Claude Code. */
  String agent(String text) {
    Matcher tools = TOOLS.matcher(text);
    return switch (this) {
      case CLAUDE -> text;
      // A subagent of Cursor has no such field: it inherits all tools.
      case CURSOR -> tools.replaceFirst("");
      case VSCODE ->
          tools.replaceFirst("tools: ['read', 'search', 'edit', 'execute', 'synod/*']\n");
    };
  }

  /** What the user does after the installation, without the final period. */
  String serverStep() {
    return switch (this) {
      case CLAUDE -> "Start Claude Code in the project, and approve the synod server";
      case CURSOR -> "Enable the synod server in Cursor's MCP settings";
      case VSCODE -> "Start the synod server from .vscode/mcp.json";
    };
  }

  /** How the user then reaches Synod's agent. */
  String agentStep() {
    return switch (this) {
      case CLAUDE -> "ask for the distributed-systems agent";
      case CURSOR -> "type /distributed-systems";
      case VSCODE -> "select the distributed-systems agent in the chat";
    };
  }
}
