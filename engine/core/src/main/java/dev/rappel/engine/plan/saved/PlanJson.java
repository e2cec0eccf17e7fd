package dev.rappel.engine.plan.saved;

import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.inline;
import static dev.rappel.engine.json.StoredField.omitEmpty;
import static dev.rappel.engine.json.StoredField.unmasked;
import static dev.rappel.engine.json.StoredField.unstored;

import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.json.StoredField;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.AccessSettings;
import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.HostIdentity;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanBinding;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.secret.KnownSecrets;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serializes a plan as JSON, for both plan files and machine-readable output. */
public final class PlanJson {
    /** Raised whenever the shape changes; {@link PlanMigration} upgrades the earlier ones. */
    public static final int FORMAT = 2;

    private static final String KIND = "rappel-plan";
    private static final Schema SCHEMA = ActJson.SCHEMA.extendStrictly();

    static {
        NoticesJson.declareIn(SCHEMA);
        declareTasks();
        declarePlays();
        declareRequest();
        declareFiles();
        SCHEMA.record(ServiceIdentity.class, unmasked("service"), unmasked("id"), "serving");
        SCHEMA.record(MachineIdentity.class, unmasked("id"), unmasked("addresses"));
        SCHEMA.record(HostIdentity.class, unmasked("host"), inline("identity"), "machine");
        SCHEMA.record(
                PlanBinding.class,
                unmasked("directory"),
                omitEmpty("machines").using(Codec.UNMASKED.byName()),
                omitEmpty("inferred").using(Codec.UNMASKED.byName().byName()),
                omitEmpty("extra_names").unmasked());
        SCHEMA.record(
                ClientForecast.class,
                unmasked("cluster"),
                "warning",
                "lines",
                field("figures").using(Codec.REQUIRED_MAP),
                StoredField.unstored("hazards", _ -> List.of()));
        SCHEMA.record(
                ClientImpact.class,
                omitEmpty("precautions").of("allowsPrecautions"),
                omitEmpty("client_forecasts").of("forecasts"));

        SCHEMA.record(
                Plan.class,
                unmasked("id"),
                "made",
                field("asked").of("request"),
                "files",
                "plays",
                "identities",
                unstored("resumed", _ -> Ledger.EMPTY),
                omitEmpty("unrecorded"),
                omitEmpty("plugin_guards").unmasked(),
                unmasked("ansible_core"),
                inline("binding"),
                inline("client_impact"));
    }

    private final Encoding encoding;

    public PlanJson(KnownSecrets secrets) {
        this(secrets, false);
    }

    /** @param withPrivateContent whether to write what is hidden by default, for a comparison in memory */
    PlanJson(KnownSecrets secrets, boolean withPrivateContent) {
        this.encoding = new Encoding(secrets, withPrivateContent);
    }

    private static void declareFiles() {
        SCHEMA.record(
                Plan.SecretDigest.class,
                unmasked("key"),
                unmasked("digest"),
                omitEmpty("lines"),
                unmasked("sha256_of_rest").of("rest"));
        SCHEMA.define(
                Plan.FileHash.Use.class, Codec.ofEnum(Plan.FileHash.Use.class).orDefault(Plan.FileHash.Use.DIRECT));
        Codec<Plan.FileHash> file =
                SCHEMA.record(Plan.FileHash.class, "path", unmasked("sha256"), omitEmpty("guard"), "use", "secret");
        SCHEMA.define(
                Plan.FileHash.class,
                file.map(
                        read -> read,
                        hash -> hash.secret().isEmpty()
                                ? hash
                                : new Plan.FileHash(hash.path(), "", hash.guard(), hash.use(), hash.secret())));
    }

    private static void declareTasks() {
        SCHEMA.variant("same", PlannedOutcome.Same.class, "message");
        SCHEMA.variant("acts", PlannedOutcome.Acts.class, "acts", "cannot_undo", "unknown");
        SCHEMA.variant("later", PlannedOutcome.Later.class, "because");
        SCHEMA.variant("skipped", PlannedOutcome.Skipped.class, "because");
        SCHEMA.variant("blocked", PlannedOutcome.Blocked.class, "what", "why", "help");
        SCHEMA.tagged(PlannedOutcome.class, "outlook");
        AllowanceJson.declareIn(SCHEMA);
        SCHEMA.record(ExpectedInterruption.class, "certain", "targets", unmasked("guards"));
        Codec<TaskPlan.HostPlan> host = SCHEMA.record(
                TaskPlan.HostPlan.class,
                unmasked("host"),
                field("turns").of("iterations"),
                omitEmpty("allowance"),
                omitEmpty("interruptions"));
        SCHEMA.define(
                TaskPlan.HostPlan.class, host.map(AllowanceJson::restorePlannedActs, AllowanceJson::omitPlannedActs));
        SCHEMA.record(TaskIndex.class, "play", "task");
        SCHEMA.record(
                TaskPlan.class,
                "number",
                "title",
                unmasked("module"),
                "where",
                omitEmpty("read_only"),
                omitEmpty("on_failure"),
                omitEmpty("follows"),
                omitEmpty("changed_earlier"),
                field("hosts").of("hostPlans"),
                omitEmpty("allowance"),
                "hook");
    }

