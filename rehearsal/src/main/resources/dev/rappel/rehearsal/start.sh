# shellcheck shell=sh
# Starts the unit $1 without waiting. Units that it requires and the twin lacks get a stand-in and are printed.
set -euf
unit=$1
systemctl daemon-reload
for required in $(systemctl show --value -p Requires -p Requisite -p BindsTo "$unit" | tr -d '"' | sed 's/\\\\/\\/g'); do
    case $(systemctl show --value -p LoadState -- "$required") in not-found | masked) ;; *) continue ;; esac
    file=/etc/systemd/system/$required
    rm -f "$file"
    case $required in
        *.service) printf '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n' >"$file" ;;
        *.target) printf '[Unit]\nDescription=Stand-in\n' >"$file" ;;
        *.mount)
            path=$(systemd-escape --unescape --path "${required%.mount}")
            mkdir -p "$path"
            printf '[Mount]\nWhat=%s\nWhere=%s\nOptions=bind\n' "$path" "$path" >"$file"
            ;;
        *) continue ;;
    esac
    printf '%s\n' "$required"
    systemctl daemon-reload
    systemctl start -- "$required"
done
systemctl enable --quiet "$unit" >&2
systemctl start --no-block "$unit"
