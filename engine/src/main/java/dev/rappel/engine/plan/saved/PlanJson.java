package dev.rappel.engine.plan.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.plan.AccessSettings;
import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.plan.AllowancePlanner;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.HostIdentity;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serializes a plan as JSON, for both plan files and machine-readable output. */
public final class PlanJson {
    /** The format version, which is incremented when older versions of Rappel can no longer read the format. */
    public static final int FORMAT = 1;

    private static final String KIND = "rappel-plan";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final ActJson acts;
    private final ValueJson texts;
    private final AllowanceJson allowances;

    public PlanJson(KnownSecrets secrets) {
        this.acts = new ActJson(secrets);
        this.texts = new ValueJson(secrets);
        this.allowances = new AllowanceJson(acts, texts);
    }

    /** Whether the node looks like a plan, in any format version. */
    public static boolean isPlan(JsonNode node) {
        return node.path("kind").asText().equals(KIND);
    }

    public ObjectNode write(Plan plan) {
        ObjectNode node = JSON.objectNode();
        node.put("kind", KIND).put("format", FORMAT).put("id", plan.id());
        node.put("made", plan.made().toString());
        node.set("asked", writeRequest(plan.request()));
        ArrayNode files = node.putArray("files");
        plan.files().forEach(f -> {
            ObjectNode file = files.addObject();
            file.set("path", texts.text(f.path()));
            file.put("sha256", f.sha256());
            if (f.guard()) {
                file.put("guard", true);
            }
        });
        ArrayNode plays = node.putArray("plays");
        plan.plays().forEach(p -> plays.add(play(p)));
        if (!plan.legacy()) {
            ArrayNode identities = node.putArray("identities");
            plan.identities()
                    .forEach(i -> identities
                            .addObject()
                            .put("host", i.host())
                            .put("service", i.identity().service())
                            .put("id", i.identity().id())
                            .put("serving", i.identity().serving()));
        }
        plan.pluginGuards()
                .forEach(service -> node.withArrayProperty("plugin_guards").add(service));
        plan.ansibleCore().ifPresent(version -> node.put("ansible_core", version));
        if (plan.resumed().isResumed()) {
            node.set("resumed", ResumeStateJson.write(plan.resumed(), texts, acts));
        }
        return node;
    }

    private ObjectNode writeRequest(PlanRequest request) {
        ObjectNode node = JSON.objectNode();
        list(node, "playbooks", request.playbooks());
        list(node, "inventories", request.inventories());
        request.limit().ifPresent(l -> node.set("limit", texts.text(l)));
        list(node, "extra", request.extra());
        list(node, "tags", request.tags());
        list(node, "skip_tags", request.skipTags());
        AccessSettings access = request.access();
        access.user().ifPresent(user -> node.set("user", texts.text(user)));
        access.privateKey().ifPresent(file -> node.set("private_key", texts.text(file)));
        if (!access.vaultIds().isEmpty()) {
            list(node, "vault_ids", access.vaultIds());
        }
        access.scriptTimeout().ifPresent(timeout -> node.put("script_timeout", timeout));
        if (access.noAnsibleCore()) {
            node.put("no_ansible_core", true);
        }
        if (request.ansible()) {
            node.put("ansible", true);
        }
        request.config().file().ifPresent(file -> node.set("ansible_config", texts.text(file)));
        request.config()
                .values()
                .forEach((name, items) -> list(node.withObjectProperty("ansible_settings"), name, items));
        request.task()
                .ifPresent(task -> node.putObject("task")
                        .<ObjectNode>set("pattern", texts.text(task.pattern()))
                        .<ObjectNode>set("module", texts.text(task.module()))
                        .set("arguments", texts.text(task.arguments())));
        request.cluster()
                .ifPresent(cluster -> node.putObject("cluster")
                        .<ObjectNode>set("each", texts.text(cluster.each()))
                        .set("name", texts.text(cluster.name())));
        return node.put("become", request.become());
    }

