package dev.rappel.modules.etcd.change;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Builds a member from the facts that {@code member.sh} prints. */
public final class TestMember {
    private TestMember() {}

    /**
     * A member of a unit that systemd knows, seen with root's rights.
     *
     * @param lines all else that its host tells
     */
    public static Member of(String... lines) {
        String told = "property LoadState=loaded\nuser 0\narch x86_64\nmachine m\n" + String.join("\n", lines);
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
     * @param role what the file is to the member, as {@code file-facts.sh} names it
     */
    public static String text(String role, String path, String text) {
        String base64 = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        return "file " + role + " " + base64 + " " + path + "\nstat 644|root:root|0|0|" + path;
    }

    /** Returns the facts of a static pod without a draft. */
    public static String pod(String path, String version, String manifest) {
        String file = text("manifest", path, manifest);
        return String.join(
                "\n",
                "manifest " + path,
                file,
                file.replaceFirst("file manifest", "live_manifest -"),
                "live_image " + version + " image",
                "next_image " + version + " image");
    }
}
