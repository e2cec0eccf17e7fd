package dev.rappel.modules.packages;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PathEntry;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** A downloaded OpenPGP key, which may be binary. */
public record SigningKey(String base64) implements NewContent {
    private static final String WRITE = ScriptFactory.text(SigningKey.class, "write-key.sh");

    private byte[] bytes() {
        return Base64.getDecoder().decode(base64);
    }

    boolean isArmored() {
        return new String(bytes(), StandardCharsets.ISO_8859_1).contains("-----BEGIN PGP PUBLIC KEY BLOCK-----");
    }

    @Override
    public String sha256() {
        return Sha256.of(bytes());
    }

    @Override
    public long size() {
        return bytes().length;
    }

    @Override
    public boolean secret() {
        return false;
    }

    @Override
    public boolean isFetched() {
        return true;
    }

    @Override
    public Optional<String> text() {
        return Optional.empty();
    }

    @Override
    public String describe() {
        return "signing key, SHA-256 " + sha256().substring(0, 12);
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        return ScriptFactory.step(WRITE, target.text(), base64, PathChangeSteps.octal(permissions));
    }
}
