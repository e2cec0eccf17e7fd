# $1 a file that was not there before
# include: durable.sh
rm -f -- "$1" && flush "$1" || exit
systemctl daemon-reload
