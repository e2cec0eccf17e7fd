package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.LocalFile;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.path.HostQueries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Ansible's {@code template}. It receives the rendered text and installs it like {@code copy}. */
public final class AnsibleTemplateModule extends PathModule<AnsibleTemplateArguments, CopyOperation>
        implements LocalFileReader<AnsibleTemplateArguments, PathModule.State<CopyOperation>> {
    public static final ModuleSpec<AnsibleTemplateArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.template",
            AnsibleTemplateArguments.class,
            "Renders a Jinja template to a file on the host.",
            """
            - template: {src: app.conf.j2, dest: /etc/app/app.conf}
            """);

    @Override
    public ModuleSpec<AnsibleTemplateArguments> spec() {
        return SPEC;
    }

    @Override
    FileAttributes attributes(AnsibleTemplateArguments args) {
        return args.destination().attributes();
    }

    @Override
    public Optional<Path> localInput(ModuleCall<AnsibleTemplateArguments> call) {
        return Optional.of(Path.of(call.args().src()));
    }

    /** Templates are rarely generated, and a local command must not hide the diff of every configuration file. */
    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    @Override
    public ObservationMethod<State<CopyOperation>> observe(ModuleCall<AnsibleTemplateArguments> call) {
        AnsibleTemplateArguments args = call.args();
        Path source = Path.of(args.src());
        return observePaths(call, List.of(args.destination().dest()), paths -> {
            try {
                String text = args.content().orElseThrow(() -> new IOException("no such file: " + source));
                LocalFile file = new LocalFile(
                        FileContent.Inline.of(call.text("content", text)),
                        attributes(args).preservesMode() ? LocalFile.modeOf(source) : 0);
                return FileUploadOperation.of(file, Optional.of(source), paths.getFirst(), args.destination())
                        .observe(attributes(args).deadline());
            } catch (IOException e) {
                return HostQueries.failing(LocalFile.unreadable(args.src(), e));
            }
        });
    }

    @Override
    void plan(PathPlan plan, CopyOperation operation, ModuleCall<AnsibleTemplateArguments> call)
            throws BlockedException {
        operation.plan(plan);
        plan.result().put("src", call.args().src());
    }
}
