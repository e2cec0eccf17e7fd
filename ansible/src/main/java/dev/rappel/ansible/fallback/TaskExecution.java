package dev.rappel.ansible.fallback;

import dev.rappel.ansible.bridge.AnsibleWorker;
import dev.rappel.ansible.bridge.InstalledModule;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.plugin.VariableAnswers;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.HostLocale;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Runs one call in an Ansible worker, and serves what it asks for: commands and files on the host, and variables. */
record TaskExecution(InstalledModule module, HostAccess host, ModuleCall<FallbackArguments> call, HostScope variables) {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String SCRIPT = ShellResource.text(TaskExecution.class, "ansible-exec.sh")
            .replace("\nuse_host_locale\n", "\n" + HostLocale.SCRIPT + "use_host_locale\n");
    private static final long MAX_FETCHED_BYTES = 256L * 1024 * 1024;

    /** The Python that Ansible has discovered on a host. */
    private record Interpreter(String path) implements AutoCloseable {
        @Override
        public void close() {}
    }

    Value.MapValue run() throws Failure, InterruptedException {
        return execute(false, Script.Impact.ANY);
    }

    /** Runs a module that only reads. */
    Value.MapValue read() throws Failure, InterruptedException {
        return execute(false, Script.Impact.NONE);
    }

    Value.MapValue check() throws Failure, InterruptedException {
        return execute(true, Script.Impact.NONE);
    }

    private Value.MapValue execute(boolean checkMode, Script.Impact impact) throws Failure, InterruptedException {
        Value arguments = new Value.MapValue(new LinkedHashMap<>(call.args().arguments()));
        ObjectNode request = module.request("rappel_tasks.run")
                .put("check_mode", checkMode || call.args().checkMode())
                .put("diff", checkMode)
                .put("has_secrets", variables.containsSecret(NamedSecrets.conceal("", arguments)))
                .put("is_controller", host.name().equals("localhost") && host.isLocal())
                .put("interpreter", interpreter().orElse(null));
        request.set("arguments", JsonValues.node(arguments));
        call.args().synchronize().ifPresent(route -> request.set("synchronize", JsonValues.node(route)));
        JsonNode reply;
        try (AnsibleWorker worker = module.bridge().openWorker()) {
            reply = worker.call(request, call.args().deadline(), question -> answer(question, impact));
        }
        if (reply.hasNonNull("interpreter")) {
            rememberInterpreter(host, reply.path("interpreter").asString(""));
        }
        return (Value.MapValue) NamedSecrets.conceal("", PrivateKeys.conceal(JsonValues.value(reply.path("result"))));
    }

    /** Spares later tasks the search for a host's Python. */
    static void rememberInterpreter(HostAccess host, String path) throws Failure, InterruptedException {
        Interpreter found = new Interpreter(path);
        var _ = host.connectionCache().get(Interpreter.class, found, Interpreter.class, _ -> true, () -> found);
    }

    private Optional<String> interpreter() throws Failure, InterruptedException {
        Binding configured = variables
                .on(host.name())
                .orElse(variables)
                .lookup("ansible_python_interpreter")
                .force();
        if (configured instanceof Binding.Failed(var error)) {
            throw Failure.of(Failure.Kind.FAILED, "cannot evaluate `ansible_python_interpreter`")
                    .why(error.title());
        }
        if (configured instanceof Binding.Undefined) {
            configured = module.bridge()
                    .config()
                    .text(AnsibleSetting.INTERPRETER_PYTHON)
                    .<Binding>map(path -> new Binding.Known(new Value.Text(path)))
                    .orElse(configured);
        }
        return configured instanceof Binding.Known(Value value)
                        && SecretTexts.reveal(value) instanceof Value.Text(String path)
                        && !path.startsWith("auto")
                ? Optional.of(path)
                : host.connectionCache()
                        .find(Interpreter.class, Interpreter.class)
                        .map(Interpreter::path);
    }

    private JsonNode answer(JsonNode question, Script.Impact impact) throws Failure, InterruptedException {
        String kind = question.path("ask").asString("");
        return switch (kind) {
            case "exec" ->
                exec(
                        question.path("command").asString(""),
                        question.path("input").asString(""),
                        impact);
            case "put" ->
                put(
                        Path.of(question.path("source").asString("")),
                        question.path("target").asString(""));
            case "fetch" ->
                host.read(question.path("source").asString(""), MAX_FETCHED_BYTES)
                        .<JsonNode>map(JSON::binaryNode)
                        .orElse(JSON.nullNode());
            case "pipe" ->
                pipe(
                        question.path("command").asString(""),
                        question.path("socket").asString(""));
            case "variable" -> VariableAnswers.answer(question, variables::lookup);
            default -> throw new IllegalStateException("unexpected question: " + kind);
        };
    }

    private JsonNode exec(String command, String input, Script.Impact impact) throws Failure, InterruptedException {
        List<Value> parameters =
                new ArrayList<>(List.of(new Value.Text(command), new Value.Secret(new Value.Text(input))));
        call.args()
                .environment()
                .forEach((name, value) -> parameters.add(call.text("environment", name + "=" + value)));
        ScriptResult reply = host.run(new Script(
                SCRIPT, parameters, new LinkedHashMap<>(), call.args().deadline(), impact));
        return JSON.arrayNode().add(reply.status()).add(reply.out()).add(reply.err());
    }

    private JsonNode pipe(String command, String socket) throws Failure, InterruptedException {
        try (SocketChannel peer = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            ScriptResult reply = host.pipe(command, peer, call.args().deadline());
            return JSON.arrayNode().add(reply.status()).add(reply.err());
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot connect to rsync on the control machine")
                    .because(e);
        }
    }

    private JsonNode put(Path source, String target) throws Failure, InterruptedException {
        try {
            FileContent content = new FileContent.Local(source, LocalFileDigest.of(source), Files.size(source));
            host.upload(new Upload(content, target, "600", Optional.empty(), true));
            return JSON.nullNode();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read " + source).because(e);
        }
    }
}
