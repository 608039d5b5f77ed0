# The command `ready` for servers that were started with a command line of Java. It names the first file of
# that command line that this host lacks. Read-only.

: "${server_path?}"  # PATH of the running server.
: "${java_program?}" # The first word of its command line.
: "${jars?}"         # A list of absolute paths. One that ends with * stands for the jars of a folder.

lacks() { printf %s "there is no $1|$2"; exit 1; }

PATH=$server_path:$PATH
command -v "$java_program" >/dev/null || lacks "$java_program" 'install the Java of the other members'
eval "set -- $jars"
for file do
  case $file in
    *'*') ! ls "${file%?}"*.jar >/dev/null 2>&1 || continue ;;
    *) [ ! -e "$file" ] || continue ;;
  esac
  # Names the highest missing folder: /opt/kafka rather than /opt/kafka/libs/zookeeper.jar.
  file=$(readlink -m "$file")
  while above=$(dirname "$file") && [ ! -e "$above" ]; do file=$above; done
  lacks "$file" "copy it from another member"
done
