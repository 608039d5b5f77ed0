# Prints the system properties of the running server, one NAME=VALUE on each line. Read-only.

. ./host.sh

alive || fail 'it does not run'
{
  tr '\0' '\n' <"/proc/$pid/cmdline"
  # Java also takes options from these two variables.
  tr '\0' '\n' <"/proc/$pid/environ" | sed -n 's/^\(JAVA_TOOL\|JDK_JAVA\)_OPTIONS=//p' | tr ' ' '\n'
} 2>/dev/null | sed -n 's/^-D//p' | say64 options
