package dev.rappel.ansible.modules.probe;

import dev.rappel.ansible.modules.file.download.DownloadTarget;
import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.probe.HttpCall;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Sends an HTTP request as Ansible does. Even a GET is sent only in the run, and exactly once, because roles use it to
 * trigger actions and to read responses that change. A wrong status is a result with {@code failed}.
 */
public final class AnsibleUriModule implements CommandLike<AnsibleUriArguments, AnsibleUriModule.State> {
    public static final ModuleSpec<AnsibleUriArguments> SPEC =
            ModuleSpec.of("ansible.builtin.uri", AnsibleUriArguments.class, """
                Sends an HTTP request from the task's host and checks the response status.\
                """, """
                - uri: {url: "http://127.0.0.1:8080/health", return_content: true}
                """);

    private static final int NO_RESPONSE = -1;
    private static final int NOT_MODIFIED = 304;
    private static final Pattern JSON_TYPE = Pattern.compile("(?i)[^/]+/([^;]*\\+)?(json|javascript)\\s*(;.*)?");

    /**
     * The state of the request.
     *
     * @param result present once the request has been sent or skipped
     * @param dest the state of the file for the response
     */
    record State(Optional<Value.MapValue> result, Optional<DownloadTarget> dest) {}

    @Override
    public ModuleSpec<AnsibleUriArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<AnsibleUriArguments> call) {
        AnsibleUriArguments args = call.args();
        if (call.done().isPresent() || (!seesAnything(call) && args.dest().isEmpty())) {
            return new ObservationMethod.Known<>(new State(call.done(), Optional.empty()));
        }
        return new ObservationMethod.Direct<>(host -> {
            RequestContext context = RequestContext.of(host, call);
            Optional<Value.MapValue> skipped = context.get("created")
                    .map(_ -> call.text(
                            "creates", "skipped, since '" + args.creates().orElseThrow() + "' exists"))
                    .or(() -> context.get("removed")
                            .map(_ -> call.text(
                                    "removes",
                                    "skipped, since '" + args.removes().orElseThrow() + "' does not exist")))
                    .map(why -> new ResultBuilder().put("stdout", why).fields());
            return new State(
                    skipped, args.dest().isPresent() ? Optional.of(inspectDest(host, args)) : Optional.empty());
        });
    }

    private static DownloadTarget inspectDest(HostAccess host, AnsibleUriArguments args)
            throws Failure, InterruptedException {
        return DownloadTarget.inspect(host, args.dest().orElseThrow(), args.permissions());
    }

    @Override
    public State predict(State observed, ModuleCall<AnsibleUriArguments> call, List<Act> earlier) {
        return new State(observed.result(), observed.dest().map(target -> target.after(earlier)));
    }

    @Override
    public boolean seesAnything(ModuleCall<AnsibleUriArguments> call) {
        return call.args().creates().isPresent() || call.args().removes().isPresent();
    }

    @Override
    public boolean mayChangeHost(ModuleCall<AnsibleUriArguments> call) {
        return !call.args().isReadOnly() || call.args().dest().isPresent();
    }

    @Override
    public boolean changesAnything(ModuleCall<AnsibleUriArguments> call, List<Act> acts) {
        return !call.args().isReadOnly();
    }

    @Override
    public Change<State> diff(State state, ModuleCall<AnsibleUriArguments> call) {
        if (state.result().isPresent()) {
            return new Change.None<>();
        }
        AnsibleUriArguments args = call.args();
        if (state.dest().isEmpty()) {
            return new Change.Some<>(List.of(args.act(subject(call))), state, HttpCall.RESPONSE_FIELDS);
        }
        return switch (state.dest().get().planStoring(args.method() + " " + subject(call))) {
            case Change.Some<DownloadTarget> some -> new Change.Some<>(some.acts(), state, HttpCall.RESPONSE_FIELDS);
            case Change.Blocked<DownloadTarget>(String why, String help, Change.Lifted lifted) ->
                new Change.Blocked<>(why, help, lifted);
            case Change.None<DownloadTarget> _ -> throw new IllegalStateException("unknown content matches no file");
        };
    }

    private static String subject(ModuleCall<AnsibleUriArguments> call) {
        return call.secret().contains("url")
                ? "a secret URL"
                : UrlParts.of(call.args().url()).url();
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleUriArguments> call, Act act)
            throws Failure, InterruptedException {
        if (call.args().dest().isEmpty()) {
            return send(host, call, Optional.empty());
        }
        try {
            Path download = Files.createTempFile("rappel-response", "");
            try {
                return send(host, call, Optional.of(download));
            } finally {
                Files.deleteIfExists(download);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot keep the response in a temporary file")
                    .because(e);
        }
    }

    private static Value.MapValue send(HostAccess host, ModuleCall<AnsibleUriArguments> call, Optional<Path> download)
            throws Failure, InterruptedException {
        AnsibleUriArguments args = call.args();
        UriExchange exchange = new UriExchange(host, args, RequestContext.of(host, call), download);
        Countdown time = Countdown.stopwatch(host);
        HttpReply reply;
        String message;
        try {
            reply = exchange.send();
            message = reply.status() / 100 == 2
                    ? "OK (" + reply.header("content-length").orElse("unknown") + " bytes)"
                    : "HTTP Error " + reply.status() + ": " + reply.reason();
        } catch (IOException | IllegalArgumentException | Failure e) {
            if (e instanceof Failure failure && failure.kind() != Failure.Kind.FAILED) {
                throw failure;
            }
            reply = new HttpReply(NO_RESPONSE, "", Map.of(), "");
            message = "Request failed: " + e.getMessage() + (e instanceof Failure failure ? ": " + failure.why() : "");
        }
        boolean accepted = args.statusCode().contains(reply.status());
        ResultBuilder result = describe(reply, exchange, call)
                .put("elapsed", time.elapsed().toSeconds())
                .put("failed", !accepted)
                .put(
                        "msg",
                        call.text(
                                "url",
                                accepted
                                        ? message
                                        : "Status code was %d and not %s: %s"
                                                .formatted(reply.status(), args.statusCode(), message)));
        boolean stores =
                args.dest().isPresent() && accepted && reply.status() != NOT_MODIFIED && reply.status() != NO_RESPONSE;
        if (stores) {
            inspectDest(host, args).store(host, download.orElseThrow());
        }
        args.dest().ifPresent(path -> result.put("path", call.text("dest", path)));
        return result.put("changed", stores).fields();
    }

    private static ResultBuilder describe(HttpReply reply, UriExchange exchange, ModuleCall<AnsibleUriArguments> call) {
        ResultBuilder result = new ResultBuilder();
        new TreeMap<>(reply.headers()).forEach((name, value) -> result.put(name.replace('-', '_'), value));
        URI url = exchange.target().uri();
        reply.header("location")
                .ifPresent(location -> result.put("location", call.text("url", resolve(url, location))));
        if (reply.status() / 100 == 2) {
            ResultBuilder cookies = new ResultBuilder();
            exchange.cookies().forEach(cookies::put);
            result.put("cookies", cookies.fields()).put("cookies_string", exchange.cookieHeader());
        }
        if (JSON_TYPE.matcher(reply.header("content-type").orElse("")).matches()) {
            JsonValues.parse(reply.text()).ifPresent(json -> result.put("json", json));
        }
        if (call.args().returnContent()) {
            result.put("content", reply.text());
        }
        return result.put("status", reply.status())
                .put("url", call.text("url", url.toString()))
                .put("redirected", exchange.wasRedirected());
    }

    private static String resolve(URI base, String location) {
        try {
            // As in Python, `https:page` is relative to an https URL.
            return base.resolve(location.replaceFirst("^" + base.getScheme() + ":(?!//)", ""))
                    .toString();
        } catch (IllegalArgumentException _) {
            return location;
        }
    }

    @Override
    public boolean wasCutOff(ModuleCall<AnsibleUriArguments> call, Value.MapValue done) {
        return done.fields().get("status") instanceof Value.Int status
                && status.number() == NO_RESPONSE
                && done.fields().get("elapsed") instanceof Value.Int seconds
                && seconds.number() >= call.args().timeout();
    }

    @Override
    public boolean isRepeatable(ModuleCall<AnsibleUriArguments> call) {
        return call.args().creates().isPresent() || call.args().removes().isPresent();
    }

    @Override
    public Undo undo(State before, ModuleCall<AnsibleUriArguments> call, Change.Some<State> change) {
        boolean onlyStores = call.args().isReadOnly() && before.dest().isPresent();
        return onlyStores ? before.dest().get().undoStoring() : call.args().undo();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<AnsibleUriArguments> call) {
        return state.result().orElseGet(ModuleCall::nothing);
    }
}
