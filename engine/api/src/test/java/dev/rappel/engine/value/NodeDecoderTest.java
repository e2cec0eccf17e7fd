package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Golden;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticPrinter;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class NodeDecoderTest {
    enum Restart {
        NEVER,
        ON_FAILURE
    }

    record Probe(
            @Doc("Where to ask.") String url,
            @DefaultValue("200") int status) {}

    @Doc("Keeps a service as it should be.")
    @MutuallyExclusive({"src", "content"})
    record Service(
            @Doc("The unit's name.") String name,
            Optional<VersionNumber> version,
            @DefaultValue("30s") Duration startTimeout,
            @DefaultValue("0644") FileMode mode,
            @DefaultValue("never") Restart restart,
            @DefaultValue("[]") List<Integer> ports,
            @DefaultValue("{}") Map<String, String> env,
            Optional<Probe> probe,
            Optional<DataSize> quota,
            Optional<Value.Secret> password,
            @DefaultValue("false") boolean enabled,
            Optional<Value> extra,
            Optional<String> src,
            Optional<String> content) {
        Service {
            if (ports.size() > 3) {
                throw new IllegalArgumentException("no more than three ports");
            }
        }
    }

    private static final RecordSchema<Service> SCHEMA = RecordSchema.of(Service.class);
    private final DiagnosticCollector problems = new DiagnosticCollector();

    private YamlNode node(String text) {
        return YamlReader.read(new SourceText("s.yml", text), problems).orElseThrow();
    }

    @Test
    void a_record_is_decoded_by_its_components() {
        Service service = SCHEMA.decode(node("""
            name: on
            version: 3.10
            start_timeout: 1m30s
            mode: 0755
            restart: on-failure
            ports: [80, '443']
            env: {A: 1.10, B: no}
            probe: {url: http://x/}
            quota: 2GiB
            password: !secret 1234
            enabled: yes
            extra: {n: 0x10}
            """), problems).orElseThrow();
        assertThat(service.name()).isEqualTo("on");
        assertThat(service.version()).contains(VersionNumber.parse("3.10").orElseThrow());
        assertThat(service.startTimeout()).isEqualTo(Duration.ofSeconds(90));
        assertThat(service.mode().bits()).isEqualTo(0755);
        assertThat(service.restart()).isEqualTo(Restart.ON_FAILURE);
        assertThat(service.ports()).containsExactly(80, 443);
        assertThat(service.env()).isEqualTo(Map.of("A", "1.10", "B", "no"));
        assertThat(service.probe()).contains(new Probe("http://x/", 200));
        assertThat(service.quota().orElseThrow().bytes()).isEqualTo(2L << 30);
        assertThat(service.password().orElseThrow().reveal()).isEqualTo(new Value.Text("1234"));
        assertThat(service.enabled()).isTrue();
        assertThat(service.toString()).doesNotContain("1234");
    }

    @Test
    void omitted_arguments_get_their_defaults() {
        Service service = SCHEMA.decode(node("name: x"), problems).orElseThrow();
        assertThat(service.startTimeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(service.ports()).isEmpty();
        assertThat(service.probe()).isEmpty();
        assertThat(service.mode()).isEqualTo(new FileMode(0644));
    }

    @Test
    void the_schema_says_what_a_record_takes() {
        assertThat(SCHEMA.doc()).isEqualTo("Keeps a service as it should be.");
        assertThat(SCHEMA.component("name").orElseThrow().required()).isTrue();
        assertThat(SCHEMA.component("start_timeout").orElseThrow())
                .isEqualTo(new RecordSchema.Component(
                        "start_timeout",
                        ValueType.Simple.DURATION,
                        false,
                        Optional.of("30s"),
                        "",
                        Optional.empty(),
                        Optional.empty()));
        assertThat(SCHEMA.type().fields().get("restart"))
                .isEqualTo(new ValueType.Choice(List.of("never", "on-failure")));
    }

    @TestFactory
    Stream<DynamicTest> each_wrong_value_is_explained() throws IOException {
        return Golden.inputs("values", ".yml").stream()
                .map(f -> DynamicTest.dynamicTest(f.getFileName().toString(), () -> check(f)));
    }

    private static void check(Path file) throws IOException {
        String name = file.getFileName().toString();
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<Service> service = new SourceTextReader()
                .read(file, name, problems)
                .flatMap(s -> YamlReader.read(s, problems))
                .flatMap(n -> SCHEMA.decode(n, problems));
        assertThat(service).as(name).isEmpty();
        assertThat(problems.hasErrors()).as("%s has no problem", name).isTrue();
        String printed = new DiagnosticPrinter(TerminalCapabilities.PLAIN).print(problems.sorted());
        assertThat(printed).doesNotContain("hunter2");
        Golden.check("values/" + name.replace(".yml", ".txt"), printed);
    }
}
