package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleInstallation;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.plan.AccessSettings;
import dev.rappel.engine.playbook.read.AnsibleCoreUse;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Vault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for reading encrypted files, and for running inventory scripts and ansible-core. */
@OptionGroup(Heading.VAULT)
public final class InputOptions {
    private static final String PASSWORD_FILE_VARIABLE = "ANSIBLE_VAULT_PASSWORD_FILE";

    private static final String DEFAULT_SCRIPT_TIMEOUT = "2m";

    @Option(
            names = "--vault-id",
            paramLabel = "[ID@]SOURCE",
            description = "Read a vault password from a file, a script or `prompt`. Repeatable.")
    private List<String> vaultIds = new ArrayList<>();

    @Option(
            names = {"--vault-password-file", "--vault-pass-file"},
            paramLabel = "FILE",
            description = "Read a vault password from a file or a script, in addition to " + PASSWORD_FILE_VARIABLE
                    + ". Repeatable.")
    private List<String> passwordFiles = new ArrayList<>();

    @Option(
            names = {"-J", "--ask-vault-pass", "--ask-vault-password"},
            description = "Prompt for a vault password.")
    private boolean askPassword;

    @OptionGroup(Heading.INVENTORY)
    @Option(
            names = "--script-timeout",
            paramLabel = "DURATION",
            description = "Time limit for each call of an inventory or vault password script (default: "
                    + DEFAULT_SCRIPT_TIMEOUT + ").")
    private @Nullable String scriptTimeout;

    @OptionGroup(Heading.PLAYBOOK)
    @Option(
            names = "--no-ansible-core",
            description =
                    "Refuse what Rappel does not implement, instead of running it with the installed ansible-core.")
    private boolean noAnsibleCore;

    private boolean isRehearsal;
    private @Nullable Vault vault;

    /** Takes the options that were not given from an earlier command. */
    void inherit(AccessSettings earlier) {
        if (vaultIds.isEmpty() && passwordFiles.isEmpty() && !askPassword) {
            vaultIds = earlier.vaultIds();
        }
        scriptTimeout = givenScriptTimeout().or(earlier::scriptTimeout).orElse(null);
        noAnsibleCore |= earlier.noAnsibleCore();
    }

    void makePathsAbsolute() {
        vaultIds = vaultIds.stream()
                .map(VaultId::parse)
                .map(id -> id.label() + "@" + id.source())
                .toList();
        passwordFiles = passwordFiles.stream().map(LocalPaths::absolute).toList();
    }

    boolean forbidsAnsibleCore() {
        return noAnsibleCore;
    }

    void markRehearsal() {
        isRehearsal = true;
    }

    AnsibleCoreUse ansibleCore(AnsibleConfig config) {
        AnsibleCoreUse.Mode allowed = isRehearsal ? AnsibleCoreUse.Mode.REHEARSAL : AnsibleCoreUse.Mode.ALLOWED;
        return new AnsibleCoreUse(
                noAnsibleCore ? AnsibleCoreUse.Mode.FORBIDDEN : allowed,
                AnsibleInstallation.of(System.getenv()).searchPath(),
                config.file());
    }

    /** Adds the password sources of Ansible's configuration, which Ansible also tries besides the given ones. */
    void add(AnsibleConfig config) {
        vaultIds = Stream.concat(vaultIds.stream(), config.list(AnsibleSetting.VAULT_IDENTITY_LIST).stream())
                .toList();
        passwordFiles = Stream.concat(passwordFiles.stream(), config.list(AnsibleSetting.VAULT_PASSWORD_FILE).stream())
                .toList();
        askPassword |= config.isTrue(AnsibleSetting.ASK_VAULT_PASS);
    }

    /** Returns the vault passwords, prompting for them on the first call if necessary. */
    public Vault vault() throws Failure, InterruptedException {
        if (vault == null) {
            vault = readVault();
        }
        return vault;
    }

    private Vault readVault() throws Failure, InterruptedException {
        List<byte[]> passwords = new ArrayList<>();
        for (VaultId id : passwordSources()) {
            passwords.add(id.readPassword(scriptTimeout()));
        }
        passwordFromEnvironment().ifPresent(passwords::add);
        return new Vault(passwords);
    }

    /**
     * The variable may be set for Ansible's sake, so an unusable file must not stop a command that needs no password.
     * One that does need it fails with the usual advice.
     */
    private Optional<byte[]> passwordFromEnvironment() throws Failure, InterruptedException {
        String file = System.getenv(PASSWORD_FILE_VARIABLE);
        if (file == null || file.isEmpty() || passwordSources().contains(VaultId.ofFile(VaultId.DEFAULT_LABEL, file))) {
            return Optional.empty();
        }
        Duration timeout = scriptTimeout();
        try {
            return Optional.of(VaultId.ofFile(VaultId.DEFAULT_LABEL, file).readPassword(timeout));
        } catch (Failure unusable) {
            return Optional.empty();
        }
    }

    List<VaultId> passwordSources() {
        List<VaultId> sources = new ArrayList<>();
        vaultIds.forEach(id -> sources.add(VaultId.parse(id)));
        passwordFiles.forEach(file -> sources.add(VaultId.ofFile(VaultId.DEFAULT_LABEL, file)));
        if (askPassword) {
            sources.add(new VaultId(VaultId.DEFAULT_LABEL, VaultId.PROMPT));
        }
        return sources.stream().distinct().toList();
    }

    Optional<String> givenScriptTimeout() {
        return Optional.ofNullable(scriptTimeout);
    }

    public Duration scriptTimeout() throws Failure {
        return DurationText.parse(givenScriptTimeout().orElse(DEFAULT_SCRIPT_TIMEOUT))
                .filter(Duration::isPositive)
                .orElseThrow(
                        () -> Failure.of(Failure.Kind.USAGE, "--script-timeout takes a duration such as 30s or 5m"));
    }
}