    private void list(ObjectNode node, String name, List<String> strings) {
        ArrayNode list = node.putArray(name);
        strings.forEach(w -> list.add(texts.text(w)));
    }

    ObjectNode play(PlayPlan play) {
        ObjectNode node = JSON.objectNode();
        node.put("number", play.number());
        node.set("title", texts.text(play.title()));
        node.set("policy", texts.text(play.policy()));
        node.put("rolls", play.rolls());
        list(node, "hosts", play.hosts());
        ArrayNode tasks = node.putArray("tasks");
        play.tasks().forEach(t -> tasks.add(task(t)));
        if (play.allowsOutage()) {
            node.put("allow_outage", true);
        }
        play.clusters().forEach(cluster -> node.withArrayProperty("clusters").add(cluster(cluster)));
        play.turns().forEach(turns -> node.withArrayProperty("command_turns").add(turns(turns)));
        play.rewritingMembers()
                .forEach(member -> node.withArrayProperty("rewriting_members").add(rewritingMember(member)));
        if (!play.warnings().isEmpty()) {
            list(node, "warnings", play.warnings());
        }
        return node;
    }

    private static ObjectNode rewritingMember(RewritingMember planned) {
        Interruption.Member member = planned.member();
        ObjectNode node = JSON.objectNode().put("service", member.service());
        member.clusterId().ifPresent(id -> node.put("id", id));
        node.put("host", member.host()).put("unit", member.unit());
        planned.tasks().forEach(node.putArray("tasks")::add);
        return node.put("certain", planned.certain()).put("leads", planned.leads());
    }

    private ObjectNode turns(CommandTurns turns) {
        ObjectNode node = JSON.objectNode().put("service", turns.service());
        turns.id().ifPresent(id -> node.put("id", id));
        list(node, "hosts", turns.hosts());
        list(node, "down", turns.down());
        turns.leader().ifPresent(leader -> node.put("leader", leader));
        return node;
    }

    private ObjectNode cluster(GuardedCluster cluster) {
        ObjectNode node = JSON.objectNode().put("service", cluster.service());
        cluster.id().ifPresent(id -> node.put("id", id));
        list(node, "hosts", cluster.hosts());
        cluster.leader().ifPresent(leader -> node.put("leader", leader));
        cluster.handover()
                .ifPresent(handover -> node.put("handover", handover.name().toLowerCase(Locale.ROOT)));
        list(node, "warnings", cluster.warnings());
        return node;
    }

    private ObjectNode task(TaskPlan task) {
        ObjectNode node = JSON.objectNode();
        node.put("number", task.number());
        node.set("title", texts.text(task.title()));
        node.put("module", task.module());
        node.set("where", texts.text(task.where()));
        if (task.readOnly()) {
            node.put("read_only", true);
        }
        if (task.onFailure()) {
            node.put("on_failure", true);
        }
        for (TaskIndex followed : task.follows()) {
            node.withArrayProperty("follows")
                    .addObject()
                    .put("play", followed.play())
                    .put("task", followed.task());
        }
        if (!task.changedEarlier().isEmpty()) {
            list(node, "changed_earlier", task.changedEarlier());
        }
        ArrayNode hosts = node.putArray("hosts");
        for (TaskPlan.HostPlan host : task.hostPlans()) {
            ObjectNode one = hosts.addObject();
            one.put("host", host.host());
            ArrayNode iterations = one.putArray("turns");
            host.iterations().forEach(t -> iterations.add(outcome(t)));
            if (!host.allowance().equals(Allowance.NONE)) {
                one.set("allowance", allowances.write(host.allowance(), host.iterations()));
            }
        }
        // Written even if empty: it distinguishes the plan from one that was saved without allowances.
        node.set("allowance", allowances.write(task.allowance(), List.of()));
        return node;
    }

