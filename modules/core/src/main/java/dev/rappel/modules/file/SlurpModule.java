package dev.rappel.modules.file;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.ExpandedPath;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;

/** Reads a file from a host. */
public final class SlurpModule implements QueryModule<SlurpArguments> {
    public static final ModuleSpec<SlurpArguments> SPEC = ModuleSpec.of("slurp", SlurpArguments.class, """
        Reads a file of at most 8 MiB from the host. The content is always a secret: later tasks \
        can use it, but it is masked in output, plans and journals.\
        """, """
        - slurp: {src: /etc/app/token}
          register: token
          become: true
        """)
            .results(
                    new DeclaredOutput(
                            "content", new ValueType.Secret(ValueType.Simple.TEXT), "The content, in base64."),
                    Outputs.text("encoding", "Always `base64`."),
                    Outputs.text("source", "The value of `src`."));

    private static final int MAX_BYTES = 8 << 20;
    private static final String SCRIPT = ScriptFactory.text(SlurpModule.class, "slurp.sh");

    @Override
    public ModuleSpec<SlurpArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<SlurpArguments> call) {
        return ExpandedPath.observe(List.of(call.args().src()), new LinkedHashMap<>(), paths -> {
            ExpandedPath path = paths.getFirst();
            return new ObservationMethod.Scripted<>(
                    ScriptFactory.reading(SCRIPT, path.location().text(), Integer.toString(MAX_BYTES + 1)),
                    reply -> read(path.text(), reply));
        });
    }

    private static Value.MapValue read(String path, ScriptResult reply) throws Failure {
        String content = QueryModule.output(
                        reply, "cannot read " + path, "correct `src`, or add `become: true` if only root may read it")
                .replace("\n", "");
        if (Base64.getDecoder().decode(content).length > MAX_BYTES) {
            throw Failure.of(Failure.Kind.FAILED, path + " is larger than 8 MiB")
                    .help("read a part of it with `command`");
        }
        return new ResultBuilder()
                .put("content", new Value.Secret(new Value.Text(content)))
                .put("encoding", "base64")
                .put("source", path)
                .fields();
    }
}
