package dev.rappel.engine.ssh.keys;

import java.nio.file.Path;
import java.util.Optional;

/** Supplies passphrases for private keys, usually by prompting on the terminal. */
@FunctionalInterface
public interface KeyPassphraseSource {
    /** Never supplies a passphrase. */
    KeyPassphraseSource NONE = (key, retry) -> Optional.empty();

    /**
     * Returns a key's passphrase. Called once per key and run, and again after a wrong passphrase.
     *
     * @param retry whether the previous passphrase was wrong
     * @return empty if none is available
     */
    Optional<char[]> ask(Path key, boolean retry) throws InterruptedException;
}
