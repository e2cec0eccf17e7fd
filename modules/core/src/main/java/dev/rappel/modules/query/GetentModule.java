package dev.rappel.modules.query;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Queries a name service database. */
public final class GetentModule implements QueryModule<GetentArguments> {
    public static final ModuleSpec<GetentArguments> SPEC = ModuleSpec.of("getent", GetentArguments.class, """
        Looks up users, groups, hosts or other entries with getent(1). Use `register` to read the \
        result. Shadow entries and other entries with a password hash are secrets: they are \
        masked in output, plans and journals.\
        """, """
        - getent: {database: passwd, key: app}
          register: account
        """)
            .results(
                    AnsibleFacts.declare(
                            "`getent_DATABASE` maps the first field of each entry to a list of its other fields,"
                                    + " or to a list of such lists if several entries share it."),
                    Outputs.text("msg", "Set only if the key is missing."));

    private static final int KEY_NOT_FOUND = 2;

    @Override
    public ModuleSpec<GetentArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<GetentArguments> call) {
        GetentArguments args = call.args();
        List<String> parameters = new ArrayList<>();
        args.service().ifPresent(service -> parameters.addAll(List.of("-s", service)));
        parameters.addAll(List.of("--", args.database()));
        args.key().ifPresent(parameters::add);
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading("getent \"$@\"", args.deadline(), parameters.toArray(String[]::new)),
                reply -> read(args, reply));
    }

    static Value.MapValue read(GetentArguments args, ScriptResult reply) throws Failure {
        String fact = "getent_" + args.database();
        ResultBuilder table = new ResultBuilder();
        if (reply.status() == KEY_NOT_FOUND && args.key().isPresent()) {
            if (args.failKey()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "the database %s has no entry %s"
                                        .formatted(args.database(), args.key().get()))
                        .help("correct `key`, or set `fail_key: false` to accept a missing entry");
            }
            return AnsibleFacts.of(
                            fact,
                            table.put(args.key().get(), new Value.Nothing()).fields())
                    .put("msg", "One or more supplied key could not be found in the database.")
                    .fields();
        }
        String output = QueryModule.output(
                reply,
                "cannot query the database " + args.database(),
                "correct `database`, or set `key` if the database cannot be listed");
        Map<String, List<Value>> entries = new LinkedHashMap<>();
        for (List<String> fields : output.lines().map(args::fields).toList()) {
            boolean secret = args.isSecret(fields);
            List<Value> values = fields.stream()
                    .skip(1)
                    .<Value>map(field -> secret ? new Value.Secret(new Value.Text(field)) : new Value.Text(field))
                    .toList();
            entries.computeIfAbsent(fields.getFirst(), _ -> new ArrayList<>()).add(new Value.ListValue(values));
        }
        entries.forEach((key, all) -> table.put(key, all.size() == 1 ? all.getFirst() : new Value.ListValue(all)));
        return AnsibleFacts.of(fact, table.fields()).fields();
    }
}
