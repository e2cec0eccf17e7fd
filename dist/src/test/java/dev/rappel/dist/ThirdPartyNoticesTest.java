package dev.rappel.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThirdPartyNoticesTest {
    private static final String PARENT =
            "<parent><groupId>org.example</groupId><artifactId>parent</artifactId><version>1</version></parent>";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void an_inherited_apache_licence_gets_its_text_beside_the_notice_of_the_jar() throws IOException {
        library("parent", declaring("The Apache License, Version 2.0"));
        write(library("child", PARENT, "META-INF/NOTICE"));

        assertThat(directory.resolve("legal/org.example.child/LICENSE"))
                .content()
                .contains("Apache License");
        assertThat(directory.resolve("legal/org.example.child/NOTICE")).exists();
        assertThat(directory.resolve("legal/THIRD-PARTY-NOTICES.txt"))
                .content()
                .contains("org.example:child:1  The Apache License, Version 2.0");
    }

    @Test
    void every_library_without_a_licence_text_or_a_declared_licence_fails_the_build() throws IOException {
        Path complete = library("complete", declaring("MIT"), "META-INF/LICENSE.txt");
        Path textless = library("textless", declaring("MIT"), "META-INF/NOTICE", "LICENSE.class");
        Path undeclared = library("undeclared", "<groupId>org.example</groupId>", "LICENSE");

        assertThatThrownBy(() -> write(complete, textless, undeclared))
                .hasMessageContainingAll("org.example:textless:1", "org.example:undeclared:1")
                .hasMessageNotContaining("complete");
    }

    private void write(Path... jars) throws IOException {
        ThirdPartyNotices.write(List.of(jars), Path.of("src/main/legal"), directory.resolve("legal"));
    }

    private static String declaring(String licence) {
        return "<groupId>org.example</groupId><licenses><license><name>" + licence + "</name></license></licenses>";
    }

    private Path library(String artifact, String pom, String... entries) throws IOException {
        Path version = Files.createDirectories(directory.resolve("repository/org/example/" + artifact + "/1"));
        Files.writeString(version.resolve(artifact + "-1.pom"), "<project>" + pom + "</project>");
        Path jar = version.resolve(artifact + "-1.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String entry : entries) {
                out.putNextEntry(new ZipEntry(entry));
            }
        }
        return jar;
    }
}
