package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * Decides where the rsync of a {@code synchronize} task runs, and refuses the forms in which it would connect without
 * checking the host key. {@code rappel_synchronize.py} follows the route.
 *
 * @param delegate the task's {@code delegate_to}
 * @param user the user that the task becomes
 */
record SynchronizeTask(Optional<Evaluable> delegate, Evaluable user, SourceSpan span) {
    static final String MODULE = "ansible.posix.synchronize";

    private static final Pattern REMOTE_SHELL = Pattern.compile("(^|[\\s,'\"])(--rsh|-[a-zA-Z0-9]*e)");

    private enum Route {
        /** Between the control machine and the host, through Rappel's connection. */
        RELAYED,
        /** Within the host, which is its own delegate. */
        LOCAL,
        /** Between the delegate and the host, through the delegate's ssh. */
        DELEGATED
    }

    /** Returns the {@code route} and the {@code become_user} for these arguments, or why they are refused. */
    Binding route(Value arguments, HostScope scope) {
        Evaluable target = delegate.orElse(Evaluable.of(new Value.Nothing()));
        return target.orIfOmitted(new Value.Nothing())
                .then((to, _) -> user.orIfOmitted(new Value.Nothing())
                        .then((become, _) ->
                                route(((Value.MapValue) arguments).fields(), text(to), text(become), scope))
                        .evaluate(scope))
                .evaluate(scope);
    }

    private Binding route(Map<String, Value> arguments, String to, String become, HostScope scope) {
        boolean isOwnDelegate =
                scope.host().filter(host -> host.name().equals(to)).isPresent();
        Route route = to.isEmpty() ? Route.RELAYED : isOwnDelegate ? Route.LOCAL : Route.DELEGATED;
        Optional<Diagnostic> problem = route == Route.DELEGATED && Inventory.LOCALHOST_NAMES.contains(to)
                ? refuse(
                        "`synchronize` delegated to the control machine",
                        "rsync runs there anyway: remove `delegate_to` or `connection`")
                : problem(arguments, route, !become.isEmpty());
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("route", new Value.Text(route.name()));
        fields.put("become_user", new Value.Text(become));
        return problem.<Binding>map(Binding.Failed::new).orElse(new Binding.Known(new Value.MapValue(fields)));
    }

    private Optional<Diagnostic> problem(Map<String, Value> arguments, Route route, boolean becomes) {
        Value absent = new Value.Nothing();
        String src = text(arguments.getOrDefault("src", absent));
        String dest = text(arguments.getOrDefault("dest", absent));
        String onHost = text(arguments.getOrDefault("mode", absent)).equals("pull") ? src : dest;
        Value options = arguments.getOrDefault("rsync_opts", absent);
        if (src.isEmpty() || dest.isEmpty()) {
            return Optional.of(
                    Diagnostic.error(AnsibleErrorCode.MALFORMED, "`synchronize` needs `src` and `dest`", span));
        } else if (src.contains(":") || dest.contains(":")) {
            return refuse(
                    "a host or a URL in `src` or `dest` of `synchronize`",
                    "name the other host with `delegate_to`, or run rsync with `command`");
        } else if (REMOTE_SHELL.matcher(text(options)).find()) {
            return refuse(
                    "`--rsh` or `-e` in `rsync_opts`",
                    "remove it: Rappel chooses a remote shell that checks the host key");
        } else if (SecretTexts.isIn(options)) {
            return refuse(
                    "a secret in `rsync_opts`", "it would be on a command line: pass it in a file, or remove `no_log`");
        } else if (arguments.keySet().stream().anyMatch(name -> name.startsWith("_"))) {
            return refuse("an internal argument of `synchronize`", "remove the arguments that start with `_`");
        } else if (route == Route.RELAYED
                && !text(arguments.getOrDefault("dest_port", absent)).isEmpty()) {
            return refuse("`dest_port` without `delegate_to`", "remove it: rsync uses Rappel's connection to the host");
        } else if (route == Route.RELAYED && becomes && !onHost.startsWith("/")) {
            return refuse("a relative path on the host in `synchronize` with `become`", "use an absolute path");
        }
        return Optional.empty();
    }

    private Optional<Diagnostic> refuse(String what, String help) {
        return Optional.of(AnsibleErrorCode.unsupported(what, span).help(help));
    }

    /** Joins the items of a list with spaces. */
    private static String text(Value value) {
        return switch (SecretTexts.reveal(value)) {
            case Value.Scalar scalar -> scalar.written();
            case Value.ListValue(var items) ->
                String.join(" ", items.stream().map(SynchronizeTask::text).toList());
            default -> "";
        };
    }
}
