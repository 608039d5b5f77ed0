# Finds the errors in the log of a ZooKeeper server.

# This line separates the logs of one server, such as its journal and its standard output.
next_log='--- next log ---'

# Reads logs, and prints the errors of the last start that had any, the newest last. So a server that starts
# again and again shows why it ended, although its present start has logged nothing yet. Those errors begin with
# "(earlier start)". Errors are forgotten
# when the server begins to serve, or when systemd stops it. A follower of 3.4 does not log that it serves, so
# the end of an election counts as a start, and its failed connections are forgotten.
#
# A line has one error with its exceptions. Of errors that differ only in long numbers, the last one counts.
# Left out are complaints about connections that read the server's state or that a peer has closed, and lines that can contain secrets:
# the options of Java, and the content of a transaction. So are the errors about a connection that another
# program has opened to a port for servers: a port check or a scanner causes them too.
log_errors() {
  awk -v next_log="$next_log" '
    function forget() { count = 0; isOld = 0; mark = ""; split("", entry) }
    function flush() {
      split("", last)
      for (i = 1; i <= count; i++) { key[i] = entry[i]; sub(/^[^|]* - /, "", key[i]); gsub(/[0-9][0-9][0-9]+/, "", key[i]); last[key[i]] = i }
      for (i = 1; i <= count; i++) if (last[key[i]] == i && entry[i] != "") print mark entry[i]
      forget()
    }
    $0 == next_log { flush(); isOpen = 0; isSkipped = 0; next }
    /^[ \t]+at .*(FileHeader\.deserialize|syncWithLeader)/ && isOpen { sub(/^[ \t]+/, ""); entry[count] = entry[count] " | " $0 }
    /^\tjava\.lang\.[A-Za-z]*Error/ { sub(/^\t/, "") }
    /^[ \t]/ { next }
    { gsub(/[Pp]assword=[^ ]*/, "password=...") }
    /^(Caused by: |(java|javax|org|sun)\.[A-Za-z0-9_.$]*(Exception|Error))/ && (isOpen || isSkipped) {
      if (isOpen && length(entry[count]) < 1200) entry[count] = entry[count] " | " substr($0, 1, 300)
      next
    }
    { isOpen = 0; isSkipped = 0 }
    /Picked up [A-Z_]*OPTIONS|First digest mismatch|Len error|[Ss]ession(id:)? ?0x|ZooKeeperServer not running|EndOfStreamException|not in the whitelist|user-level KeeperException|Interrupt(ing SendWorker|ed while waiting for message)|Send worker leaving|Connection broken for id/ { isSkipped = 1; next }
    /reading or writing challenge|Exception handling connection|Initial message parsing error|Unreasonable buffer length|Invalid server id|Unexpected exception in LearnerHandler|causing shutdown while sock still open|\*\*\* GOODBYE|First packet .* is not FOLLOWERINFO|Unsuccessful handshake|Exception caught/ { isSkipped = 1; next }
    /^Stopping |state changed: .* - broadcast|Have quorum of supporters|received UPTODATE/ { forget(); next }
    /LEADER ELECTION TOOK/ { for (i = 1; i <= count; i++) if (entry[i] ~ /Cannot open .*channel/) entry[i] = ""; isOld = 1; next }
    /^Start(ed|ing) |Reading configuration from|Starting quorum peer/ { isOld = 1; if (/^Start(ed|ing) |Reading conf/) mark = "(earlier start) "; next }
    /(^|[^A-Z])(INFO|DEBUG)([^A-Z]|$)/ { next }
    /status=143|maxCnxns is not configured|No server failure will be tolerated|Non-optimi?al configuration|Got zxid 0x[0-9a-f]+ expected 0x1$/ { next }
    /WARN|ERROR|FATAL|FAILED|Exception|Error|Cannot|Could not|Unable|Invalid|Failed|denied|Un(recognized|supported)|status=[1-9]|OOM|Too many|No such file|not found|insufficient memory|Initial heap size set to/ {
      if (isOld) forget()
      entry[++count] = substr($0, 1, 400); isOpen = 1
    }
    END { flush() }'
}
