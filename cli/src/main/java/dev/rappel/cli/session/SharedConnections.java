package dev.rappel.cli.session;

import dev.rappel.cli.terminal.TerminalLogin;
import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.ssh.ConnectionSource;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import org.jspecify.annotations.Nullable;

/** Connects the sessions of one command, which asks for each password and passphrase only once. Thread-safe. */
public final class SharedConnections implements AutoCloseable {
    private final TerminalLogin console = new TerminalLogin();
    private final ConnectionSource source = new ConnectionSource(TerminalQuestions.passphrases(), console);
    private final ConnectingCommandOptions options;
    private @Nullable EnteredPasswords passwords;

    public SharedConnections(ConnectingCommandOptions options) {
        this.options = options;
    }

    /** Prompts for passwords. Call it only after validation, so that the user does not enter one in vain. */
    synchronized HostConnections open(ConnectionSettingsByHost settings, AnsibleConfig config, KnownSecrets secrets)
            throws Failure, InterruptedException {
        console.hide(secrets);
        source.maskWith(secrets::mask);
        if (passwords == null) {
            passwords = options.passwords(config);
            passwords.hide(secrets);
        }
        EnteredPasswords entered = passwords;
        return source.open(
                settings.targets(entered), name -> settings.otherTarget(name, entered), options.lockTimeout());
    }

    @Override
    public void close() {
        source.close();
    }
}
