# $1 a file that was put back, $2 when its text last changed, in seconds since 1970: a member that was started after
# that runs with it, and must not look as if it did not. some take whole seconds only
# include: durable.sh
touch -d "@$2" -- "$1" 2>/dev/null || touch -d "@${2%.*}" -- "$1" || exit
flush "$1" || exit
# The stat of Ubuntu 25.10 has fractions of a second only in %z.
t=$(stat -L -c '%Z %z' -- "$1") ms=${t#*.}
mkdir -p /run/rappel && printf '%s %s\n' "${t%% *}.${ms%"${ms#???}"}" "$1" >> /run/rappel/put-back
