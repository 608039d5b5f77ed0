# Listens on a port for at most 30 s, with the Java of the server. Runs where the server runs.
# Arguments: the Java program and the port.
#
# end_listener in quorum-port.sh ends it sooner. The limit is for a run that is killed before that.

# Options in the environment are for the server: a Java agent would need a port that the server uses.
unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS
# Every Java from 6 on has this class, which is the program rmiregistry.
# The filter makes it refuse all objects.
"$1" -Xmx16m '-Djdk.serialFilter=!*' "-Dsuccession.listener.$2=yes" sun.rmi.registry.RegistryImpl "$2" &
n=0
while kill -0 $! && [ $n -lt 150 ]; do n=$((n + 1)); sleep 0.2; done
kill $!
