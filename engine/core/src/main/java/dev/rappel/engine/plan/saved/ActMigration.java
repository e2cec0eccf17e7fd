package dev.rappel.engine.plan.saved;

import dev.rappel.engine.module.PackageChange;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Upgrades the acts in a plan of format 1, or in a journal before format 5, so that they equal today's. */
public final class ActMigration {
    private static final Pattern VERSIONS =
            Pattern.compile("Optional(?:\\.empty|\\[(.*?)]) Optional(?:\\.empty|\\[(.*?)])");

    /** Where a removed path and the entries that an archive replaces were once backed up. */
    private static final Pattern FORMER_BACKUP =
            Pattern.compile("(?s).*/\\.(.*\\.rappel-before\\.gone|\\.rappel-archive-\\w+\\.rappel-before)");

    private ActMigration() {}

    /** Changes every act in the tree. */
    public static void upgrade(JsonNode tree) {
        if (tree instanceof ObjectNode act && act.has("subject") && act.has("kind")) {
            upgradePackages(act);
            if (act.get("steps") instanceof ArrayNode steps && steps.size() > 1 && isKeepStep(steps.get(0))) {
                steps.remove(0);
            }
            act.path("steps")
                    .forEach(step -> removeUnusedParameter(act, step.path("run").path("parameters")));
        } else {
            tree.forEach(ActMigration::upgrade);
        }
    }

    /** A change of a user's password aging began with a step that did nothing. */
    private static boolean isKeepStep(JsonNode step) {
        JsonNode parameters = step.path("run").path("parameters");
        return parameters.size() == 2 && parameters.get(0).asString("").equals("keep");
    }

    private static void removeUnusedParameter(JsonNode act, JsonNode stored) {
        if (!(stored instanceof ArrayNode parameters) || parameters.size() < 2) {
            return;
        }
        boolean isHardLink = parameters.size() == 3
                && parameters.get(1).equals(act.get("subject"))
                && parameters.get(2).asString("").equals("1");
        if (isHardLink) {
            parameters.remove(2);
        } else if (FORMER_BACKUP.matcher(parameters.get(1).asString("")).matches()) {
            parameters.remove(1);
        }
    }

    /** The versions were stored as Java prints an {@code Optional}, and at first nowhere else. */
    private static void upgradePackages(ObjectNode act) {
        if (!act.get("subject").asString("").equals(PackageChange.ACT_SUBJECT)
                || !(act.get("details") instanceof ObjectNode details)) {
            return;
        }
        ArrayNode packages = act.arrayNode();
        for (String name : new TreeSet<>(details.propertyNames())) {
            details.put(name, VERSIONS.matcher(details.get(name).asString("")).replaceAll(versions -> {
                PackageChange change = new PackageChange(
                        name,
                        Objects.toString(versions.group(1), ""),
                        Objects.toString(versions.group(2), ""),
                        List.of());
                packages.addObject()
                        .put("name", name)
                        .put("before", change.before())
                        .put("after", change.after());
                return Matcher.quoteReplacement(change.detail());
            }));
        }
        act.putIfAbsent("packages", packages);
    }
}
