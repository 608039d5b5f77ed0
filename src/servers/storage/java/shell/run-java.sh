# Runs a class of src/servers/storage/java, as the server's account. The argument is the Java program.
# The standard input has a line with the name of the class, one with the class in base64, and then the requests.

# Options in the environment are for the server: a Java agent would need a port that the server uses.
unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS
# A container can have a read-only /tmp, or none.
folder=$(mktemp -d 2>/dev/null || TMPDIR=/dev/shm mktemp -d) || exit 1
trap 'rm -rf "$folder"' EXIT
read -r name
read -r class
printf %s "$class" | base64 -d >"$folder/$name.class" || exit 1
[ -x "$1" ] || set -- java
nice "$1" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$folder" "$name"
