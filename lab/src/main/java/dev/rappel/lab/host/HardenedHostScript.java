package dev.rappel.lab.host;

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
    static final String SCRIPT = """
        ln -sf bash /bin/sh
        # PAM gives it to logins, systemd to services; sudo keeps it, and TMOUT, as some sites have it.
        echo 'BASH_COMPAT=50' >>/etc/environment
        echo 'Defaults env_keep += "BASH_COMPAT TMOUT"' >/etc/sudoers.d/bash
        mkdir -p /etc/systemd/system.conf.d
        printf '[Manager]\\nDefaultEnvironment=BASH_COMPAT=50\\n' >/etc/systemd/system.conf.d/bash.conf
        echo 'declare -xr TMOUT=5' >/etc/profile.d/tmout.sh
        { echo 'shopt -q login_shell || . /etc/profile.d/tmout.sh'; cat "$home/.bashrc"; } >bashrc
        install -o "$user" -g "$user" -m 644 bashrc "$home/.bashrc"
        # At every boot, as /tmp is in memory. Folders can still be made in it, which services need.
        cat >/etc/systemd/system/full-tmp.service <<'EOF'
        [Unit]
        Description=Fills /tmp
        Before=ssh.service
        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=-/bin/dd if=/dev/zero of=/tmp/full bs=4k status=none
        EOF
        ln -sf ../full-tmp.service /etc/systemd/system/multi-user.target.wants/full-tmp.service
        """;
}
