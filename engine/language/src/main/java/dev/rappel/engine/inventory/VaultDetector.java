package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Detects files and values encrypted with ansible-vault. */
public final class VaultDetector {
    /** The beginning of encrypted files and values. */
    public static final String HEADER = "$ANSIBLE_VAULT;";

    private VaultDetector() {}

    /** Returns true if a playbook or task file is not encrypted; otherwise reports an error. */
    public static boolean isClear(SourceText source, DiagnosticCollector problems) {
        if (!source.text().startsWith(HEADER)) {
            return true;
        }
        problems.add(encrypted(source)
                .note("only inventories and variable files are decrypted, not playbooks or task files")
                .help("decrypt it (`ansible-vault decrypt`), and move its secrets to an encrypted variable file"));
        return false;
    }

    /** Returns the source, decrypted if necessary. Reports an error if it cannot be decrypted. */
    public static Optional<SourceText> plaintext(SourceText source, DiagnosticCollector problems) {
        if (!source.text().startsWith(HEADER)) {
            return Optional.of(source);
        }
        try {
            // The decoder's own diagnostics would quote the plaintext.
            Optional<SourceText> decoded = new SourceTextReader()
                    .decode(Vault.current().decrypt(source.text()), source.name(), new DiagnosticCollector());
            if (decoded.isEmpty()) {
                problems.add(encrypted(source)
                        .note("its plaintext is not UTF-8 text, or contains control characters")
                        .help("fix it with `ansible-vault edit`"));
            }
            return decoded.map(text -> SourceText.decrypted(text.name(), text.text()));
        } catch (Failure failure) {
            problems.add(encrypted(source).note(failure.what()).help(failure.help()));
            return Optional.empty();
        }
    }

    private static Diagnostic encrypted(SourceText source) {
        return Diagnostic.error(
                InventoryErrorCode.ENCRYPTED,
                "`" + source.name() + "` is encrypted with ansible-vault",
                source.span(0, HEADER.length() - 1));
    }

    /** Makes every scalar in a variable's value a secret if the variable is defined in an encrypted file. */
    public static Value guard(SourceSpan definition, Value value) {
        return definition.source().isDecrypted()
                ? UntypedDecoder.map(value, leaf -> leaf instanceof Value.Nothing ? leaf : new Value.Secret(leaf))
                : value;
    }

    /**
     * Returns an error if a file to be uploaded is encrypted. Ansible decrypts such files when it
     * copies them, whereas Rappel would upload the ciphertext.
     */
    public static Optional<Diagnostic> inFile(Path file, SourceSpan span) {
        return isEncrypted(file)
                ? Optional.of(Diagnostic.error(
                                InventoryErrorCode.ENCRYPTED, "`" + file + "` is encrypted with ansible-vault", span)
                        .note("the file would be copied to the host without being decrypted")
                        .help("decrypt it into a file that only you can read:"
                                + " `ansible-vault decrypt --output FILE "
                                + file
                                + "`"))
                : Optional.empty();
    }

    public static boolean isEncrypted(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        byte[] header = HEADER.getBytes(StandardCharsets.US_ASCII);
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(header.length), header);
        } catch (IOException e) {
            // The error is reported when the file is read.
            return false;
        }
    }

    public static boolean isIn(Value value) {
        return UntypedDecoder.anyLeaf(
                value,
                leaf -> leaf instanceof Value.Secret secret
                        ? isIn(secret.reveal())
                        : leaf instanceof Value.Text(String text) && text.startsWith(HEADER));
    }
}
