# shellcheck shell=sh
# Creates and checks the data and WAL directories of a member that need not be running.
# Each function takes the member's unit, or nothing if etcd runs in a container, and then a directory.

# Sets unit_user (empty for root), unit_group, unit_groups, dynamic, prepared (whether the unit may fix permissions
# itself), and state_directory to the StateDirectory= that contains $2.
read_account() {
  unit_user='' unit_group='' unit_groups='' dynamic='' prepared='' state_directory='' unit_uid=''
  [ -n "$1" ] || return 0
  account=$(systemctl show -p User -p Group -p SupplementaryGroups -p DynamicUser -p ExecStartPre -p AmbientCapabilities -p StateDirectory -- "$1") || exit
  while IFS='=' read -r key value; do
    case $key=$value in
    User=root | User=0) ;;
    User=*) unit_user=$value ;;
    Group=*) unit_group=$value ;;
    SupplementaryGroups=*) unit_groups=$value ;;
    DynamicUser=yes) dynamic=yes ;;
    ExecStartPre=?* | AmbientCapabilities=*dac*) prepared=yes ;;
    StateDirectory=*)
      for name in $value; do
        case $2/ in "/var/lib/$name/"* | "/var/lib/private/$name/"*) state_directory=$name prepared=yes ;; esac
      done
      ;;
    esac
  done <<X
$account
X
  # A dynamic user exists only while its unit runs, and may have another ID next time.
  [ -z "$dynamic" ] || unit_user=
}

# Sets group_id to the ID of group $1, or to nothing if there is no such group.
read_group_id() {
  group_id=$(getent group "$1") || [ $? = 2 ] || return
  group_id=${group_id#*:*:}
  group_id=${group_id%%:*}
}

# Sets unit_uid, unit_gid and unit_gids to the IDs of the account that read_account has found.
read_ids() {
  # A numeric user needs no entry in the user database.
  ids=$(id -- "$unit_user") || { [ $? = 1 ] && ids="uid=$unit_user gid=$unit_user"; } || return
  unit_gid=${ids#* gid=}
  unit_gid=${unit_gid%%[!0-9]*} unit_gids=''
  case $ids in *' groups='*) id_groups=${ids#* groups=}, ;; *) id_groups='' ;; esac
  while [ -n "$id_groups" ]; do
    group_id=${id_groups%%[!0-9]*} id_groups=${id_groups#*,}
    unit_gids=$unit_gids${group_id:+,$group_id}
  done
  for group_name in $unit_groups; do
    read_group_id "$group_name" || return
    unit_gids=$unit_gids${group_id:+,$group_id}
  done
  if [ -n "$unit_group" ]; then
    read_group_id "$unit_group" || return
    unit_gid=${group_id:-$unit_gid}
  fi
  unit_uid=${ids#uid=}
  unit_uid=${unit_uid%%[\( ]*} unit_gids=${unit_gids#,}
}

# Runs test $1 on $2 as that account. Returns 127 if that is not possible.
test_as_unit_user() {
  [ -n "$unit_uid" ] || read_ids || return 127
  # setpriv itself fails with 1.
  setpriv --reuid="$unit_uid" --regid="$unit_gid" --groups="${unit_gids:-$unit_gid}" sh -c 'test "$@" || exit 10' sh "$1" "$2"
  case $? in 0) ;; 10) return 1 ;; *) return 127 ;; esac
} 2>/dev/null

# Succeeds if the unit's user fails test $1 on $2. Exits if that is unknown.
is_denied() {
  [ -n "$unit_user" ] || return 1
  test_as_unit_user "$1" "$2"
  case $? in 0) return 1 ;; 1) return 0 ;; esac
  echo "cannot run a command as $unit_user" >&2
  exit 1
}

# Succeeds if directory $1 holds nothing of etcd's, like the mount point of a new disk.
is_unused() { [ -z "$(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name restoring -print -quit)" ]; }

# Sets existing to the longest part of the real path $1 that exists, and missing to the next part.
find_existing() {
  existing=$1 missing=
  while [ ! -e "$existing" ]; do missing=$existing existing=${existing%/*} existing=${existing:-/}; done
}

# Creates the directory unless it exists, so that the member can write to it.
make_directory() (
  read_account "$1" "$2"
  umask 022
  # systemd keeps the state of a dynamic user behind a link, and gives it to that user at the next start.
  if [ -n "$dynamic" ] && [ -n "$state_directory" ] && [ ! -e "/var/lib/$state_directory" ]; then
    public=/var/lib/$state_directory private=/var/lib/private/$state_directory
    [ -d /var/lib/private ] || mkdir -m 700 /var/lib/private || exit
    [ -d "$private" ] || { mkdir -p -- "$private" && chmod 700 -- "$private"; } || exit
    [ -L "$public" ] || { mkdir -p -- "${public%/*}" && ln -sr -- "$private" "$public"; } || exit
  fi
  path=$(readlink -m -- "$2")
  find_existing "$path"
  if [ -n "$missing" ]; then
    mkdir -p -- "$path" && chmod 700 -- "$path" || exit
    [ -z "$dynamic" ] || chown -R --reference="$existing" -- "$missing" || exit
    if command -v restorecon > /dev/null 2>&1; then restorecon -R -- "$missing"; fi
  fi
  # Also finishes a creation that was interrupted before this step.
  if [ -n "$unit_user" ] && is_unused "$path" && ! test_as_unit_user -w "$path"; then
    chown -- "$unit_user:$unit_group" "$path" && chmod u+rwx -- "$path"
  fi
)

# Gives the files below $3 to the member. Without a user in its unit, they get the owner of its present data in $2.
give_to_member() (
  read_account "$1" "$2"
  if [ -n "$unit_user" ]; then
    chown -R -- "$unit_user:$unit_group" "$3"
  elif [ -z "$dynamic" ] && [ -d "$2/member" ]; then
    chown -R --reference="$2/member" -- "$3"
  else
    chown -R --reference="$2" -- "$3"
  fi
)

# Prints "KIND PATH" if the member could not use the directory even after make_directory.
directory_problem() (
  report() { printf '%s %s\n' "$1" "$2" && exit; }
  read_account "$1" "$2"
  case $unit_user in '' | [0-9]*) ;; *) getent passwd "$unit_user" > /dev/null || report no_user "$unit_user" ;; esac
  path=$(readlink -m -- "$2")
  find_existing "$path"
  [ -d "$existing" ] || report not_directory "$existing"
  [ -w "$existing" ] || report read_only "$existing"
  if [ -n "$dynamic" ] && [ -z "$prepared" ] && [ -n "$missing" ]; then report no_state_directory "$2"; fi
  [ -z "$prepared" ] || exit 0
  if [ -z "$missing" ] && ! is_unused "$path"; then
    ! is_denied -w "$path" || report denied "$path"
  else
    [ -n "$missing" ] || existing=${path%/*}/
    ! is_denied -x "$existing" || report denied "$existing"
  fi
)
