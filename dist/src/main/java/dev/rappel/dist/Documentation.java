package dev.rappel.dist;

import dev.rappel.engine.playbook.read.PlaybookSchema;
import dev.rappel.engine.registry.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the manual, the man pages, the shell completions, the playbook schema and the Job manifest. */
final class Documentation {
    private Documentation() {}

    /**
     * @param project the root of the checkout
     */
    static void write(Path project, Path share) throws IOException {
        Path manual = share.resolve("doc/rappel");
        FileTree.copy(project.resolve("README.md"), manual.resolve("README.md"));
        FileTree.copy(project.resolve("CHANGELOG.md"), manual.resolve("CHANGELOG.md"));
        FileTree.copy(project.resolve("CONTRIBUTING.md"), manual.resolve("CONTRIBUTING.md"));
        FileTree.copy(project.resolve("docs"), manual.resolve("docs"));
        ManPages.write(share.resolve("man/man1"));
        Path completions = project.resolve("dist/src/main/completions");
        FileTree.copy(completions.resolve("rappel.bash"), share.resolve("bash-completion/completions/rappel"));
        FileTree.copy(completions.resolve("_rappel"), share.resolve("zsh/site-functions/_rappel"));
        FileTree.copy(completions.resolve("rappel.fish"), share.resolve("fish/vendor_completions.d/rappel.fish"));
        // Without the plug-ins of the user who builds.
        String schema = PlaybookSchema.of(Modules.installed()).toPrettyString() + "\n";
        Path directory = Files.createDirectories(share.resolve("rappel"));
        Files.writeString(directory.resolve("playbook.schema.json"), schema);
        FileTree.copy(project.resolve("dist/src/main/kubernetes"), directory);
    }
}
