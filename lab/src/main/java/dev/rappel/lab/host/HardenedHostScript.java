package dev.rappel.lab.host;

import dev.rappel.engine.module.ShellResource;

/**
 * The part of the first-boot script that makes Debian's shells behave like those of a hardened RHEL
 * 8.
 */
final class HardenedHostScript {
    private HardenedHostScript() {}

    /**
     * Runs as root, with the login user's home directory in {@code $home}.
     *
     * <ul>
     *   <li>bash 4.4 writes every here-document to a file in TMPDIR. Later versions do so up to
     *       compatibility level 50, and above it use a pipe for short ones (bash, redir.c, {@code
     *       here_document_to_fd}).
     *   <li>RHEL's ~/.bashrc sources /etc/bashrc, which sources /etc/profile.d, so TMOUT also
     *       applies to SSH commands. A few seconds here reproduce the effect of a typical 15-minute
     *       timeout.
     * </ul>
     */
    static final String SCRIPT = ShellResource.text(HardenedHostScript.class, "harden-host.sh");
}
