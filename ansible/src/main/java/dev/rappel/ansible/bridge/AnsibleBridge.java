package dev.rappel.ansible.bridge;

import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.playbook.read.AnsibleCoreUse;
import dev.rappel.engine.playbook.read.AnsibleSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SearchPath;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One playbook's access to ansible-core, with the plugins of its directories and roles. It is thread-safe. */
public final class AnsibleBridge {
    /** The timeout of a request that only loads code. */
    public static final Duration LOAD_TIMEOUT = Duration.ofMinutes(2);

    private final AnsibleSettings settings;
    private final Set<Path> playbookDirectories = new CopyOnWriteArraySet<>();
    private final Set<Path> roleDirectories = new CopyOnWriteArraySet<>();
    private final Map<ModuleName, InstalledModule> modules = new ConcurrentHashMap<>();

    private final Map<String, Set<String>> actionGroups = new ConcurrentHashMap<>();

    private record ModuleName(String name, List<String> collections) {}

    public AnsibleBridge(AnsibleSettings settings) {
        this.settings = settings;
    }

    public AnsibleConfig config() {
        return settings.config();
    }

    /** Adds the plugins and the collections next to a playbook. */
    public void addPlaybookDirectory(Path directory) {
        playbookDirectories.add(directory.toAbsolutePath());
    }

    /** Adds the plugins of a role. As in Ansible, they are then available to the whole playbook. */
    public void addRoleDirectory(Path directory) {
        // Each new directory replaces the workers, which then import their plugins again.
        try (DirectoryStream<Path> plugins =
                Files.newDirectoryStream(directory, "{library,module_utils,*_plugins,doc_fragments}")) {
            if (plugins.iterator().hasNext()) {
                roleDirectories.add(directory.toAbsolutePath());
            }
        } catch (IOException unreadable) {
            // The role's own files are reported.
        }
    }

    /** Returns where the playbook and its roles may keep Python for their modules. */
    public List<Path> moduleUtilities() {
        return Stream.concat(playbookDirectories.stream(), roleDirectories.stream())
                .map(directory -> directory.resolve("module_utils"))
                .toList();
    }

    /** Returns the number of directories added so far. A worker does not see those that are added after it is opened. */
    public int directoryCount() {
        return playbookDirectories.size() + roleDirectories.size();
    }

    /** @param collections the collections that a short name may be in */
    public InstalledModule module(String name, List<String> collections) {
        return modules.computeIfAbsent(
                new ModuleName(name, collections), _ -> new InstalledModule(this, name, collections));
    }

    /** Returns the modules that the playbook leaves to Ansible. */
    public Collection<InstalledModule> modules() {
        return Collections.unmodifiableCollection(modules.values());
    }

    /** Returns the qualified names of the modules in an action group. */
    public Set<String> actionGroup(String name) throws Failure {
        Set<String> members = actionGroups.get(name);
        if (members == null) {
            try {
                members = call(
                                AnsibleWorker.request("rappel_tasks.action_group")
                                        .put("name", name),
                                LOAD_TIMEOUT)
                        .valueStream()
                        .map(each -> each.asString(""))
                        .collect(Collectors.toUnmodifiableSet());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw Failure.of(Failure.Kind.INTERRUPTED, "interrupted");
            }
            actionGroups.put(name, members);
        }
        return members;
    }

    /** Whether this is a rehearsal, in which every request is refused. */
    public boolean isRehearsal() {
        return settings.core().mode() == AnsibleCoreUse.Mode.REHEARSAL;
    }

    /** Returns what the user must do before requests can be sent; empty if they can. Starts no process. */
    public Optional<String> remedy() {
        return switch (settings.core().mode()) {
            case FORBIDDEN -> Optional.of("without `--no-ansible-core`, an installed ansible-core would execute it");
            case REHEARSAL -> Optional.of("a rehearsal does not start ansible-core");
            case ALLOWED ->
                launcher().isPresent()
                        ? Optional.empty()
                        : Optional.of("install ansible-core on this machine (`pipx install --include-deps ansible`),"
                                + " and it will execute it; `ansible-playbook` must be on the PATH");
        };
    }

    /** Returns the Python that has ansible-core, or empty if there is none that may be used. */
    public Optional<String> python() {
        try {
            return remedy().isPresent()
                    ? Optional.empty()
                    : Optional.of(AnsibleProcess.interpreter(launcher().orElseThrow()));
        } catch (IOException | Failure unusable) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Sends one request to a new worker. */
    public JsonNode call(ObjectNode request, Duration timeout) throws Failure, InterruptedException {
        try (AnsibleWorker worker = openWorker()) {
            return worker.call(request, timeout);
        }
    }

    /**
     * Forks a worker that has the plugins added so far. The first call starts ansible-core.
     *
     * @throws Failure of kind REFUSED if there is a {@link #remedy}
     */
    public AnsibleWorker openWorker() throws Failure, InterruptedException {
        Optional<String> remedy = remedy();
        if (remedy.isPresent()) {
            throw Failure.of(Failure.Kind.REFUSED, "ansible-core is not available")
                    .help(remedy.get());
        }
        AnsibleProcess process = AnsibleProcess.shared(new AnsibleProcess.Installation(
                launcher().orElseThrow(),
                settings.collectionsPath(),
                settings.core().configFile()));
        settings.core().recordVersion(process.version());
        ObjectNode setup = AnsibleWorker.request("rappel_plugins.configure");
        playbookDirectories.stream().map(Path::toString).forEach(setup.putArray("playbook_directories")::add);
        roleDirectories.stream().map(Path::toString).forEach(setup.putArray("role_directories")::add);
        return AnsibleWorker.connect(process.socket(), setup);
    }

    private Optional<Path> launcher() {
        return new SearchPath(settings.core().searchPath()).find("ansible-playbook");
    }
}
