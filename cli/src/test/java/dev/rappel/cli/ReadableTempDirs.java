package dev.rappel.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** Creates the tests' directories with mode 0755. With JUnit's 0700, every file of a local host would be private. */
public final class ReadableTempDirs implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createTempDirectory("junit-"), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
