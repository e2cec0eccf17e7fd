package dev.rappel.modules.guards;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the output of a probe. */
final class ProbeParser {

    private static final Pattern SEPARATOR = Pattern.compile("[:=\t]");
    private static final int MAX_SIZE = 9999;

    private final GuardDefinition file;
    private final ProbeKeys keys;
    private final Map<String, String> fixed = new HashMap<>();
    private final List<String> addresses = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> outages = new ArrayList<>();
    private final SequencedMap<String, Value> out = new LinkedHashMap<>();
    private final SequencedMap<String, SequencedMap<String, Value>> members = new LinkedHashMap<>();

    private ProbeParser(GuardDefinition file) {
        this.file = file;
        this.keys = file.document().keys();
    }

    /**
     * Returns empty if the server is standalone.
     *
     * @throws Failure if a required line is missing, or a value is not of its declared type
     */
    static Optional<MemberList> parse(GuardDefinition file, String output) throws Failure {
        ProbeParser parser = new ProbeParser(file);
        boolean standalone = false;
        for (String line : output.lines().map(String::stripLeading).toList()) {
            Matcher separator = SEPARATOR.matcher(line);
            if (separator.find()) {
                parser.accept(
                        line.substring(0, separator.start()).strip(),
                        line.substring(separator.end()).strip());
            } else {
                standalone |= line.strip().equals("standalone");
            }
        }
        if (standalone && !parser.members.isEmpty()) {
            throw parser.malformed("the probe printed both `standalone` and members");
        }
        return standalone ? Optional.empty() : Optional.of(parser.finish());
    }

    private void accept(String key, String text) throws Failure {
        switch (key) {
            case "cluster", "self", "size" -> fixed.putIfAbsent(key, text);
            case "member" -> beginMember(text);
            default -> {
                ProbeKeys.Type type = keys.out().get(key);
                if (type != null) {
                    put(out, key, type, text);
                } else if (key.equals("plan_warning")) {
                    notes.add(text);
                } else if (key.equals("plan_outage")) {
                    outages.add(text);
                } else if (!members.isEmpty()) {
                    putInMember(key, text);
                } else if (key.equals("address")) {
                    addresses.add(text);
                }
            }
        }
    }

    private void beginMember(String name) throws Failure {
        if (name.isEmpty()) {
            throw malformed("the probe printed a member without a name");
        }
        if (members.putIfAbsent(name, new LinkedHashMap<>()) != null) {
            throw malformed("the probe printed the member " + name + " twice");
        }
    }

    private void putInMember(String key, String text) throws Failure {
        Optional<ProbeKeys.Type> type = keys.ofMember(key);
        if (type.isPresent()) {
            put(members.lastEntry().getValue(), key, type.get(), text);
        }
    }

    private void put(Map<String, Value> values, String key, ProbeKeys.Type type, String text) throws Failure {
        if (!values.containsKey(key) && (type == ProbeKeys.Type.TEXT || !text.isEmpty())) {
            values.put(
                    key,
                    type.parse(text)
                            .orElseThrow(() -> malformed("the probe printed a value for `" + key
                                    + "` that is not of type " + type.name().toLowerCase(Locale.ROOT))));
        }
    }

    private MemberList finish() throws Failure {
        String cluster = required("cluster");
        String self = required("self");
        if (file.members().isPresent()) {
            selectMembers(file.members().get());
        }
        if (!members.containsKey(self)) {
            throw malformed("the probe's `self`, " + self + ", is not among its members: " + members.keySet());
        }
        List<ListedMember> listed = members.entrySet().stream()
                .map(member -> new ListedMember(member.getKey(), member.getValue(), answers(member.getValue())))
                .toList();
        return new MemberList(
                cluster,
                self,
                new Value.MapValue(out),
                listed,
                size(),
                addresses,
                new MemberList.Remarks(notes, outages));
    }

    /** An empty value is no answer, because {@code echo "key: $(query)"} prints one if the query fails. */
    private boolean answers(Map<String, Value> values) {
        return keys.answer().keySet().stream()
                .anyMatch(key -> values.containsKey(key) && !new Value.Text("").equals(values.get(key)));
    }

    private void selectMembers(Expression selection) throws Failure {
        Value selected =
                file.evaluate(selection, NameBindings.of(Map.of("out", new Value.MapValue(out))), "the member list");
        if (!(selected instanceof Value.ListValue(List<Value> items))) {
            throw malformed("`members` is not a list");
        }
        for (Value item : items) {
            if (!(item instanceof Value.MapValue(var fields) && fields.get("name") instanceof Value.Scalar name)) {
                throw malformed("an item of `members` is not a map with a `name`");
            }
            beginMember(name.written());
            for (Map.Entry<String, Value> field : fields.entrySet()) {
                boolean json = keys.ofMember(field.getKey()).equals(Optional.of(ProbeKeys.Type.JSON));
                if (!(field.getValue() instanceof Value.Nothing)) {
                    putInMember(
                            field.getKey(),
                            !json && field.getValue() instanceof Value.Scalar scalar
                                    ? scalar.written()
                                    : JsonValues.write(field.getValue()));
                }
            }
        }
    }

    private int size() throws Failure {
        String size = fixed.get("size");
        if (size == null) {
            // Without it, a member whose peers were not found would pass for a cluster of one.
            if (file.document().probePeers() && members.size() == 1) {
                throw malformed("the probe printed no `size`, which `probe_peers` needs");
            }
            return 0;
        }
        if (ProbeKeys.Type.INT.parse(size).orElse(null) instanceof Value.Int count
                && count.number() > 0
                && count.number() <= MAX_SIZE) {
            return (int) count.number();
        }
        throw malformed("the probe printed a `size` that is not between 1 and " + MAX_SIZE);
    }

    private String required(String key) throws Failure {
        String value = fixed.getOrDefault(key, "");
        if (value.isEmpty()) {
            throw malformed("the probe printed no `" + key + "`");
        }
        return value;
    }

    private Failure malformed(String what) {
        return file.failure("probe", what);
    }
}
