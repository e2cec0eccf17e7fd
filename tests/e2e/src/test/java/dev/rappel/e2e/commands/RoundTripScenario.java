package dev.rappel.e2e.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plays of one seed of {@link RoundTripIT}, how the run ends, and what happens to the host afterwards.
 *
 * @param plays the steps of each play
 * @param later shell commands, or tasks of another run if they begin with {@link #ANOTHER_RUN}
 */
record RoundTripScenario(Family family, List<List<Step>> plays, Ending ending, List<String> later) {
    static final String ANOTHER_RUN = "run: ";
    private static final String DIRECTORY = "/srv/rt";

    /** The kind of packages, each of which has its own host. */
    enum Family {
        DEB("host1", "apt: {name: $1=$2-1, allow_downgrade: true}", "apt: {name: $1, state: absent}", "dpkg -i"),
        RPM("host2", "dnf: {name: $1-$2-1, allow_downgrade: true}", "dnf: {name: $1, state: absent}", "rpm -i");

        final String host;
        private final String install;
        private final String remove;
        private final String command;

        Family(String host, String install, String remove, String command) {
            this.host = host;
            this.install = install;
            this.remove = remove;
            this.command = command;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        private String expand(String text) {
            return text.replaceAll("INSTALL\\((\\S+) (\\d)\\)", install)
                    .replaceAll("REMOVE\\((\\S+)\\)", remove)
                    .replaceAll("BY_HAND\\((\\S+)\\)", command + " /opt/rt/repo/$1-1." + word())
                    .replaceAll(
                            "HOLD\\((\\S+)\\)",
                            this == DEB ? "dpkg_selections: {name: $1, selection: hold}" : "meta: noop")
                    .replace("@", DIRECTORY);
        }
    }

    /** How the last play ends. */
    enum Ending {
        SUCCESS,
        ROLLBACK,
        FAILURE_WITHOUT_ROLLBACK
    }

    /**
     * Tasks that belong together, separated by bars. {@code @} is the directory of the files, and {@code #} a digit.
     *
     * @param lasting the paths that its commands change for good
     * @param mayBlock whether it can block an undo by itself
     */
    record Step(String tasks, List<String> lasting, boolean mayBlock) {
        private static Step of(String tasks) {
            return new Step(tasks, List.of(), false);
        }

        private static Step blocking(String tasks, String... lasting) {
            return new Step(tasks, List.of(lasting), true);
        }
    }

    private static final String RELEASE = "file: {path: @/releases/2, state: directory}"
            + " | unarchive: {src: /opt/rt/release.tgz, dest: @/releases/2, remote_src: true}";

    private static final String SWITCH = " | file: {path: @/current, src: releases/2, state: link, follow: false}";
    private static final String USER =
            "group: {name: rt-group} | user: {name: rt-user, group: rt-group, create_home: false}";

    private static final List<Step> STEPS = List.of(
            Step.of("copy: {dest: @/a.conf, content: \"old=#\\n\"}, notify: a"),
            Step.of("copy: {dest: @/a.conf, content: \"old=#\\n\", mode: '06#0'}, notify: a by command"),
            Step.of("lineinfile: {path: @/a.conf, line: key=#}, notify: a"),
            Step.of("lineinfile: {path: @/a.conf, line: key=#}"),
            Step.of("lineinfile: {path: @/b.conf, line: key=#}"),
            Step.of("lineinfile: {path: @/d.conf, line: more} | command: sed -i s/old/edited/ @/d.conf"),
            Step.of(
                    "copy: {src: @/e.conf, dest: @/moved.conf, remote_src: true, force: false} | file: {path: @/e.conf, mode: '064#'} | lineinfile: {path: @/e.conf, line: key=#}"),
            Step.of("copy: {dest: @/new.conf, content: '#'}"),
            Step.of("copy: {dest: @/c.conf, content: '#'} | file: {path: @/c.conf, mode: '064#'}"),
            Step.of("file: {path: @/b.conf, mode: '060#', owner: daemon}"),
            Step.of("file: {path: @/c.conf, state: absent}"),
            Step.of("file: {path: @/conf.d, state: directory} | copy: {dest: @/conf.d/#.conf, content: x}"),
            Step.of("file: {path: @/data, state: absent} | file: {path: @/data, state: directory}"),
            Step.of(RELEASE),
            Step.of(RELEASE + SWITCH),
            Step.of(RELEASE + SWITCH + " | file: {path: @/releases/1, state: absent}"),
            Step.blocking(RELEASE + SWITCH + " | command: rm -rf @/releases/1", "@/releases/1"),
            Step.blocking(
                    RELEASE + " | file: {path: @/next, src: releases/2, state: link} | command: mv -T @/next @/current",
                    "@/current"),
            Step.of("unarchive: {src: /opt/rt/release.tgz, dest: @/app, remote_src: true}"),
            Step.of("lineinfile: {path: @/site.conf, line: key=#} | command: nginx -s reload"),
            Step.of("lineinfile: {path: @/app/VERSION, line: key=#}"),
            Step.of("file: {path: @/current, src: @/app, state: link, follow: false}"),
            Step.of(
                    "file: {path: @/stage, state: directory}"
                            + " | unarchive: {src: /opt/rt/release.tgz, dest: @/stage, remote_src: true}"
                            + " | copy: {src: @/stage/bin/app, dest: @/tool, remote_src: true} | file: {path: @/stage, state: absent}"),
            Step.blocking("copy: {dest: @/tls.crt, content: \"pair=#\\n\"}, notify: tls"
                    + " | copy: {dest: @/tls.key, content: \"pair=#\\n-----BEGIN PRIVATE KEY-----\\n\"}, notify: tls"),
            Step.of("INSTALL(rt-library 1)"),
            Step.of("INSTALL(rt-cache 1)"),
            Step.of("INSTALL(rt-cache 1) | lineinfile: {path: /etc/rt-cache.conf, line: size=#}, notify: cache"),
            Step.of("INSTALL(rt-db 3) | service: {name: rt-db, state: restarted}"),
            Step.of("INSTALL(rt-db 3) | INSTALL(rt-plugin 1)"),
            Step.of("REMOVE(rt-plugin) | INSTALL(rt-db 1)"),
            Step.of("INSTALL(rt-library 1) | HOLD(rt-library)"),
            Step.of("file: {path: /etc/systemd/system/rt-db.service.d, state: directory}"
                    + " | copy: {dest: /etc/systemd/system/rt-db.service.d/rt.conf, content: \"[Service]\\nNice=#\\n\"}"
                    + " | systemd: {daemon_reload: true}"),
            Step.of("REMOVE(rt-db)"),
            Step.of("REMOVE(rt-db) | file: {path: /etc/rt-db.conf.rpmsave, state: absent}"),
            Step.of("copy: {src: /opt/rt/rt-new.service, dest: /etc/systemd/system/, remote_src: true}"
                    + " | systemd: {name: rt-new, state: started, enabled: true, daemon_reload: true}"),
            Step.of("systemd: {name: rt-a, state: stopped} | lineinfile: {path: @/a.conf, line: key=#}"
                    + " | systemd: {name: rt-a, state: started}"),
            Step.of("lineinfile: {path: /etc/systemd/system/rt-echo.socket, regexp: ^Listen, line: ListenStream=710#}"
                    + " | systemd: {name: rt-echo.service, state: stopped}"
                    + " | systemd: {name: rt-echo.socket, state: restarted, daemon_reload: true}"),
            Step.of("systemd: {name: rt-a, enabled: true}"),
            Step.of("systemd: {name: rt-a, state: restarted}"),
            Step.of("systemd: {name: rt-b, state: restarted}"),
            Step.of(USER + " | file: {path: @/home, state: directory, owner: rt-user}"),
            Step.of(USER + " | copy: {src: /opt/rt/rt-own.service, dest: /etc/systemd/system/, remote_src: true}"
                    + " | command: systemctl start rt-own"),
            Step.of("user: {name: rt-old, group: rt-old, create_home: false}"),
            Step.of(
                    "user: {name: rt-kurt, password_lock: true, shell: /bin/false, password_expire_max: 9#, create_home: false}"),
            Step.of(
                    "group: {name: rt-group} | user: {name: rt-kurt, groups: rt-group, append: true, create_home: false}"));

    /** Each change after a run, with what the plays must mention for it to matter. */
    private static final List<List<String>> LATER_CHANGES = List.of(
            List.of("a.conf", "echo later >> @/a.conf"),
            List.of("b.conf", "echo later >> @/b.conf"),
            List.of("new.conf", "echo later >> @/new.conf"),
            List.of("a.conf", "chmod 755 @/a.conf"),
            List.of("c.conf", "chown nobody @/c.conf"),
            List.of("data", "echo later > @/data/db"),
            List.of("conf.d", "echo later > @/conf.d/later.conf"),
            List.of("/app", "echo later > @/app/VERSION"),
            List.of("releases/2", "echo later > @/releases/2/bin/cache"),
            List.of("releases/2", "ln -s releases/2/bin/app @/shortcut"),
            List.of("current", "[ \"$(readlink @/current)\" = releases/1 ] || rm -r @/releases/1"),
            List.of(
                    "releases/2",
                    ANOTHER_RUN + "file: {path: @/current, src: releases/2, state: link, force: true, follow: false}"),
            List.of("a.conf", ANOTHER_RUN + "lineinfile: {path: @/a.conf, line: later=1}, notify: a"),
            List.of("rt-user", "install -o rt-user /dev/null @/home/later"),
            List.of("rt-user", "systemd-run --unit rt-stray --uid rt-user --property Type=exec sleep 9998"),
            List.of("rt-kurt", "usermod -c later rt-kurt"),
            List.of("rt-kurt", "usermod -s /bin/bash rt-kurt"),
            List.of("rt-library", "[ -e /usr/share/rt-library ] && BY_HAND(rt-program)"),
            List.of("rt-db", "grep -x 3 /usr/share/rt-db/version && BY_HAND(rt-plugin)"),
            List.of("rt-db", "systemctl try-restart rt-db"),
            List.of("rt-", "[ -e /var/lib/dpkg/status ] && apt-mark hold rt-db"),
            List.of("rt-echo", "systemctl start rt-echo.service"),
            List.of("", "systemctl stop rt-a"),
            List.of("", "systemctl kill -s KILL rt-a; sleep 0.5"));

    /** Every third seed has RPM packages, and changes at least one. */
    static RoundTripScenario of(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        Family family = seed % 3 == 0 ? Family.RPM : Family.DEB;
        List<Step> packages = STEPS.stream()
                .filter(step -> step.tasks().matches("(INSTALL|REMOVE).*"))
                .toList();
        List<List<Step>> plays = new ArrayList<>();
        for (int play = 1 + random.nextInt(3); play > 0; play--) {
            List<Step> steps = new ArrayList<>();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                List<Step> choices = family == Family.RPM && play == 1 && count == 1 ? packages : STEPS;
                Step step = choices.get(random.nextInt(choices.size()));
                steps.add(new Step(
                        family.expand(step.tasks().replace("#", "" + (2 + random.nextInt(5)))),
                        step.lasting().stream().map(family::expand).toList(),
                        step.mayBlock()));
            }
            plays.add(steps);
        }
        Ending ending = List.of(
                        Ending.SUCCESS,
                        Ending.SUCCESS,
                        Ending.SUCCESS,
                        Ending.ROLLBACK,
                        Ending.ROLLBACK,
                        Ending.FAILURE_WITHOUT_ROLLBACK)
                .get(random.nextInt(6));
        String tasks = plays.stream().flatMap(List::stream).map(Step::tasks).collect(Collectors.joining());
        List<String> relevant = LATER_CHANGES.stream()
                .filter(change -> tasks.contains(change.getFirst()))
                .map(change -> family.expand(change.getLast()))
                .toList();
        List<String> later = random.ints(random.nextInt(3), 0, relevant.size())
                .mapToObj(relevant::get)
                .toList();
        return new RoundTripScenario(family, plays, ending, later);
    }

    Stream<Step> steps() {
        return plays.stream().flatMap(List::stream);
    }

    String playbook() {
        List<String> texts = new ArrayList<>(plays.stream()
                .map(steps -> steps.stream().map(Step::tasks).collect(Collectors.joining(" | ")))
                .toList());
        if (ending != Ending.SUCCESS) {
            texts.add(texts.removeLast() + " | meta: flush_handlers | command: /bin/false");
        }
        return texts.stream().map(this::play).collect(Collectors.joining());
    }

    String play(String tasks) {
        return """
            - hosts: %s
              become: true
              gather_facts: false
              handlers:
                - {name: a, service: {name: rt-a, state: restarted}}
                - {name: a by command, command: systemctl restart rt-a}
                - {name: cache, service: {name: rt-cache, state: restarted}}
                - {name: tls, service: {name: rt-tls, state: restarted}}
              tasks:
                - {%s}
            """.formatted(family.host, tasks.replace(" | ", "}\n    - {"));
    }
}
