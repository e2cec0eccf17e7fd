# shellcheck shell=sh
# Creates production's accounts and extracts its files from standard input. A file that the lab's image already has
# is kept, so that a bundle cannot replace the shell or the isolation; its path is printed.
# Arguments: the service's user, lines of "USER UID GROUP GID", then the paths of the files.
set -eu
service_user=$1 accounts=$2
shift 2

# An account keeps its ID unless the image already uses that for another; files are assigned by name.
add_user() { useradd --system --gid "$group" --no-create-home --shell /usr/sbin/nologin "$@"; }
echo "$accounts" | while read -r user uid group gid; do
    if ! getent group "$group" >/dev/null; then
        if [ "$group" = "$gid" ]; then name=group$gid; else name=$group; fi
        groupadd --gid "$gid" "$name" || groupadd --system "$name"
    fi
    [ "$user" = "$uid" ] || getent passwd "$user" >/dev/null || add_user --uid "$uid" "$user" || add_user "$user"
    # Supplementary groups are not captured, but may be how the service reads its keys.
    if [ "$gid" != 0 ] && getent passwd "$service_user" >/dev/null; then
        usermod --append --groups "$group" "$service_user"
    fi
done

for path; do
    if [ -e "$path" ] && [ ! -d "$path" ]; then printf '%s\n' "$path"; fi
done
tar -x -p -f - -C / --absolute-names --skip-old-files