    private static void declarePlays() {
        StoredField service = unmasked("service");
        StoredField leader = unmasked("leader");
        StoredField handover = field("handover")
                .using(new Codec<>(Codec.ofEnum(Handover.class).optional()::write, PlanJson::readHandover));
        SCHEMA.record(GuardedCluster.class, service, unmasked("id"), "hosts", leader, handover, "warnings");
        SCHEMA.record(CommandTurns.class, service, unmasked("id"), "hosts", "down", leader);
        SCHEMA.record(
                Interruption.Member.class,
                service,
                unmasked("host"),
                unmasked("unit"),
                unmasked("id").of("clusterId"));
        SCHEMA.record(RewritingMember.class, inline("member"), "tasks", "certain", "leads");
        SCHEMA.record(
                PlayPlan.class,
                "number",
                "title",
                "policy",
                "rolls",
                "hosts",
                "tasks",
                omitEmpty("allow_outage").of("allowsOutage"),
                omitEmpty("clusters"),
                omitEmpty("command_turns").of("turns"),
                omitEmpty("rewriting_members"),
                inline("notices"),
                unstored("needed", _ -> Set.of()),
                unstored("ordered", _ -> List.of()));
    }

    private static void declareRequest() {
        SCHEMA.record(
                AccessSettings.class,
                "user",
                "private_key",
                omitEmpty("vault_ids"),
                unmasked("script_timeout"),
                omitEmpty("no_ansible_core"),
                omitEmpty("ask_pass"),
                omitEmpty("ask_become_pass"));
        SCHEMA.record(
                AnsibleConfig.class,
                field("ansible_config").of("file"),
                omitEmpty("ansible_settings").of("values"));
        SCHEMA.record(AdHocTask.class, "pattern", "module", "arguments");
        SCHEMA.record(ClusterSelection.class, "each", "name");
        SCHEMA.record(Acceptances.Occurrence.class, unmasked("name"), unmasked("host"), "subject");
        SCHEMA.record(
                Acceptances.class,
                omitEmpty("accept").of("names").unmasked(),
                omitEmpty("accepted_earlier").of("seen"));
        SCHEMA.record(
                PlanRequest.class,
                "playbooks",
                "inventories",
                "limit",
                "extra",
                "tags",
                "skip_tags",
                "become",
                inline("access"),
                omitEmpty("ansible"),
                inline("config"),
                "task",
                "cluster",
                inline("accepted"));
    }

    /** Whether the node looks like a plan, in any format version. */
    public static boolean isPlan(JsonNode node) {
        return node.path("kind").asString("").equals(KIND);
    }

    public ObjectNode write(Plan plan) {
        ObjectNode node = Codec.JSON.objectNode().put("kind", KIND).put("format", FORMAT);
        node.setAll(SCHEMA.write(plan, encoding));
        SecretDigests.hideHashes(plan.files(), node);
        return node;
    }

    /**
     * @throws IllegalArgumentException if the node is not a valid plan in this format
     */
    public static Plan read(JsonNode node) {
        if (!isPlan(node)) {
            throw new IllegalArgumentException("the file is not a Rappel plan");
        }
        int format = node.path("format").asInt(0);
        if (format < 1 || format > FORMAT) {
            throw new IllegalArgumentException("the plan uses format "
                    + node.path("format").asString("") + ", but this version of rappel reads up to format " + FORMAT);
        }
        try {
            Codec<Plan> codec = SCHEMA.codec(Plan.class);
            return format == FORMAT ? codec.read(node) : PlanMigration.read(node, codec);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("the plan has an invalid timestamp or duration", e);
        }
    }

    /** Ignores a value that this version does not know. */
    private static Optional<Handover> readHandover(JsonNode node) {
        return Stream.of(Handover.values())
                .filter(handover -> handover.name().equalsIgnoreCase(node.asString("")))
                .findFirst();
    }
}
