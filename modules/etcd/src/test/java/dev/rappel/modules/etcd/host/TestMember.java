package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.host.member.BinaryVersionCache;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A member as its host tells of it: by the lines that {@code discover.sh} prints. */
public final class TestMember {
    private TestMember() {}

    /**
     * A member of a unit that systemd knows, seen with root's rights.
     *
     * @param lines all else that its host tells
     */
    public static DiscoveredMember of(String... lines) {
        String told = "show LoadState=loaded\nuser 0\narch x86_64\nmachine m\n" + String.join("\n", lines);
        try {
            return discovery().answer("etcd", new ScriptResult(0, told, ""));
        } catch (Failure e) {
            throw new AssertionError(e);
        }
    }

    /** Finds members on hosts, without anything kept from earlier. */
    public static MemberDiscovery discovery() {
        return new MemberDiscovery(BinaryVersionCache.none());
    }

    /** The line for the unit's own file. */
    public static String unit(String text) {
        return text("unit", "/etc/systemd/system/etcd.service", text);
    }

    /**
     * The line for a file.
     *
     * @param role what the file is to the member, as {@code discover.sh} names it
     */
    public static String text(String role, String path, String text) {
        String base64 = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        return "text " + role + " 644,root:root,0,0 " + base64 + " " + path;
    }
}
