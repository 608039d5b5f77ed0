# Runs its arguments as a program, and ends that program when the standard input ends. So the program does not outlive a caller
# that is killed. The caller gives this shell a process group of its own.

exec 3<&0
{ read -r _ <&3; kill 0; } >/dev/null 2>&1 &
exec "$@" </dev/null 3<&-
