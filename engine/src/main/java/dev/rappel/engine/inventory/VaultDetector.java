package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Detects files and values encrypted with ansible-vault. */
public final class VaultDetector {
    /** The beginning of encrypted files and values. */
    static final String HEADER = "$ANSIBLE_VAULT;";

    private VaultDetector() {}

    /** Returns true if the source is not encrypted; otherwise reports an error. */
    public static boolean isClear(SourceText source, DiagnosticCollector problems) {
        if (!source.text().startsWith(HEADER)) {
            return true;
        }
        problems.add(Diagnostic.error(
                        InventoryErrorCode.ENCRYPTED,
                        "`" + source.name() + "` is encrypted with ansible-vault",
                        source.span(0, HEADER.length() - 1))
                .note("encrypted files are not supported")
                .help("decrypt it (`ansible-vault decrypt`) into a file that only you can read,"
                        + " and mark its secrets with `!secret`"));
        return false;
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

    private static boolean isEncrypted(Path file) {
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

    static boolean isIn(Value value) {
        return switch (value) {
            case Value.Secret secret -> isIn(secret.reveal());
            case Value.Text(String text) -> text.startsWith(HEADER);
            case Value.ListValue(List<Value> items) -> items.stream().anyMatch(VaultDetector::isIn);
            case Value.MapValue fields -> fields.fields().values().stream().anyMatch(VaultDetector::isIn);
            case Value.Scalar _, Value.Nothing _ -> false;
        };
    }
}