    public ObjectNode outcome(PlannedOutcome outcome) {
        ObjectNode node = JSON.objectNode();
        switch (outcome) {
            case PlannedOutcome.Same(var message) -> {
                node.put("outlook", "same");
                message.ifPresent(m -> node.set("message", texts.text(m)));
            }
            case PlannedOutcome.Acts(var planned, var cannotUndo, var unknown) -> {
                node.put("outlook", "acts");
                ArrayNode list = node.putArray("acts");
                planned.forEach(a -> list.add(acts.write(a)));
                cannotUndo.ifPresent(why -> node.set("cannot_undo", texts.text(why)));
                list(node, "unknown", List.copyOf(unknown));
            }
            case PlannedOutcome.Later(String because) -> {
                node.put("outlook", "later");
                node.set("because", texts.text(because));
            }
            case PlannedOutcome.Skipped(String because) -> {
                node.put("outlook", "skipped");
                node.set("because", texts.text(because));
            }
            case PlannedOutcome.Blocked(String what, String why, String help) -> {
                node.put("outlook", "blocked");
                node.set("what", texts.text(what));
                node.set("why", texts.text(why));
                node.set("help", texts.text(help));
            }
        }
        return node;
    }

    /**
     * @throws IllegalArgumentException if the node is not a valid plan in this format
     */
    public static Plan read(JsonNode node) {
        if (!isPlan(node)) {
            throw new IllegalArgumentException("the file is not a Rappel plan");
        }
        if (node.path("format").asInt() != FORMAT) {
            throw new IllegalArgumentException("the plan uses format "
                    + node.path("format").asText() + ", but this version of rappel requires format " + FORMAT);
        }
        try {
            List<PlayPlan> plays = readPlays(node.path("plays"));
            return new Plan(
                    text(node, "id"),
                    Instant.parse(text(node, "made")),
                    readAsked(node.path("asked")),
                    each(
                            node.path("files"),
                            f -> new Plan.FileHash(
                                    text(f, "path"),
                                    text(f, "sha256"),
                                    f.path("guard").asBoolean())),
                    plays,
                    each(node.path("identities"), PlanJson::readIdentity),
                    ResumeStateJson.read(node.path("resumed"), plays),
                    !node.has("identities"),
                    strings(node.path("plugin_guards")),
                    optionalText(node, "ansible_core"));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("the plan has an invalid timestamp", e);
        }
    }

    private static HostIdentity readIdentity(JsonNode node) {
        return new HostIdentity(
                text(node, "host"),
                new ServiceIdentity(
                        text(node, "service"),
                        text(node, "id"),
                        node.path("serving").asBoolean()));
    }

    private static PlanRequest readAsked(JsonNode node) {
        return new PlanRequest(
                strings(node.path("playbooks")),
                strings(node.path("inventories")),
                optionalText(node, "limit"),
                strings(node.path("extra")),
                strings(node.path("tags")),
                strings(node.path("skip_tags")),
                node.path("become").asBoolean(),
                new AccessSettings(
                        optionalText(node, "user"),
                        optionalText(node, "private_key"),
                        strings(node.path("vault_ids")),
                        optionalText(node, "script_timeout"),
                        node.path("no_ansible_core").asBoolean()),
                node.path("ansible").asBoolean(),
                readConfig(node),
                Optional.ofNullable(node.get("task"))
                        .map(task ->
                                new AdHocTask(text(task, "pattern"), text(task, "module"), text(task, "arguments"))),
                Optional.ofNullable(node.get("cluster"))
                        .map(cluster -> new ClusterSelection(text(cluster, "each"), text(cluster, "name"))));
    }

    private static AnsibleConfig readConfig(JsonNode node) {
        Map<String, List<String>> values = new HashMap<>();
        node.path("ansible_settings")
                .properties()
                .forEach(setting -> values.put(setting.getKey(), strings(setting.getValue())));
        return new AnsibleConfig(optionalText(node, "ansible_config"), values);
    }

    private static Optional<String> optionalText(JsonNode node, String name) {
        return node.has(name) ? Optional.of(text(node, name)) : Optional.empty();
    }

    private static List<PlayPlan> readPlays(JsonNode list) {
        List<PlayPlan> plays = each(list, PlanJson::readPlay);
        boolean hasAllowances = list.valueStream()
                .flatMap(play -> play.path("tasks").valueStream())
                .allMatch(task -> task.has("allowance"));
        return hasAllowances ? plays : AllowancePlanner.derive(plays);
    }

