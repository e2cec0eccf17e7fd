package dev.rappel.modules.query;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Lists the installed packages. */
public final class PackageFactsModule implements QueryModule<PackageFactsArguments> {
    public static final ModuleSpec<PackageFactsArguments> SPEC = ModuleSpec.of(
                    "package_facts", PackageFactsArguments.class, """
        Lists the installed deb or RPM packages. Use `register` to read the result. Unlike in \
        Ansible, deb packages have no `origin`.\
        """, """
        - package_facts:
          register: installed
        - assert:
            that: "'chrony' in installed.ansible_facts.packages"
        """)
            .results(
                    AnsibleFacts.declare(
                            "`packages` maps each name to a list of its installed versions, each with `name`,"
                                    + " `version`, `arch` and `source`, and with `category` (apt) or `release` and `epoch` (rpm)."));

    private static final String SCRIPT = ScriptFactory.text(PackageFactsModule.class, "package-facts.sh");
    private static final Set<String> NOT_INSTALLED = Set.of("not-installed", "config-files");

    @Override
    public ModuleSpec<PackageFactsArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<PackageFactsArguments> call) {
        PackageFactsArguments args = call.args();
        List<String> parameters = new ArrayList<>(List.of(args.strategy().name().toLowerCase(Locale.ROOT)));
        parameters.addAll(PackageFactsArguments.resolve(args.manager()));
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(SCRIPT, args.deadline(), parameters.toArray(String[]::new)),
                PackageFactsModule::read);
    }

    static Value.MapValue read(ScriptResult reply) throws Failure {
        String output =
                QueryModule.output(reply, "cannot list the installed packages", "check that `manager` suits the host");
        Map<String, List<Value>> versions = new TreeMap<>();
        for (String line : output.lines().toList()) {
            // Ansible reports an RPM tag that is not set as the string "None".
            String[] fields = line.replace("\t(none)", "\tNone").split("\t", -1);
            boolean apt = fields[0].equals("apt");
            if (apt && NOT_INSTALLED.contains(fields[5])) {
                continue;
            }
            String arch = fields[3];
            boolean foreign = apt && !arch.equals("all") && !arch.equals(fields[6]);
            String name = foreign ? fields[1] + ":" + arch : fields[1];
            ResultBuilder version = new ResultBuilder()
                    .put("name", name)
                    .put("version", fields[2])
                    .put("arch", arch)
                    .put("source", fields[0]);
            if (apt) {
                version.put("category", fields[4]);
            } else {
                version.put("release", fields[4]).put("epoch", fields[5]);
            }
            versions.computeIfAbsent(name, _ -> new ArrayList<>()).add(version.fields());
        }
        ResultBuilder packages = new ResultBuilder();
        versions.forEach((name, all) -> packages.put(name, new Value.ListValue(all)));
        return AnsibleFacts.of("packages", packages.fields()).fields();
    }
}
