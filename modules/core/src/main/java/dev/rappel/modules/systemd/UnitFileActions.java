package dev.rappel.modules.systemd;

/**
 * Scripts that enable, disable, mask and unmask units, and roll these actions back.
 *
 * <p>The inverse {@code systemctl} verb would not restore the previous state, because the actions
 * also change links of other units ({@code Also=}) and links that no unit declares ({@code
 * add-wants}, {@code link}). So the scripts record and restore the links themselves.
 */
final class UnitFileActions {
    private UnitFileActions() {}

    private static final String COMMON = """
        note=/var/lib/rappel/links/$1.$2
        tab=$(printf '\\t')
        links() {
          find /etc/systemd/system /run/systemd/system /etc/rc[0-6S].d -type l -printf '%p\\t%l\\n' 2>/dev/null | sort
        }
        changed() { links | comm -3 "$note" - > "$note.changed.new" && mv -f "$note.changed.new" "$note.changed"; }
        """;

    /**
     * Runs the action and records the changed links. $1 unit, $2 enable, disable, mask or unmask, $3 an
     * optional option of systemctl.
     */
    static final String CHANGE = COMMON + """
        umask 022
        rm -f "$note.changed"
        mkdir -p "${note%/*}" && links > "$note" || exit
        systemctl --quiet ${3:+"$3"} "$2" -- "$1" || exit
        # What was said to hold until the next boot is somewhere else; the unit itself may be gone by now.
        case $2 in disable | unmask) systemctl --quiet --runtime "$2" -- "$1" 2>/dev/null ;; esac
        changed
        """;

    /** Restores the recorded links. $1 unit, $2 the action to roll back. */
    static final String ROLL_BACK = COMMON + """
        [ -e "$note" ] || exit 0
        [ -e "$note.changed" ] || changed || exit
        while IFS= read -r l; do
          case $l in "$tab"*) ;; *) continue ;; esac
          l=${l#"$tab"} path=${l%%"$tab"*}
          if [ -L "$path" ] && [ "$(readlink -- "$path")" = "${l#*"$tab"}" ]; then rm -f -- "$path" || exit; fi
          case $path in *.wants/* | *.requires/* | *.upholds/*) rmdir -- "${path%/*}" 2>/dev/null ;; esac
        done < "$note.changed"
        while IFS= read -r l; do
          case $l in "$tab"*) continue ;; esac
          path=${l%%"$tab"*}
          if [ -e "$path" ] || [ -L "$path" ]; then continue; fi
          mkdir -p -- "${path%/*}" && ln -s -- "${l#*"$tab"}" "$path" || exit
        done < "$note.changed"
        """;

    /** Deletes the record of changed links. $1 unit, $2 the action. */
    static final String FORGET = "rm -f \"/var/lib/rappel/links/$1.$2\" \"/var/lib/rappel/links/$1.$2.changed\"\n";
}
