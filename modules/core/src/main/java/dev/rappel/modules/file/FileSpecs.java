package dev.rappel.modules.file;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.Outputs;

/** The declarations of {@code copy}, {@code template} and {@code file}. */
public final class FileSpecs {
    private FileSpecs() {}

    private static final DeclaredOutput DEST = Outputs.text("dest", "The path on the host.");
    private static final DeclaredOutput SHA256 = Outputs.text("sha256", "The SHA-256 of the content, in hexadecimal.");
    private static final DeclaredOutput SIZE = Outputs.integer("size", "The size in bytes.");
    private static final DeclaredOutput OWNER = Outputs.text("owner", "The owner's name.");
    private static final DeclaredOutput GROUP = Outputs.text("group", "The group's name.");
    private static final DeclaredOutput MODE = Outputs.text("mode", "The permission bits, in octal.");

    /** The result fields of modules that install a file. */
    public static DeclaredOutput[] placedFileResults() {
        return new DeclaredOutput[] {DEST, SHA256, SIZE, OWNER, GROUP, MODE};
    }

    public static final ModuleSpec<CopyArguments> COPY =
            ModuleSpec.of("copy", CopyArguments.class, """
                Copies content to a file on the host. The file is compared by hash, uploaded only \
                if it differs, and replaced atomically. The previous file is backed up, \
                so the change can be rolled back.\
                """, """
                - name: Install the new binary
                  copy:
                    src: files/appd
                    dest: /usr/local/bin/appd
                    mode: "0755"
                  become: true
                """).results(placedFileResults());

    public static final ModuleSpec<TemplateArguments> TEMPLATE =
            ModuleSpec.of("template", TemplateArguments.class, """
                Renders a Mustache template for the host and writes it to a file. Undefined \
                variables in the template are reported when the playbook is loaded.\
                """, """
                - name: Configuration
                  template:
                    src: templates/app.conf.mustache
                    dest: /etc/app/app.conf
                    mode: "0640"
                  become: true
                """).results(placedFileResults());

    public static final ModuleSpec<FileArguments> FILE = ModuleSpec.of("file", FileArguments.class, """
        Creates or removes a file, directory or link, and sets its permissions. Missing \
        parents of a directory are created with the same permissions. Use `copy` or \
        `template` to manage a file's content.\
        """, """
        - name: Create the data directory
          file:
            path: /srv/app/data
            state: directory
            owner: app
            mode: "0750"
          become: true
        """)
            .results(
                    Outputs.text("path", "The path on the host."),
                    Outputs.text("state", "The resulting state of the path."),
                    OWNER,
                    GROUP,
                    MODE);
}
