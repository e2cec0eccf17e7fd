package dev.rappel.lab.host;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.Optional;

/**
 * Generates the script that configures a container as the requested host. It runs as root before
 * systemd first starts, from the directory that holds the files it installs.
 */
final class FirstBootScript {
    private FirstBootScript() {}

    /**
     * Returns the first-boot script for a host with the given options.
     *
     * @param gateway this machine's address in the lab's network
     */
    static String script(HostOptions options, String gateway) {
        StringBuilder s = new StringBuilder();
        s.append("""
            set -eu
            cd /etc/rappel-lab
            for key in ed25519 ecdsa; do
                install -m 600 "ssh_host_${key}_key" "/etc/ssh/ssh_host_${key}_key"
                install -m 644 "ssh_host_${key}_key.pub" "/etc/ssh/ssh_host_${key}_key.pub"
            done
            """);
        s.append("user=").append(ShellWords.singleQuote(options.user())).append('\n');
        s.append("shell=").append(ShellWords.singleQuote(options.shell())).append('\n');
        s.append("""
            id "$user" >/dev/null 2>&1 || useradd --create-home "$user"
            usermod --shell "$shell" --password '*' "$user"
            home=$(getent passwd "$user" | cut -d: -f6)
            install -d -o "$user" -g "$user" -m 700 "$home/.ssh"
            install -o "$user" -g "$user" -m 600 authorized_keys "$home/.ssh/authorized_keys"
            """);
        sudo(s, options);
        ssh(s, options);
        if (options.has(HostOptions.Quirk.CHATTY_BASHRC)) {
            s.append("""
                # First line, before the one that leaves where nobody types.
                { echo 'echo "Welcome to $(hostname), mind the gap."'; cat "$home/.bashrc"; } >bashrc
                install -o "$user" -g "$user" -m 644 bashrc "$home/.bashrc"
                install -d -o "$user" -g "$user" "$home/.config" "$home/.config/fish"
                echo 'echo "Welcome to "(hostname)", mind the gap."' >"$home/.config/fish/config.fish"
                """);
        }
        if (options.has(HostOptions.Quirk.GERMAN_LOCALE)) {
            s.append("echo 'LANG=de_DE.UTF-8' >/etc/default/locale\n");
        }
        if (options.has(HostOptions.Quirk.HARDENED)) {
            s.append(HardenedHostScript.SCRIPT);
        }
        if (options.has(HostOptions.Quirk.BEHIND_JUMP)) {
            s.append("gateway=").append(ShellWords.singleQuote(gateway)).append('\n');
            s.append("""
                cat >/etc/nftables.conf <<EOF
                #!/usr/sbin/nft -f
                # Only the other hosts of the network get in; what comes from the machine around them does not.
                table inet behind_jump
                delete table inet behind_jump
                table inet behind_jump {
                    chain input {
                        type filter hook input priority 0; policy accept;
                        ip saddr $gateway drop
                    }
                }
                EOF
                ln -sf /lib/systemd/system/nftables.service /etc/systemd/system/sysinit.target.wants/nftables.service
                """);
        }
        s.append("set -- ").append(HostTrait.HIDDEN_PROGRAMS);
        options.traits().stream().sorted().forEach(trait -> s.append(' ').append(trait.word()));
        s.append('\n').append(ShellResource.text(FirstBootScript.class, "traits.sh"));
        return s.toString();
    }

    private static void sudo(StringBuilder s, HostOptions options) {
        Optional<String> password = options.sudoPassword();
        String right = password.isPresent() ? "ALL" : "NOPASSWD: ALL";
        s.append("echo \"$user ALL=(ALL:ALL) ").append(right).append("\" >sudoers\n");
        if (options.has(HostOptions.Quirk.SUDO_LECTURE)) {
            s.append("echo 'Defaults lecture=always' >>sudoers\n");
        }
        s.append("install -m 440 sudoers /etc/sudoers.d/lab\n");
        // Pass the password on standard input so that `ps` never shows it.
        password.ifPresent(p -> s.append("chpasswd <<'RAPPEL-LAB-PASSWORD'\n")
                .append(options.user())
                .append(':')
                .append(p)
                .append("\nRAPPEL-LAB-PASSWORD\n"));
    }

    private static void ssh(StringBuilder s, HostOptions options) {
        s.append("{\n");
        // sshd uses the first value it reads, and this file sorts before the image's own.
        s.append("echo 'Port ").append(options.sshPort()).append("'\n");
        s.append("echo 'HostKey /etc/ssh/ssh_host_ed25519_key'\n");
        s.append("echo 'HostKey /etc/ssh/ssh_host_ecdsa_key'\n");
        if (options.has(HostOptions.Quirk.ROOT_LOGIN)) {
            s.append("echo 'PermitRootLogin prohibit-password'\n");
        }
        s.append("} >/etc/ssh/sshd_config.d/40-host.conf\n");
        if (options.has(HostOptions.Quirk.ROOT_LOGIN)) {
            s.append("install -d -m 700 /root/.ssh\n");
            s.append("install -m 600 authorized_keys /root/.ssh/authorized_keys\n");
        }
    }
}
