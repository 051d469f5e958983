package dev.synod.mcp.install;

import dev.synod.mcp.install.Change.Action;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One installation into a project. Invalid input causes an {@link InstallException}. */
public final class Installer {

  /** The changes for one client, beginning with its configuration, and what the user does next. */
  public record Setup(String heading, List<Change> changes, String nextStep) {}

  private final Project project;
  private final Map<String, String> environment;
  private final boolean force;
  private final Set<String> warnings = new LinkedHashSet<>();

  /** With {@code force}, the installer also replaces what the user has edited. */
  public Installer(Path directory, Map<String, String> environment, boolean force) {
    this.project = new Project(directory);
    this.environment = environment;
    this.force = force;
    if (isHome("HOME") || isHome("USERPROFILE")) {
      // The same paths in the home directory hold the settings for all of the user's projects.
      throw new InstallException(
          project.root() + ": found the home directory, expected the directory of a project");
    }
  }

  /** Plans the changes for the chosen clients, or for the detected ones if none is chosen. */
  public List<Setup> plan(List<Client> chosen) {
    Map<Client, String> clients = clients(chosen);
    Launcher launcher = Launcher.in(environment);
    Bundle bundle = Bundle.ofThisProgram();
    List<Setup> setups = new ArrayList<>();
    clients.forEach((client, reason) -> {
      List<Change> changes = plan(client, launcher, bundle);
      setups.add(new Setup(client.title + reason, changes, nextStep(client, changes)));
    });
    return setups;
  }

  private List<Change> plan(Client client, Launcher launcher, Bundle bundle) {
    ServerEntry entry = new ServerEntry(client, launcher, project.read(client.configuration));
    Change configuration = entry.install(project.root(), force);
    project.plan(configuration);
    if (entry.hasAbsolutePath()) {
      launcher.warning().ifPresent(warnings::add);
    }
    if (client == Client.CLAUDE && !entry.isStrict()) {
      warnings.add(
          ".mcp.json has comments or trailing commas. Claude Code loads no server from such a"
              + " file, so remove them.");
    }
    List<Change> changes = new ArrayList<>(List.of(configuration));
    bundle
        .agents()
        .forEach((name, text) -> changes.add(plan(client.agentPath(name), client.agent(text))));
    bundle.skills().forEach((name, text) -> changes.add(plan(client.skillPath(name), text)));
    return changes;
  }

  private Change plan(String path, String text) {
    Change shared = project.plannedFor(path);
    if (shared != null) {
      return new Change(
          path, Action.UNCHANGED, shared.text(), List.of("The same file as " + shared.path()));
    }
    Change change = OwnedText.install(path, project.read(path), text, force);
    project.plan(change);
    return change;
  }

  /** Writes the planned changes. */
  public void write() {
    project.write();
  }

  /** Why the planned configurations may not work. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  private boolean isHome(String variable) {
    String home = environment.get(variable);
    return home != null && !home.isEmpty() && Launcher.isSame(Path.of(home), project.root());
  }

  /** The chosen or detected clients, each with the reason for its heading. */
  private Map<Client, String> clients(List<Client> chosen) {
    Map<Client, String> clients = new EnumMap<>(Client.class);
    List<Client> all = List.of(Client.values());
    chosen.forEach(client -> clients.put(client, ""));
    if (clients.isEmpty()) {
      for (Client client : all) {
        Optional<String> sign = client.signs().stream().filter(project::has).findFirst();
        sign.ifPresent(file -> clients.put(client, " (found " + file + ")"));
      }
    }
    if (clients.isEmpty()) {
      for (Client client : all) {
        Launcher.onPath(client.program(), environment)
            .ifPresent(file -> clients.put(client, " (found " + file + ")"));
      }
    }
    if (clients.isEmpty()) {
      throw new InstallException(
          "mcp install: found no client in the project or on the PATH. Specify --client claude,"
              + " cursor or vscode");
    }
    return clients;
  }

  /** An agent of the same name that Synod did not install knows nothing of Synod. */
  private static String nextStep(Client client, List<Change> files) {
    String agent = client.agentPath("distributed-systems.md");
    if (files.stream()
        .anyMatch(file -> file.path().equals(agent) && OwnedText.isInstalled(file.text()))) {
      return client.serverStep() + ". Then " + client.agentStep() + ".";
    }
    return client.serverStep()
        + ". Synod's agent is not installed, because "
        + agent
        + " is your own. The tools work without it. To install it, rename your agent and its file,"
        + " and run this command again.";
  }
}
