package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SearchPath;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A connection to a jump host that an ssh keeps open ({@code ControlMaster} in ssh_config(5)): the user's own, or one that
 * Rappel has started.
 *
 * @param arguments the ssh arguments before the host name
 */
record ControlMasterConnection(List<String> arguments, String host) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    ControlMasterConnection {
        arguments = List.copyOf(arguments);
    }

    /**
     * Returns the control master connection for a jump host. Uses the same arguments as ssh does for {@code
     * ProxyJump}, because the control socket path depends on them.
     */
    static ControlMasterConnection to(SshTarget jump) {
        List<String> command = new ArrayList<>(jump.arguments());
        jump.user().ifPresent(u -> command.addAll(List.of("-l", u)));
        jump.port().ifPresent(p -> command.addAll(List.of("-p", Integer.toString(p))));
        return new ControlMasterConnection(command, jump.address());
    }

    /** Returns the master at a socket. If that is gone, ssh must fail rather than make a connection of its own. */
    static ControlMasterConnection at(Path socket) {
        return new ControlMasterConnection(
                List.of("-F", "/dev/null", "-S", socket.toString(), "-o", "ProxyCommand=false"), "jump");
    }

    boolean isOpen() throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("ssh", "-O", "check"));
        command.addAll(arguments);
        command.addAll(List.of("--", host));
        try {
            Process check = LocalPaths.process(command)
                    .redirectInput(Redirect.from(new File("/dev/null")))
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            try {
                return check.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) && check.exitValue() == 0;
            } finally {
                check.destroyForcibly();
            }
        } catch (IOException e) {
            // ssh is not installed.
            return false;
        }
    }

    /** Returns a non-interactive proxy command that connects to the next hop. */
    String proxyCommandTo(SshSettings next) {
        // As the client of a master, ssh ends on the terminal's signals even if it was started with them ignored.
        List<String> command = new ArrayList<>(List.of("ssh", "-o", "BatchMode=yes"));
        if (SearchPath.parse(LocalPaths.variable("PATH").orElse("/usr/bin"))
                .find("setsid")
                .isPresent()) {
            command.addFirst("setsid");
        }
        command.addAll(arguments);
        command.addAll(List.of("-W", "[" + next.address() + "]:" + next.port(), "--", host));
        return ShellWords.join(command);
    }
}
