# An agent is registered only if the leading Mesos master lists it as active. The agent's own metric
# `slave/registered` says only that it knows who leads. After a restart of the agent, its entry must have another
# time than before: the leader can still show the entry of the former process.
#
# The checklist prints this file, so the rules at the top of hand-basics.sh apply.

# active_entries [LIST]: reads the JSON of the leader's `/slaves`, and prints `ID TIME ADDRESS` for each active
# agent. TIME is `reregistered_time`, or else `registered_time`. ADDRESS is the host of `pid`. A missing value is
# `-`. Prints nothing and fails if the JSON is cut off, or lacks the list. LIST can be `frameworks`, for an answer
# that has those.
#
# Hosts have no parser for JSON. Each quote becomes a line end, so the even lines are the strings. Only keys at
# depth 3 count, because an attribute or a role can have any name.
active_entries() {
  LC_ALL=C sed 's/\\[\\"]/_/g' | tr -d ' \t\r\n' | tr '"' '\n' | LC_ALL=C awk -v list="${1:-slaves}" '
    function field(name) { return entry[name] == "" ? "-" : entry[name] }
    function finish() {
      gsub(/^.*@|:[0-9]*$/, "", entry["pid"])
      time = field(entry["reregistered_time"] ~ /^[0-9]/ ? "reregistered_time" : "registered_time")
      if (entry["active"] == "true") found[++count] = field("id") " " time " " field("pid")
      split("", entry)
    }
    NR % 2 == 0 { if (key != "") entry[key] = $0; key = ""; text = $0; next }
    depth == 1 && /^:/ { inside = text == list && /^:\[/; lists += inside }
    depth == 3 && inside && /^:/ { split($0, part, /[:,}]/); entry[text] = part[2]; if ($0 == ":") key = text }
    {
      gsub(/[^][{}]/, "")
      for (i = 1; i <= length($0); i++)
        if (index("[{", substr($0, i, 1))) depth++
        else if (--depth == 2 && inside) finish()
    }
    END { if (depth != 0 || lists != 1) exit 1; for (i = 1; i <= count; i++) print found[i] }'
}
