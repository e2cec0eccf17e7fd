package dev.rappel.engine.playbook.read;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Whether the playbooks of one command may use an installed ansible-core, and which version they have used. */
public final class AnsibleCoreUse {

    /** What happens to a module or plugin that Rappel does not implement. */
    public enum Mode {
        /** ansible-core executes it, if it is installed. */
        ALLOWED,
        /** It is refused. */
        FORBIDDEN,
        /** It is skipped, because a rehearsal cannot confine Ansible to its own hosts. */
        REHEARSAL
    }

    private final Mode mode;
    private final List<Path> searchPath;
    private final Optional<String> configFile;
    private volatile Optional<String> version = Optional.empty();

    public AnsibleCoreUse(Mode mode, List<Path> searchPath) {
        this(mode, searchPath, Optional.empty());
    }

    /**
     * @param searchPath the directories that are searched for {@code ansible-playbook}
     * @param configFile the {@code ansible.cfg} that Rappel has read
     */
    public AnsibleCoreUse(Mode mode, List<Path> searchPath, Optional<String> configFile) {
        this.configFile = configFile;
        this.mode = mode;
        this.searchPath = List.copyOf(searchPath);
    }

    public Mode mode() {
        return mode;
    }

    public List<Path> searchPath() {
        return searchPath;
    }

    public Optional<String> configFile() {
        return configFile;
    }

    public void recordVersion(String used) {
        version = Optional.of(used);
    }

    /** Returns the version of ansible-core; empty as long as nothing has needed it. */
    public Optional<String> version() {
        return version;
    }
}
