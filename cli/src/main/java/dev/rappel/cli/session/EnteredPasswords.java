package dev.rappel.cli.session;

import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Passwords entered at a prompt. As in Ansible, they apply only to hosts without a password in the
 * inventory.
 *
 * @param login the SSH password
 * @param become the sudo password
 */
record EnteredPasswords(Optional<Value.Secret> login, Optional<Value.Secret> become) {
    /** Registers the passwords as secrets, so that they are masked in all output. */
    void hide(KnownSecrets secrets) {
        Stream.of(login, become)
                .flatMap(Optional::stream)
                .forEach(typed -> SecretTexts.maskSecrets(typed, secrets::add));
    }
}
