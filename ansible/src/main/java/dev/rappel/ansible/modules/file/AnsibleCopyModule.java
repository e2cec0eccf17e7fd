package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.syntax.PythonJson;
import dev.rappel.engine.value.PythonPrinter;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.LocalFile;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.HostQueries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Ansible's {@code copy}. */
public final class AnsibleCopyModule extends PathModule<AnsibleCopyArguments, CopyOperation>
        implements LocalFileReader<AnsibleCopyArguments, PathModule.State<CopyOperation>> {
    public static final ModuleSpec<AnsibleCopyArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.copy",
            AnsibleCopyArguments.class,
            "Copies content, a file or a directory to the host.",
            """
            - copy: {src: app.conf, dest: /etc/app/}
            """);

    /** The mode of the temporary file in which Ansible keeps literal or decrypted content. */
    private static final int CONTENT_MODE = 0600;

    @Override
    public ModuleSpec<AnsibleCopyArguments> spec() {
        return SPEC;
    }

    @Override
    FileAttributes attributes(AnsibleCopyArguments args) {
        return args.destination().attributes();
    }

    @Override
    public Optional<Path> localInput(ModuleCall<AnsibleCopyArguments> call) {
        return call.args().src().filter(_ -> !call.args().remoteSrc()).map(Path::of);
    }

    @Override
    public ObservationMethod<State<CopyOperation>> observe(ModuleCall<AnsibleCopyArguments> call) {
        AnsibleCopyArguments args = call.args();
        String dest = args.destination().dest();
        Duration deadline = attributes(args).deadline();
        if (args.remoteSrc() && args.src().isPresent()) {
            return observePaths(call, List.of(args.src().get(), dest), paths -> {
                paths.forEach(ExpandedPath::location);
                return new ObservationMethod.Direct<>(host -> DelegatedCalls.observe(
                        host,
                        HostTreeOperation.of(host, paths.get(0), paths.get(1), args)
                                .observe(deadline)));
            });
        }
        return observePaths(call, List.of(dest), paths -> {
            try {
                return upload(call, paths.getFirst()).observe(deadline);
            } catch (IOException e) {
                return HostQueries.failing(LocalFile.unreadable(args.src().orElse("`content`"), e));
            }
        });
    }

    private static CopyOperation upload(ModuleCall<AnsibleCopyArguments> call, ExpandedPath dest) throws IOException {
        AnsibleCopyArguments args = call.args();
        Optional<Path> source = args.src().map(Path::of);
        LocalFile file;
        if (args.content().isPresent() && (args.decrypt() || source.isEmpty())) {
            Value text = contentText(args.content().get());
            file = new LocalFile(
                    FileContent.Inline.of(call.secret().contains("content") ? new Value.Secret(text) : text),
                    CONTENT_MODE);
        } else if (Files.isDirectory(source.orElseThrow())) {
            return TreeUploadOperation.read(args.src().orElseThrow(), dest, args);
        } else {
            file = LocalFile.read(source.get());
        }
        return FileUploadOperation.of(file, source, dest, args.destination());
    }

    @Override
    void plan(PathPlan plan, CopyOperation operation, ModuleCall<AnsibleCopyArguments> call) throws BlockedException {
        operation.plan(plan);
        call.args().src().ifPresent(src -> plan.result().put("src", src));
    }

    /** Returns JSON for a list or mapping, and Python's {@code str} otherwise; a secret if any part is one. */
    private static Value contentText(Value content) {
        Value plain = SecretTexts.reveal(content);
        Value text = new Value.Text(
                switch (plain) {
                    case Value.Bool _ -> PythonPrinter.str(plain);
                    case Value.Int _, Value.Decimal _ -> PythonPrinter.json(plain, PythonJson.DEFAULT, false);
                    case Value.Scalar scalar -> scalar.written();
                    default -> PythonPrinter.json(plain, PythonJson.DEFAULT, false);
                });
        return SecretTexts.isIn(content) ? new Value.Secret(text) : text;
    }
}
