package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Facts about the user that tasks run as, that user's environment and Python, and the time. */
final class SessionFacts {
    /** Variables that differ between connections, and so between a plan and its run. */
    private static final Pattern PER_CONNECTION = Pattern.compile(
            "SSH_.*|XDG_SESSION_ID|SUDO_COMMAND|INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID|OLDPWD|_|RAPPEL_LC_ALL|LC_ALL");

    private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(PASSWORD|PASSWD|SECRET|TOKEN|_KEY)(_.*)?");

    private SessionFacts() {}

    static void addTo(ResultBuilder facts, HostReport host) {
        user(facts, host);
        python(facts, HostReport.words(host.section("python")));
        facts.put("env", environment(host));
        List<String> date = HostReport.words(host.section("date"));
        if (date.size() == 4) {
            Instant now = Instant.ofEpochSecond(
                    Long.parseLong(date.get(0)), HostReport.number(date.get(1)).orElse(0L));
            facts.put("date_time", dateTime(now.atOffset(ZoneOffset.of(date.get(2))), date.get(3)));
        }
    }

    private static void user(ResultBuilder facts, HostReport host) {
        String ids = host.section("ids");
        HostReport.find("uid=(\\d+)", ids)
                .map(Long::parseLong)
                .ifPresent(uid -> facts.put("real_user_id", uid).put("effective_user_id", uid));
        HostReport.find("gid=(\\d+)", ids)
                .map(Long::parseLong)
                .ifPresent(gid -> facts.put("real_group_id", gid).put("effective_group_id", gid));
        String[] account = host.section("user").strip().split(":", -1);
        if (account.length == 7) {
            facts.put("user_id", account[0])
                    .put("user_uid", Long.parseLong(account[2]))
                    .put("user_gid", Long.parseLong(account[3]))
                    .put("user_gecos", account[4])
                    .put("user_dir", account[5])
                    .put("user_shell", account[6]);
        }
    }

    private static void python(ResultBuilder facts, List<String> words) {
        if (words.size() != 8) {
            return;
        }
        Value.MapValue version = new ResultBuilder()
                .put("major", Long.parseLong(words.get(0)))
                .put("minor", Long.parseLong(words.get(1)))
                .put("micro", Long.parseLong(words.get(2)))
                .put("releaselevel", words.get(3))
                .put("serial", Long.parseLong(words.get(4)))
                .fields();
        ResultBuilder python = new ResultBuilder()
                .put("version", version)
                .put(
                        "version_info",
                        new Value.ListValue(List.copyOf(version.fields().values())))
                .put("has_sslcontext", words.get(6).equals("True"))
                .put("type", words.get(5))
                .put("executable", words.get(7));
        facts.put("python", python.fields()).put("python_version", String.join(".", words.subList(0, 3)));
    }

    private static Value environment(HostReport host) {
        ResultBuilder environment = new ResultBuilder();
        Stream.of(host.section("env").split("\u001f")).sorted().forEach(variable -> {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2 && !PER_CONNECTION.matcher(parts[0]).matches()) {
                Value value = new Value.Text(parts[1]);
                environment.put(parts[0], SECRET_NAME.matcher(parts[0]).matches() ? new Value.Secret(value) : value);
            }
        });
        if (!host.section("locale").isBlank()) {
            environment.put("LC_ALL", host.section("locale").strip());
        }
        return environment.fields();
    }

    static Value.MapValue dateTime(OffsetDateTime local, String zone) {
        OffsetDateTime utc = local.withOffsetSameInstant(ZoneOffset.UTC);
        int weekday = local.getDayOfWeek().getValue();
        String epoch = Long.toString(local.toEpochSecond());
        return new ResultBuilder()
                .put("year", format(local, "uuuu"))
                .put("month", format(local, "MM"))
                .put("day", format(local, "dd"))
                .put("hour", format(local, "HH"))
                .put("minute", format(local, "mm"))
                .put("second", format(local, "ss"))
                .put("weekday", format(local, "EEEE"))
                .put("weekday_number", Integer.toString(weekday % 7))
                .put("weeknumber", String.format(Locale.ROOT, "%02d", (local.getDayOfYear() + 7 - weekday) / 7))
                .put("epoch", epoch)
                .put("epoch_int", epoch)
                .put("date", format(local, "uuuu-MM-dd"))
                .put("time", format(local, "HH:mm:ss"))
                .put("iso8601", format(utc, "uuuu-MM-dd'T'HH:mm:ss'Z'"))
                .put("iso8601_micro", format(utc, "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'"))
                .put("iso8601_basic", format(local, "uuuuMMdd'T'HHmmssSSSSSS"))
                .put("iso8601_basic_short", format(local, "uuuuMMdd'T'HHmmss"))
                .put("tz", zone)
                .put("tz_offset", format(local, "xx"))
                .fields();
    }

    private static String format(OffsetDateTime time, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.US).format(time);
    }
}
