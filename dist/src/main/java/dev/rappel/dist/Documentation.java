package dev.rappel.dist;

import dev.rappel.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
        FileTree.copy(project.resolve("docs"), manual.resolve("docs"));
        ManPages.write(share.resolve("man/man1"));
        Path completions = project.resolve("dist/src/main/completions");
        FileTree.copy(completions.resolve("rappel.bash"), share.resolve("bash-completion/completions/rappel"));
        FileTree.copy(completions.resolve("_rappel"), share.resolve("zsh/site-functions/_rappel"));
        FileTree.copy(completions.resolve("rappel.fish"), share.resolve("fish/vendor_completions.d/rappel.fish"));
        StringWriter schema = new StringWriter();
        Main.commandLine("schema").setOut(new PrintWriter(schema)).execute("schema");
        Path directory = Files.createDirectories(share.resolve("rappel"));
        Files.writeString(directory.resolve("playbook.schema.json"), schema.toString());
        FileTree.copy(project.resolve("dist/src/main/kubernetes"), directory);
    }
}
