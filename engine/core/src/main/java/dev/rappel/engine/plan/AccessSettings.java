package dev.rappel.engine.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options that give a command access to its input files and hosts. They never contain a password.
 *
 * @param user {@code --user}
 * @param privateKey {@code --private-key}
 * @param vaultIds the sources of the vault passwords, in the syntax of {@code --vault-id}
 * @param scriptTimeout {@code --script-timeout}, as given
 * @param noAnsibleCore {@code --no-ansible-core}
 * @param askPass {@code -k}
 * @param askBecomePass {@code -K}
 */
public record AccessSettings(
        Optional<String> user,
        Optional<String> privateKey,
        List<String> vaultIds,
        Optional<String> scriptTimeout,
        boolean noAnsibleCore,
        boolean askPass,
        boolean askBecomePass) {
    public static final AccessSettings NONE =
            new AccessSettings(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), false, false, false);

    public AccessSettings {
        vaultIds = List.copyOf(vaultIds);
    }

    /** Returns the arguments that repeat these settings, unquoted. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        user.ifPresent(name -> arguments.addAll(List.of("-u", name)));
        privateKey.ifPresent(file -> arguments.addAll(List.of("--private-key", file)));
        vaultIds.forEach(id -> arguments.addAll(List.of("--vault-id", id)));
        scriptTimeout.ifPresent(timeout -> arguments.addAll(List.of("--script-timeout", timeout)));
        if (noAnsibleCore) {
            arguments.add("--no-ansible-core");
        }
        arguments.addAll(prompts());
        return arguments;
    }

    /** Returns the options that ask for passwords. */
    public List<String> prompts() {
        return Stream.concat(
                        Stream.of("-k").filter(_ -> askPass), Stream.of("-K").filter(_ -> askBecomePass))
                .toList();
    }

    public AccessSettings asking(boolean login, boolean sudo) {
        return new AccessSettings(user, privateKey, vaultIds, scriptTimeout, noAnsibleCore, login, sudo);
    }
}
