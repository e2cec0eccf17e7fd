package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.value.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-1 and MD5 checksums that Ansible reports. No comparison of files relies on them. */
public record Checksums(String sha1, String md5) {
    public static Checksums of(FileContent content) throws IOException {
        try (InputStream in = open(content)) {
            MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            new DigestInputStream(new DigestInputStream(in, sha1), md5).transferTo(OutputStream.nullOutputStream());
            return new Checksums(
                    HexFormat.of().formatHex(sha1.digest()), HexFormat.of().formatHex(md5.digest()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static InputStream open(FileContent content) throws IOException {
        return switch (content) {
            case FileContent.Local local -> Files.newInputStream(local.file());
            case FileContent.Inline inline -> {
                Value text = inline.text() instanceof Value.Secret secret ? secret.reveal() : inline.text();
                yield new ByteArrayInputStream(((Value.Scalar) text).written().getBytes(StandardCharsets.UTF_8));
            }
        };
    }
}
