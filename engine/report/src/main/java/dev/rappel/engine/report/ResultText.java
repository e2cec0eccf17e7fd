package dev.rappel.engine.report;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renders a run that changes nothing: only its messages, the results of its checks, and its failure. Hosts with the
 * same message share one line, and the message of a task that runs on a single host is printed as it is.
 *
 * <p>An {@code exec} that may change hosts is rendered here too: each host's result as it arrives, and one line at the end.
 */
public final class ResultText implements RunText {
    private record Message(int iteration, String text) {}

    private final OutputSanitizer style;
    private final EventText log;

    /** The messages of the current task, with the hosts that have each. */
    private final SequencedMap<Message, List<String>> pending = new LinkedHashMap<>();

    private Optional<Place> current = Optional.empty();
    private Optional<Plan> plan = Optional.empty();
    private boolean printed;

    /** The tasks whose result has a command's output, which says more than a line about the change would. */
    private final Set<Place> commands = new HashSet<>();

    public ResultText(OutputSanitizer style) {
        this.style = style;
        this.log = new EventText(style, false);
    }

    /** Renders the messages among the events of a plan that is not run. */
    public static List<String> withoutRun(OutputSanitizer style, Plan plan, List<Event> events) {
        ResultText text = new ResultText(style);
        text.plan = Optional.of(plan);
        List<String> lines = new ArrayList<>();
        events.forEach(event -> lines.addAll(text.lines(event)));
        lines.addAll(text.flush());
        return lines;
    }

    @Override
    public List<String> lines(Event event) {
        List<String> logged = log.lines(event);
        if (isChangingAdHocTask()) {
            return adHocLines(event, logged);
        }
        List<String> lines = switch (event) {
            case Event.RunStarted started -> {
                plan = Optional.of(started.plan());
                yield List.of();
            }
            case Event.TaskStarted(var _, Place place, var _) -> enter(place);
            case Event.Message message -> logged.isEmpty() ? List.of() : add(message);
            case Event.PlayStarted _, Event.OrderDecided _ -> List.of();
            case Event.RunEnded ended
            when ended.failure().isEmpty() -> {
                List<String> rest = flush();
                yield printed || !rest.isEmpty() || !plan.orElseThrow().isReadOnly() ? rest : List.of(logged.getLast());
            }
            default ->
                logged.isEmpty()
                        ? logged
                        : Stream.concat(flush().stream(), logged.stream()).toList();
        };
        printed |= !lines.isEmpty();
        return lines;
    }

    private boolean isChangingAdHocTask() {
        return plan.filter(known -> known.request().task().isPresent() && !known.isNoOp() && !known.isReadOnly())
                .isPresent();
    }

    private List<String> adHocLines(Event event, List<String> logged) {
        if (event instanceof Event.ResultKnown known
                && AdHocResultView.commandOutput(known.result()).isPresent()) {
            commands.add(known.place());
        }
        return switch (event) {
            case Event.PlayStarted _, Event.OrderDecided _ -> List.of();
            case Event.TaskEnded ended
            when commands.remove(ended.place()) && ended.note().isEmpty() -> List.of();
            case Event.RunEnded ended
            when ended.failure().isEmpty()
                    && ended.state().equals(EndState.NONE)
                    && ended.next().isEmpty() -> List.of(logged.getLast());
            default -> logged;
        };
    }

    private List<String> enter(Place place) {
        boolean sameTask = current.filter(task -> task.play() == place.play() && task.task() == place.task())
                .isPresent();
        List<String> lines = sameTask ? List.of() : flush();
        current = Optional.of(place);
        return lines;
    }

    private List<String> add(Event.Message message) {
        List<String> earlier = enter(message.place());
        pending.computeIfAbsent(new Message(message.place().iteration(), message.text()), _ -> new ArrayList<>())
                .add(message.place().host());
        return earlier;
    }

    private List<String> flush() {
        if (pending.isEmpty()) {
            return List.of();
        }
        Place place = current.orElseThrow();
        PlayPlan play = plan.orElseThrow().plays().get(place.play());
        boolean bare = play.tasks().get(place.task()).hostPlans().size() == 1
                && plan.orElseThrow().request().task().isEmpty();
        // Hosts finish in any order, but identical runs should print identical lines.
        Comparator<String> inPlayOrder = Comparator.comparingInt(play.hosts()::indexOf);
        pending.values().forEach(hosts -> hosts.sort(inPlayOrder));
        List<String> lines = new ArrayList<>();
        pending.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().getFirst(), inPlayOrder))
                .forEach(entry -> lines.addAll(style.message(
                        0, bare ? "" : prefix(entry.getValue()), entry.getKey().text())));
        pending.clear();
        return Collections.unmodifiableList(lines);
    }

    private String prefix(List<String> hosts) {
        return " " + style.paint(TextStyle.UNKNOWN, "·") + " " + style.line(HostNameRanges.brief(hosts)) + "  ";
    }

    @Override
    public boolean showsOutput() {
        return false;
    }

    @Override
    public boolean logsProgress() {
        return isChangingAdHocTask();
    }
}
