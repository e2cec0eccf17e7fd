package dev.rappel.lab.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The configuration of one host. {@link #standard()} is a typical host; each {@code with…} method
 * adds a quirk found in production.
 *
 * @param user the login user, authenticated by the lab's key; never root (see {@link #rootLogin})
 * @param sudoPassword the sudo password; empty for passwordless sudo
 * @param rootLogin whether root may also log in with the lab's key
 * @param sshPort the port of sshd
 * @param shell the login shell: /bin/bash, /bin/sh or /usr/bin/fish
 * @param chattyBashrc whether the shell's startup file prints to standard output, even for SSH
 *     commands
 * @param germanLocale whether every login, and sudo, uses {@code LANG=de_DE.UTF-8}
 * @param noexecTmp whether /tmp is mounted noexec
 * @param sudoLecture whether sudo prints its lecture before every password prompt
 * @param behindJump whether the host is reachable only through the lab's {@code jump} host
 * @param hardened whether to imitate a hardened RHEL 8: /bin/sh is bash and writes here-documents
 *     to a full /tmp, and {@code TMOUT} is exported and read-only in every login
 * @param smallDisks size-limited file systems that can be filled; they are in memory, so a reboot
 *     empties them
 */
public record HostOptions(
        String user,
        Optional<String> sudoPassword,
        boolean rootLogin,
        int sshPort,
        String shell,
        boolean chattyBashrc,
        boolean germanLocale,
        boolean noexecTmp,
        boolean sudoLecture,
        boolean behindJump,
        boolean hardened,
        List<SmallDisk> smallDisks) {

    /**
     * A size-limited file system.
     *
     * @param path the absolute mount point
     * @param bytes the size
     */
    public record SmallDisk(String path, long bytes) {}

    public HostOptions {
        smallDisks = List.copyOf(smallDisks);
    }

    /** Returns the default options: user {@code ops} with key-based login, passwordless sudo, port 22 and bash. */
    public static HostOptions standard() {
        return new HostOptions(
                "ops", Optional.empty(), false, 22, "/bin/bash", false, false, false, false, false, false, List.of());
    }

    public HostOptions withUser(String name) {
        return with(draft -> draft.user = name);
    }

    public HostOptions withSudoPassword(String password) {
        return with(draft -> draft.sudoPassword = Optional.of(password));
    }

    public HostOptions withRootLogin() {
        return with(draft -> draft.rootLogin = true);
    }

    public HostOptions withSshPort(int port) {
        return with(draft -> draft.sshPort = port);
    }

    public HostOptions withShell(String path) {
        return with(draft -> draft.shell = path);
    }

    public HostOptions withChattyBashrc() {
        return with(draft -> draft.chattyBashrc = true);
    }

    public HostOptions withGermanLocale() {
        return with(draft -> draft.germanLocale = true);
    }

    public HostOptions withNoexecTmp() {
        return with(draft -> draft.noexecTmp = true);
    }

    public HostOptions withSudoLecture() {
        return with(draft -> draft.sudoLecture = true);
    }

    public HostOptions withBehindJump() {
        return with(draft -> draft.behindJump = true);
    }

    public HostOptions withHardened() {
        return with(draft -> draft.hardened = true);
    }

    /** Returns a copy with a size-limited file system of {@code bytes} mounted at {@code path}. */
    public HostOptions withSmallDisk(String path, long bytes) {
        return with(draft -> draft.smallDisks.add(new SmallDisk(path, bytes)));
    }

    private HostOptions with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.options();
    }

    /** A mutable copy used by the {@code with…} methods. */
    private static final class Draft {
        private String user;
        private Optional<String> sudoPassword;
        private boolean rootLogin;
        private int sshPort;
        private String shell;
        private boolean chattyBashrc;
        private boolean germanLocale;
        private boolean noexecTmp;
        private boolean sudoLecture;
        private boolean behindJump;
        private boolean hardened;
        private final List<SmallDisk> smallDisks;

        Draft(HostOptions from) {
            user = from.user;
            sudoPassword = from.sudoPassword;
            rootLogin = from.rootLogin;
            sshPort = from.sshPort;
            shell = from.shell;
            chattyBashrc = from.chattyBashrc;
            germanLocale = from.germanLocale;
            noexecTmp = from.noexecTmp;
            sudoLecture = from.sudoLecture;
            behindJump = from.behindJump;
            hardened = from.hardened;
            smallDisks = new ArrayList<>(from.smallDisks);
        }

        HostOptions options() {
            return new HostOptions(
                    user,
                    sudoPassword,
                    rootLogin,
                    sshPort,
                    shell,
                    chattyBashrc,
                    germanLocale,
                    noexecTmp,
                    sudoLecture,
                    behindJump,
                    hardened,
                    smallDisks);
        }
    }

    /** Returns a description that omits the sudo password. */
    @Override
    public String toString() {
        return "HostOptions[user=%s, sudo %s, port %d, shell %s]"
                .formatted(user, sudoPassword.isPresent() ? "with password" : "without password", sshPort, shell);
    }
}
