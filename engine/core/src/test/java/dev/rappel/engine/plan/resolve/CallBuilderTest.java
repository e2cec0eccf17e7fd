package dev.rappel.engine.plan.resolve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CallBuilderTest {
    private static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("wait", Arguments.class, "Waits.", "");

    private static final SourceText SOURCE = new SourceText("hosts.ini", "3");

    record Arguments(
            @DefaultFromVariable("wait_seconds") @DefaultValue("7")
            int seconds) {}

    record Said(String text) {}

    record Sent(@InterpretedAs(ArgumentTextKind.FILE) String src) {}

    private final Map<SourceSpan, CallBuilder.Decoded> last = new HashMap<>();

    private Arguments arguments(Map<String, Value> variables, long written) {
        SourceSpan place = SOURCE.span(0, 1);
        CallBuilder<Arguments> builder = new CallBuilder<>(
                SPEC, NameBindings.of(variables), new LocalFileDigestCache(), new KnownSecrets(), last);
        TemplatedValue given = new TemplatedValue.Known(new Value.Int(written), place);
        builder.add("seconds", SPEC.argument("seconds"), new TemplatedValue.Fallback("wait_seconds", given));
        return builder.arguments(place).orElseThrow();
    }

    private int seconds(Map<String, Value> variables) {
        return arguments(variables, 3).seconds();
    }

    @Test
    void an_argument_uses_its_default_if_its_variable_is_undefined() {
        assertThat(seconds(Map.of("wait_seconds", new Value.Int(3)))).isEqualTo(3);
        assertThat(seconds(Map.of())).isEqualTo(7);
    }

    @Test
    void arguments_are_decoded_once_for_all_hosts_that_have_the_same() {
        Map<String, Value> given = Map.of("wait_seconds", new Value.Int(1));
        Arguments first = arguments(given, 3);
        assertThat(arguments(given, 3)).isSameAs(first);
        assertThat(arguments(given, 4).seconds()).isEqualTo(4);
        assertThat(arguments(given, 3).seconds()).isEqualTo(3);
    }

    /** The path may depend on host variables, as in {@code files/{{item}}}. */
    @Test
    void an_encrypted_file_is_not_sent(@TempDir Path directory) throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "$ANSIBLE_VAULT;1.1;AES256\n62\n");
        ModuleSpec<Sent> spec = ModuleSpec.of("send", Sent.class, "Sends.", "");
        CallBuilder<Sent> builder = new CallBuilder<>(
                spec, NameBindings.of(Map.of()), new LocalFileDigestCache(), new KnownSecrets(), last);
        Value path = new Value.Text(key.toString());
        builder.add("src", spec.argument("src"), new TemplatedValue.Known(path, SOURCE.span(0, 1)));
        assertThat(builder.error().orElseThrow().title()).contains("encrypted");
    }

    @Test
    void equal_versions_stay_as_each_host_writes_them() {
        assertThat(said("3.6")).isEqualTo("3.6");
        assertThat(said("3.6.0")).isEqualTo("3.6.0");
    }

    private String said(String version) {
        ModuleSpec<Said> spec = ModuleSpec.of("say", Said.class, "Says.", "");
        SourceSpan place = SOURCE.span(0, 1);
        CallBuilder<Said> builder = new CallBuilder<>(
                spec, NameBindings.of(Map.of()), new LocalFileDigestCache(), new KnownSecrets(), last);
        Value value = VersionNumber.parse(version).orElseThrow();
        builder.add("text", spec.argument("text"), new TemplatedValue.Known(value, place));
        return builder.arguments(place).orElseThrow().text();
    }
}