    private static PlayPlan readPlay(JsonNode node) {
        return new PlayPlan(
                node.path("number").asInt(),
                text(node, "title"),
                text(node, "policy"),
                node.path("rolls").asBoolean(),
                strings(node.path("hosts")),
                each(node.path("tasks"), PlanJson::readTask),
                node.path("allow_outage").asBoolean(),
                each(node.path("clusters"), PlanJson::readCluster),
                each(node.path("command_turns"), PlanJson::readTurns),
                each(node.path("rewriting_members"), PlanJson::readRewritingMember),
                strings(node.path("warnings")));
    }

    private static RewritingMember readRewritingMember(JsonNode node) {
        return new RewritingMember(
                new Interruption.Member(
                        text(node, "service"), text(node, "host"), text(node, "unit"), optionalText(node, "id")),
                each(node.path("tasks"), JsonNode::asInt),
                node.path("certain").asBoolean(),
                node.path("leads").asBoolean());
    }

    private static CommandTurns readTurns(JsonNode node) {
        return new CommandTurns(
                text(node, "service"),
                optionalText(node, "id"),
                strings(node.path("hosts")),
                strings(node.path("down")),
                optionalText(node, "leader"));
    }

    private static GuardedCluster readCluster(JsonNode node) {
        return new GuardedCluster(
                text(node, "service"),
                Optional.ofNullable(node.path("id").textValue()),
                strings(node.path("hosts")),
                Optional.ofNullable(node.path("leader").textValue()),
                Stream.of(Handover.values())
                        .filter(handover -> handover.name()
                                .equalsIgnoreCase(node.path("handover").asText()))
                        .findFirst(),
                strings(node.path("warnings")));
    }

    private static TaskPlan readTask(JsonNode node) {
        return new TaskPlan(
                node.path("number").asInt(),
                text(node, "title"),
                text(node, "module"),
                text(node, "where"),
                node.path("read_only").asBoolean(),
                node.path("on_failure").asBoolean(),
                each(
                        node.path("follows"),
                        f -> new TaskIndex(
                                f.path("play").asInt(), f.path("task").asInt())),
                strings(node.path("changed_earlier")),
                each(node.path("hosts"), PlanJson::readHostPlan),
                AllowanceJson.read(node.path("allowance"), List.of()));
    }

    private static TaskPlan.HostPlan readHostPlan(JsonNode node) {
        List<PlannedOutcome> iterations = each(node.path("turns"), PlanJson::readOutcome);
        return new TaskPlan.HostPlan(
                text(node, "host"), iterations, AllowanceJson.read(node.path("allowance"), iterations));
    }

    private static PlannedOutcome readOutcome(JsonNode node) {
        return switch (text(node, "outlook")) {
            case "same" -> new PlannedOutcome.Same(optionalText(node, "message"));
            case "acts" ->
                new PlannedOutcome.Acts(
                        each(node.path("acts"), ActJson::act),
                        optionalText(node, "cannot_undo"),
                        new TreeSet<>(strings(node.path("unknown"))));
            case "later" -> new PlannedOutcome.Later(text(node, "because"));
            case "skipped" -> new PlannedOutcome.Skipped(text(node, "because"));
            case "blocked" -> new PlannedOutcome.Blocked(text(node, "what"), text(node, "why"), text(node, "help"));
            case String other -> throw new IllegalArgumentException("unknown outlook: " + other);
        };
    }

    private static <T> List<T> each(JsonNode list, Function<JsonNode, T> reader) {
        return list.valueStream().map(reader).toList();
    }

    private static List<String> strings(JsonNode list) {
        return each(list, JsonNode::asText);
    }

    private static String text(JsonNode node, String field) {
        JsonNode found = node.path(field);
        if (!found.isTextual()) {
            throw new IllegalArgumentException("the plan lacks the string field \"" + field + "\"");
        }
        return found.textValue();
    }
}
