package dev.rappel.modules.file.path;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Content that is uploaded to the host.
 *
 * @param hidden whether the content must not be shown, even if it is not a secret value
 */
public record UploadedContent(FileContent content, boolean hidden) implements NewContent {
    public UploadedContent(FileContent content) {
        this(content, false);
    }

    /**
     * Wraps locally generated text.
     *
     * @param text a string, or a secret containing one
     */
    public static UploadedContent of(Value text) {
        return new UploadedContent(FileContent.Inline.of(text));
    }

    @Override
    public String sha256() {
        return content.sha256();
    }

    @Override
    public long size() {
        return content.size();
    }

    @Override
    public boolean secret() {
        return hidden
                || (content instanceof FileContent.Inline(Value text, String _, long _)
                        && text instanceof Value.Secret);
    }

    /**
     * Reads a local file and verifies it against its hash, so the result is always consistent with
     * the plan.
     */
    @Override
    public Optional<String> text() {
        if (content.size() > PathQuery.TEXT_LIMIT) {
            return Optional.empty();
        }
        return switch (content) {
            case FileContent.Inline(Value text, String _, long _) -> Optional.of(open(text));
            case FileContent.Local(var file, String sha256, long _) -> {
                try {
                    byte[] bytes = Files.readAllBytes(file);
                    yield Sha256.of(bytes).equals(sha256) ? PathQuery.text(bytes) : Optional.empty();
                } catch (IOException e) {
                    yield Optional.empty();
                }
            }
        };
    }

    private static String open(Value text) {
        Value open = text instanceof Value.Secret hidden ? hidden.reveal() : text;
        return open instanceof Value.Scalar scalar ? scalar.written() : "";
    }

    @Override
    public String describe() {
        return QuantityText.size(content.size());
    }

    @Override
    public Step put(HostPath target, PathEntry.Owned permissions, Optional<String> ids, boolean differs) {
        return new Step.Put(
                new Upload(content, target.text(), Integer.toOctalString(permissions.mode()), ids, differs));
    }
}
