package dev.rappel.engine.secret;

import dev.rappel.engine.text.UnifiedDiff;
import java.util.List;

/** Formats a {@link UnifiedDiff} with secrets masked. */
public final class MaskedDiff {
    private MaskedDiff() {}

    /** A line in which only a secret changes is still listed as changed. */
    public static List<String> of(String before, String after, KnownSecrets secrets) {
        KnownSecrets sealing = secrets.sealing();
        return UnifiedDiff.of(sealing.maskContent(before), sealing.maskContent(after)).stream()
                .map(line -> Seal.replaceAll(line, _ -> SecretMasker.MASK))
                .toList();
    }
}
