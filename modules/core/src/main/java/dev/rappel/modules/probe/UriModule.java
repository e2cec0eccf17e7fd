package dev.rappel.modules.probe;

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
import dev.rappel.modules.net.HostHttpClient;
import dev.rappel.modules.net.RequestTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sends an HTTP request from the task's host. Read-only requests are sent during observation, so a
 * plan sees the response too; other requests are sent exactly once.
 */
public final class UriModule implements CommandLike<UriArguments, UriResult> {
    @Override
    public ModuleSpec<UriArguments> spec() {
        return ProbeSpecs.URI;
    }

    @Override
    public ObservationMethod<UriResult> observe(ModuleCall<UriArguments> call) {
        if (call.done().isPresent()) {
            return new ObservationMethod.Known<>(UriResult.given(call.done().get()));
        }
        if (!call.args().isReadOnly()) {
            return new ObservationMethod.Known<>(
                    UriResult.noResponse(call.args().url(), "not sent yet", Duration.ZERO));
        }
        return new ObservationMethod.Direct<>(host -> send(host, call));
    }

    @Override
    public boolean seesAnything(ModuleCall<UriArguments> call) {
        return call.args().isReadOnly();
    }

    @Override
    public boolean isReadOnly(Map<String, String> arguments) {
        return arguments.getOrDefault("method", "GET").matches("(?i)[\"']?(GET|HEAD|OPTIONS)[\"']?");
    }

    @Override
    public boolean mayChangeHost(ModuleCall<UriArguments> call) {
        return !call.args().isReadOnly();
    }

    @Override
    public boolean changesAnything(ModuleCall<UriArguments> call, List<Act> acts) {
        return !call.args().isReadOnly();
    }

    @Override
    public Change<UriResult> diff(UriResult state, ModuleCall<UriArguments> call) {
        UriArguments args = call.args();
        if (args.statusCode().contains(state.status())) {
            return new Change.None<>();
        }
        UriResult expected = new UriResult(args.statusCode().getFirst(), state.result(), Optional.empty(), List.of());
        return new Change.Some<>(List.of(args.act(subject(call))), expected, HttpCall.RESPONSE_FIELDS);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<UriArguments> call, Act act)
            throws Failure, InterruptedException {
        Countdown time = Countdown.stopwatch(host);
        UriResult response = send(host, call);
        if (call.args().statusCode().contains(response.status())) {
            return response.result();
        }
        boolean timedOut = response.status() < 0
                && time.elapsed().toSeconds() >= call.args().timeout();
        Failure failure = Failure.of(
                Failure.Kind.FAILED,
                response.status() < 0
                        ? subject(call) + " did not respond"
                        : subject(call) + " returned " + response.status());
        throw failure.reason(timedOut ? CommandLike.Reason.CUT_OFF : Failure.Reason.UNKNOWN)
                .why(response.error().orElse("expected " + call.args().expectedStatuses()))
                .help(
                        response.status() < 0
                                ? "check that the service is running; use `until`, `retries` and `delay` to wait for it"
                                : "check the service's log, or add the status to `status_code`")
                .evidence(call.secret().isEmpty() ? response.shown() : List.of());
    }

    private static UriResult send(HostAccess host, ModuleCall<UriArguments> call) throws Failure, InterruptedException {
        UriArguments args = call.args();
        Countdown time = Countdown.stopwatch(host);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (args.body().isPresent() && args.bodyFormat() == UriArguments.BodyFormat.JSON) {
            headers.put("Content-Type", "application/json");
        }
        headers.putAll(args.headers());
        RedirectFollower.Request request =
                new RedirectFollower.Request(args.method(), headers, body(args), Set.copyOf(args.statusCode()));
        try {
            RedirectFollower client = new RedirectFollower(
                    new HostHttpClient(host, () -> UriTls.of(call)), Duration.ofSeconds(args.timeout()));
            RedirectFollower.Answered answered = client.send(RequestTarget.of(args.url()), request);
            return UriResult.answered(answered, args, time.elapsed());
        } catch (IOException e) {
            return UriResult.noResponse(args.url(), String.valueOf(e.getMessage()), time.elapsed());
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.FAILED) {
                throw failure;
            }
            return UriResult.noResponse(args.url(), failure.getMessage(), time.elapsed());
        }
    }

    private static String body(UriArguments args) {
        Value body = args.body().orElse(new Value.Text(""));
        Value open = body instanceof Value.Secret hidden ? hidden.reveal() : body;
        // A string is sent unchanged even with the JSON format, because it is assumed to be JSON
        // already.
        return switch (open) {
            case Value.Text(String text) -> text;
            case Value _ when args.bodyFormat() == UriArguments.BodyFormat.JSON -> JsonValues.write(open);
            case Value.Scalar scalar -> scalar.written();
            default -> "";
        };
    }

    private static String subject(ModuleCall<UriArguments> call) {
        return call.secret().contains("url") ? "an address" : call.args().url();
    }

    @Override
    public boolean isRepeatable(ModuleCall<UriArguments> call) {
        return call.args().repeatable();
    }

    @Override
    public Undo undo(UriResult before, ModuleCall<UriArguments> call, Change.Some<UriResult> change) {
        return call.args().undo();
    }

    @Override
    public Value.MapValue result(UriResult state, ModuleCall<UriArguments> call) {
        return state.result();
    }
}
