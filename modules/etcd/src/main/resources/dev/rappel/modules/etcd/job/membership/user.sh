# Makes a user of the system's. $1 name, $2 group, $3 home folder, which is not made, $4 shell
# include: durable.sh
getent group "$2" > /dev/null || groupadd --system -- "$2" || exit
getent passwd "$1" > /dev/null || useradd --system --gid "$2" --home-dir "$3" --no-create-home --shell "$4" -- "$1" || exit
flush /etc/passwd
