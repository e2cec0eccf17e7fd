package dev.rappel.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import dev.rappel.modules.file.path.PlannedLink;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The cases in {@code cases/MODULE/CASE.yml}: what a task says, what the host answers, and what
 * follows from the two.
 */
class CasesTest {
    private static final Path CASES = cases();

    private static final List<String> AFTER = List.of("message", "sets", "facts", "result");

    private static Path cases() {
        try {
            return Path.of(Objects.requireNonNull(CasesTest.class.getResource("/cases"))
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @TestFactory
    Stream<DynamicTest> each_case_comes_out_as_it_says() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(CASES)) {
            files = all.filter(f -> f.toString().endsWith(".yml")).sorted().toList();
        }
        assertThat(files).isNotEmpty();
        return files.stream()
                .map(f -> DynamicTest.dynamicTest(CASES.relativize(f).toString(), f.toUri(), () -> check(f)));
    }

    private static void check(Path file) throws Exception {
        String name = CASES.relativize(file).getName(0).toString();
        Modules modules = Modules.from(List.of(new GenericModules()));
        Module<?, ?> module = modules.module(modules.find(name).orElseThrow());
        DiagnosticCollector problems = new DiagnosticCollector();
        YamlNode node = YamlReader.read(
                        new SourceText(file.toString(), Files.readString(file)), YamlReader.Dialect.VARIABLES, problems)
                .orElseThrow(() -> new AssertionError(problems.sorted().toString()));
        Value.MapValue said = (Value.MapValue) UntypedDecoder.fromNode(node);
        assertThat(came(module, node, said)).isEqualTo(expected(said));
    }

    /** The expected values as text, one a line: easy to compare, easy to read. */
    private static String expected(Value.MapValue said) {
        List<String> lines = new ArrayList<>();
        for (String way : List.of("none", "blocked", "refused", "fails", "undo", "shows")) {
            text(said, way).ifPresent(t -> lines.add(way + ": " + t));
        }
        if (said.fields().get("acts") instanceof Value.ListValue(List<Value> acts)) {
            for (Value act : acts) {
                Value.MapValue fields = (Value.MapValue) act;
                lines.add("act: "
                        + text(fields, "kind").orElse("")
                        + " "
                        + text(fields, "subject").orElse("")
                        + ": "
                        + text(fields, "description").orElse(""));
            }
        }
        for (String way : AFTER) {
            text(said, way).ifPresent(t -> lines.add(way + ": " + t));
        }
        return String.join("\n", lines);
    }

    /** The result of a task without a change, or a promised one; only where the case has it. */
    private static <A extends Record, S> Stream<String> after(
            Module<A, S> module, ModuleCall<A> call, S state, Value.MapValue said) {
        return AFTER.stream()
                .filter(way -> text(said, way).isPresent())
                .map(way -> way
                        + ": "
                        + switch (way) {
                            case "message" ->
                                module.message(state, call)
                                        .map(m -> whole(m.value()) + " at " + m.verbosity())
                                        .orElse("none");
                            case "sets" -> whole(module.variables(state, call));
                            case "facts" -> whole(module.facts(state));
                            default -> whole(module.result(state, call));
                        });
    }

    private static String whole(Value value) {
        return switch (value) {
            case Value.MapValue(var fields) ->
                fields.entrySet().stream()
                        .map(e -> e.getKey() + " = " + whole(e.getValue()))
                        .collect(Collectors.joining(", "));
            case Value.ListValue(var items) ->
                items.stream().map(CasesTest::whole).collect(Collectors.joining(", ", "[", "]"));
            case Value.Nothing _ -> "nothing";
            default -> seen(value);
        };
    }

    private static <A extends Record, S> String came(Module<A, S> module, YamlNode node, Value.MapValue said)
            throws Exception {
        YamlNode args = ((YamlNode.Mapping) node)
                .entries().stream()
                        .filter(e -> e.key().text().equals("args"))
                        .findFirst()
                        .orElseThrow()
                        .value();
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<A> decoded = RecordSchema.of(module.spec().record()).decode(args, problems);
        if (decoded.isEmpty()) {
            return "refused: "
                    + problems.sorted().stream().map(Diagnostic::title).collect(Collectors.joining("; "));
        }
        ModuleCall<A> call = call(decoded.get(), said);
        S state;
        try {
            state = state(module, call, said);
        } catch (Failure e) {
            return "fails: " + e.getMessage();
        }
        state = module.predict(state, call, earlier(said));
        return switch (module.diff(state, call)) {
            case Change.None<S> _ ->
                Stream.concat(Stream.of("none: nothing to do"), after(module, call, state, said))
                        .collect(Collectors.joining("\n"));
            case Change.Blocked<S>(String why, String _, Change.Lifted lifted) ->
                "blocked: " + why + (lifted == Change.Lifted.NEVER ? "" : " (for now)");
            case Change.Some<S> some ->
                Stream.of(
                                Stream.of(
                                        "undo: "
                                                + switch (module.undo(state, call, some)) {
                                                    case Undo.Steps _ -> "steps";
                                                    case Undo.Nothing _ -> "nothing";
                                                    case Undo.Impossible _ -> "impossible";
                                                },
                                        shows(some, said)),
                                some.acts().stream()
                                        .map(a -> "act: " + a.kind() + " " + a.subject() + ": " + a.description()),
                                after(module, call, some.promised(), said))
                        .flatMap(lines -> lines)
                        .filter(l -> !l.isEmpty())
                        .collect(Collectors.joining("\n"));
        };
    }

    /** The visible difference of the texts; only where the case has it. */
    private static <S> String shows(Change.Some<S> some, Value.MapValue said) {
        if (text(said, "shows").isEmpty()) {
            return "";
        }
        return "shows: "
                + some.acts().stream()
                        .flatMap(a -> a.difference().stream())
                        .map(d -> seen(d.before()) + " → " + seen(d.after()))
                        .collect(Collectors.joining());
    }

    private static String seen(Value value) {
        return value instanceof Value.Scalar scalar ? scalar.written().replace("\n", "⏎") : value.toString();
    }

    private static <A extends Record> ModuleCall<A> call(A args, Value.MapValue said) throws Exception {
        Map<String, FileContent> contents = new HashMap<>();
        Optional<String> content = text(said, "content");
        if (content.isPresent()) {
            byte[] bytes = content.get().getBytes(StandardCharsets.UTF_8);
            String hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
            contents.put("src", new FileContent.Inline(new Value.Text(content.get()), hash, bytes.length));
        }
        Set<String> secret = Set.copyOf(texts(said, "secret"));
        Map<String, Value> values = said.fields().get("values") instanceof Value.MapValue(var given) ? given : Map.of();
        Optional<Value.MapValue> done =
                said.fields().get("done") instanceof Value.MapValue given ? Optional.of(given) : Optional.empty();
        return new ModuleCall<>(args, judged(said), values, contents, secret, done);
    }

    private static Map<String, List<ModuleCall.Judged>> judged(Value.MapValue said) {
        if (!(said.fields().get("judged") instanceof Value.ListValue(List<Value> items))) {
            return Map.of();
        }
        List<ModuleCall.Judged> verdicts = new ArrayList<>();
        for (Value item : items) {
            Value.MapValue fields = (Value.MapValue) item;
            verdicts.add(new ModuleCall.Judged(
                    text(fields, "text").orElseThrow(),
                    text(fields, "truth").map("true"::equals),
                    fields.fields().get("seen") instanceof Value.MapValue seen ? seen : ModuleCall.nothing()));
        }
        return Map.of("that", verdicts);
    }

    private static <A extends Record, S> S state(Module<A, S> module, ModuleCall<A> call, Value.MapValue said)
            throws Failure, InterruptedException {
        ScriptResult reply = new ScriptResult(
                text(said, "status").map(Integer::parseInt).orElse(0),
                text(said, "reply").orElse(""),
                text(said, "err").orElse(""));
        return switch (module.observe(call)) {
            case ObservationMethod.Scripted<S>(var _, var reader) -> reader.read(reply);
            case ObservationMethod.Direct<S>(var look) ->
                look.at(new LocalHost() {
                    @Override
                    public ScriptResult run(Script script) {
                        return reply;
                    }
                });
            case ObservationMethod.Known<S>(S known) -> known;
        };
    }

    private static List<Act> earlier(Value.MapValue said) {
        List<Act> acts = new ArrayList<>();
        if (said.fields().get("earlier") instanceof Value.ListValue(List<Value> items)) {
            for (Value item : items) {
                Value.MapValue fields = (Value.MapValue) item;
                String subject = text(fields, "subject").orElseThrow();
                String kind = text(fields, "kind").orElseThrow().toUpperCase(Locale.ROOT);
                Act act = Act.quiet(Act.Kind.valueOf(kind), subject, "of an earlier task");
                acts.add(text(fields, "leads_to")
                        .map(target -> act.withEffects(List.of(new PlannedLink(subject, target))))
                        .orElse(act));
            }
        }
        return acts;
    }

    private static List<String> texts(Value.MapValue said, String name) {
        return said.fields().get(name) instanceof Value.ListValue(List<Value> items)
                ? items.stream().map(i -> ((Value.Scalar) i).written()).toList()
                : List.of();
    }

    private static Optional<String> text(Value.MapValue said, String name) {
        return said.fields().get(name) instanceof Value.Scalar scalar
                ? Optional.of(scalar.written())
                : Optional.empty();
    }
}
