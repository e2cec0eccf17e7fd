package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.SshAlgorithms;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Builds the options of a master connection. All that concerns the login is left to the user's configuration. */
final class OpenSshOptions {
    private OpenSshOptions() {}

    /**
     * @param jump the master connection to the last jump host
     */
    static List<String> of(
            Hop hop,
            SshConfigQuery configuration,
            Optional<ControlMasterConnection> jump,
            OpenSshClient.Questions questions)
            throws Failure, InterruptedException {
        // ssh keeps the first value of a setting, but the last of a flag.
        List<String> options = new ArrayList<>();
        settings(hop, jump, questions).forEach(setting -> options.addAll(List.of("-o", setting)));
        for (Iterator<String> words = configuration.options(hop.target()).iterator(); words.hasNext(); ) {
            String word = words.next();
            if (word.startsWith("-J")) {
                // ssh refuses -J beside a ProxyCommand, but lets the command override the setting.
                options.addAll(List.of(
                        "-o",
                        "ProxyJump=" + (word.equals("-J") && words.hasNext() ? words.next() : word.substring(2))));
            } else if (!word.matches("-[Mfy]")) {
                options.add(word);
            }
        }
        if (!hop.settings().algorithms().containsKey(SshAlgorithms.CIPHER_OPTION)) {
            // ssh prefers ChaCha20, which makes uploads much slower than a cipher that the CPU accelerates.
            configuration.defaultCiphers().stream()
                    .sorted(Comparator.comparing(cipher -> !cipher.contains("-gcm@")))
                    .reduce((list, cipher) -> list + "," + cipher)
                    .ifPresent(list -> options.addAll(List.of("-o", "Ciphers=" + list)));
        }
        options.addAll(List.of("-N", "-T", "-a", "-x", "-vv"));
        return options;
    }

    private static List<String> settings(
            Hop hop, Optional<ControlMasterConnection> jump, OpenSshClient.Questions questions) {
        SshSettings configured = hop.settings();
        String strictness = switch (configured.strictness()) {
            case STRICT -> "yes";
            case ACCEPT_NEW -> "accept-new";
            case OFF -> "no";
        };
        List<String> settings = new ArrayList<>(List.of(
                "ControlMaster=yes",
                "ControlPersist=no",
                "ClearAllForwardings=yes",
                "PermitLocalCommand=no",
                "NumberOfPasswordPrompts=1",
                "UpdateHostKeys=no",
                "StrictHostKeyChecking=" + strictness,
                // Rappel has its own deadline, which stands still while the operator answers.
                "ConnectTimeout=86400",
                "ServerAliveInterval=" + configured.aliveInterval().toSeconds(),
                "ServerAliveCountMax=" + aliveCount(hop)));
        if (jump.isPresent()) {
            settings.add("ProxyCommand=" + jump.get().proxyCommandTo(configured).replace("%", "%%"));
            settings.add("ProxyUseFdpass=no");
        } else if (configured.proxyCommand().isEmpty()) {
            // A ProxyJump under "Host *" would route a jump host through itself.
            settings.add("ProxyCommand=none");
        }
        if (configured.forks()) {
            // Not always given, because ssh before 8.7 refuses it.
            settings.add("ForkAfterAuthentication=no");
        }
        if (questions == OpenSshClient.Questions.FORBIDDEN) {
            // Before 8.7, the last of these turns the second back on.
            settings.addAll(List.of(
                    "PasswordAuthentication=no",
                    "KbdInteractiveAuthentication=no",
                    "ChallengeResponseAuthentication=no"));
        } else if (hop.target().password().isPresent()) {
            settings.add("BatchMode=no");
        }
        return settings;
    }

    /** Returns the silence after which ssh gives up, unless a long {@code ansible_timeout} extends it. */
    static Duration silenceLimit(SshSettings settings) {
        return settings.aliveInterval().multipliedBy(settings.aliveCount());
    }

    /** ssh applies its limit of silence to the login too, where a host may wait for a push message to be confirmed. */
    private static long aliveCount(Hop hop) {
        Duration signOn = hop.target().signOnTimeout();
        return signOn.equals(SshTarget.SIGN_ON_TIMEOUT)
                ? hop.settings().aliveCount()
                : Math.max(
                        hop.settings().aliveCount(),
                        signOn.dividedBy(hop.settings().aliveInterval()) + 1);
    }
}
