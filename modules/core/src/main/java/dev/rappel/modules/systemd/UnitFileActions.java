package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Undo;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.BackupScripts;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathUndo;
import java.util.List;

/**
 * Scripts that enable, disable, mask and unmask units, and roll these actions back.
 *
 * <p>The inverse {@code systemctl} verb would not restore the previous state, because the actions
 * also change links of other units ({@code Also=}) and links that no unit declares ({@code
 * add-wants}, {@code link}). So the scripts record and restore the links themselves.
 */
public final class UnitFileActions {
    private UnitFileActions() {}

    private static final String COMMON = BackupScripts.WRITING_FUNCTIONS + """
        record=/etc/systemd/system/$1.$2
        tab=$(printf '\\t')
        links() {
          find /etc/systemd/system /run/systemd/system /etc/rc[0-6S].d -type l -printf '%p\\t%l\\n' 2>/dev/null | sort
        }
        changed() { links | comm -3 "$backup" - > "$backup.changed.new" && replace_files "$backup.changed.new" "$backup.changed"; }
        flush_links() {
          while IFS= read -r l; do l=${l#"$tab"}; flush "${l%%"$tab"*}"; done < "$backup.changed"
        }
        """;

    /**
     * Runs the action and records the changed links. $1 unit, $2 enable, disable, mask or unmask, $3 an
     * optional option of systemctl.
     */
    public static final String CHANGE = COMMON + """
        umask 022
        allocate "$record"
        links > "$backup.new" && replace_files "$backup.new" "$backup" || exit
        systemctl --quiet ${3:+"$3"} "$2" -- "$1" || exit
        # What was said to hold until the next boot is somewhere else; the unit itself may be gone by now.
        case $2 in disable | unmask) systemctl --quiet --runtime "$2" -- "$1" 2>/dev/null ;; esac
        changed && flush_links
        """;

    /** Restores the recorded links. $1 unit, $2 the action to roll back. */
    private static final String ROLL_BACK = COMMON + """
        search "$record" || exit 0
        [ -e "$backup" ] || { discard; exit; }
        [ -e "$backup.changed" ] || changed || exit
        while IFS= read -r l; do
          case $l in "$tab"*) ;; *) continue ;; esac
          l=${l#"$tab"} path=${l%%"$tab"*}
          if [ -L "$path" ] && [ "$(readlink -- "$path")" = "${l#*"$tab"}" ]; then rm -f -- "$path" || exit; fi
          case $path in *.wants/* | *.requires/* | *.upholds/*) rmdir -- "${path%/*}" 2>/dev/null ;; esac
        done < "$backup.changed"
        while IFS= read -r l; do
          case $l in "$tab"*) continue ;; esac
          path=${l%%"$tab"*}
          if [ -e "$path" ] || [ -L "$path" ]; then continue; fi
          mkdir -p -- "${path%/*}" && ln -s -- "${l#*"$tab"}" "$path" || exit
        done < "$backup.changed"
        flush_links
        discard
        """;

    private static final String INSPECT =
            COMMON + BackupScripts.REPORT + ScriptFactory.text(UnitFileActions.class, "inspect-links.sh");

    static Undo.Steps undo(UnitState before, UnitAction action) {
        String unit = before.unit();
        return new Undo.Steps(
                List.of(
                        ScriptFactory.step(ROLL_BACK, unit, action.word()),
                        PathUndo.inspection(INSPECT, unit, action.word(), before.get("UnitFileState"))),
                List.of(),
                List.of(BackupScripts.tidy(new HostPath("/etc/systemd/system/" + unit + "." + action.word()), false)));
    }
}
