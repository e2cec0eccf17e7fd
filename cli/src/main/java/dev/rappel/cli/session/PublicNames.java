package dev.rappel.cli.session;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.LocalPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The names that identify a run's hosts and inputs. They are never masked, because a plan could not be run again. */
public final class PublicNames {
    private PublicNames() {}

    public static List<String> of(PlanRequest request) {
        List<String> names = new ArrayList<>(request.arguments());
        request.extra().stream()
                .filter(extra -> !extra.startsWith("@"))
                .forEach(extra -> names.removeIf(extra::equals));
        request.task().ifPresent(task -> names.removeIf(task.arguments()::equals));
        request.config().values().values().forEach(names::addAll);
        names.add(LocalPaths.directory().toString());
        return names;
    }

    static List<String> of(PlanRequest request, Inventory inventory) {
        return Stream.concat(of(request).stream(), inventory.hosts().stream().map(Host::name))
                .toList();
    }
}
