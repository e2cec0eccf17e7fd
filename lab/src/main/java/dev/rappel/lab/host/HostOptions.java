package dev.rappel.lab.host;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration of one host. {@link #standard()} is a typical host; each {@code with…} method
 * adds a quirk found in production.
 *
 * @param user the login user, authenticated by the lab's key; never root (see {@link Quirk#ROOT_LOGIN})
 * @param sudoPassword the sudo password; empty for passwordless sudo
 * @param sshPort the port of sshd
 * @param shell the login shell: /bin/bash, /bin/sh or /usr/bin/fish
 * @param smallDisks size-limited file systems that can be filled; they are in memory, so a reboot
 *     empties them
 * @param disks the file system of the {@link HostDisks}; empty for a host that runs from Docker's storage
 */
public record HostOptions(
        String user,
        Optional<String> sudoPassword,
        int sshPort,
        String shell,
        Set<Quirk> quirks,
        List<SmallDisk> smallDisks,
        Optional<DiskFileSystem> disks,
        Set<HostTrait> traits) {
    /** A deviation from the standard host. */
    public enum Quirk {
        /** Root may also log in with the lab's key. */
        ROOT_LOGIN,
        /** The shell's startup file prints to standard output, even for SSH commands. */
        CHATTY_BASHRC,
        /** Every login, and sudo, uses {@code LANG=de_DE.UTF-8}. */
        GERMAN_LOCALE,
        /** /tmp is mounted noexec. */
        NOEXEC_TMP,
        /** sudo prints its lecture before every password prompt. */
        SUDO_LECTURE,
        /** The host is reachable only through the lab's {@code jump} host. */
        BEHIND_JUMP,
        /**
         * Like a hardened RHEL 8: /bin/sh is bash and writes here-documents to a full /tmp, and {@code TMOUT} is
         * exported and read-only in every login.
         */
        HARDENED
    }

    /**
     * A size-limited file system.
     *
     * @param path the absolute mount point
     * @param bytes the size
     */
    public record SmallDisk(String path, long bytes) {}

    public HostOptions {
        quirks = Set.copyOf(quirks);
        traits = Set.copyOf(traits);
        smallDisks = List.copyOf(smallDisks);
    }

    /** Returns the default options: user {@code ops} with key-based login, passwordless sudo, port 22 and bash. */
    public static HostOptions standard() {
        return new HostOptions(
                "ops", Optional.empty(), 22, "/bin/bash", Set.of(), List.of(), Optional.empty(), Set.of());
    }

    public HostOptions withUser(String name) {
        return new HostOptions(name, sudoPassword, sshPort, shell, quirks, smallDisks, disks, traits);
    }

    public HostOptions withSudoPassword(String password) {
        return new HostOptions(user, Optional.of(password), sshPort, shell, quirks, smallDisks, disks, traits);
    }

    public HostOptions withRootLogin() {
        return with(Quirk.ROOT_LOGIN);
    }

    public HostOptions withSshPort(int port) {
        return new HostOptions(user, sudoPassword, port, shell, quirks, smallDisks, disks, traits);
    }

    public HostOptions withShell(String path) {
        return new HostOptions(user, sudoPassword, sshPort, path, quirks, smallDisks, disks, traits);
    }

    public HostOptions withChattyBashrc() {
        return with(Quirk.CHATTY_BASHRC);
    }

    public HostOptions withGermanLocale() {
        return with(Quirk.GERMAN_LOCALE);
    }

    public HostOptions withNoexecTmp() {
        return with(Quirk.NOEXEC_TMP);
    }

    public HostOptions withSudoLecture() {
        return with(Quirk.SUDO_LECTURE);
    }

    public HostOptions withBehindJump() {
        return with(Quirk.BEHIND_JUMP);
    }

    public HostOptions withHardened() {
        return with(Quirk.HARDENED);
    }

    /** Returns a copy with a size-limited file system of {@code bytes} mounted at {@code path}. */
    public HostOptions withSmallDisk(String path, long bytes) {
        List<SmallDisk> extended = new ArrayList<>(smallDisks);
        extended.add(new SmallDisk(path, bytes));
        return new HostOptions(user, sudoPassword, sshPort, shell, quirks, extended, disks, traits);
    }

    public HostOptions withDisks(DiskFileSystem fileSystem) {
        return new HostOptions(user, sudoPassword, sshPort, shell, quirks, smallDisks, Optional.of(fileSystem), traits);
    }

    public HostOptions withTraits(Collection<HostTrait> added) {
        Set<HostTrait> extended = EnumSet.noneOf(HostTrait.class);
        extended.addAll(traits);
        extended.addAll(added);
        return new HostOptions(user, sudoPassword, sshPort, shell, quirks, smallDisks, disks, extended);
    }

    private HostOptions with(Quirk quirk) {
        Set<Quirk> extended = EnumSet.of(quirk);
        extended.addAll(quirks);
        return new HostOptions(user, sudoPassword, sshPort, shell, extended, smallDisks, disks, traits);
    }

    boolean has(Quirk quirk) {
        return quirks.contains(quirk);
    }

    /** Returns a description that omits the sudo password. */
    @Override
    public String toString() {
        return "HostOptions[user=%s, sudo %s, port %d, shell %s]"
                .formatted(user, sudoPassword.isPresent() ? "with password" : "without password", sshPort, shell);
    }
}
