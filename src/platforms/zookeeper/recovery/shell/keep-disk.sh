# Keeps all files of a stopped server's version-2 folders as the backup of this run, and its zoo.cfg beside them.
#
# Hard links take no time and no space. They are as good as copies here: the server does not start before its own
# names of these files are deleted. If a file is on another file system, all files are copied. For a link, the backup
# has the file that it leads to. No later run deletes this backup: see backups.sh.

. ./claim.sh
. ../../tasks/backup/shell/backups.sh

# keep_files FOLDER TARGET CP_OPTION: a missing version-2 and links without a target stay so, and show what was missing.
keep_files() {
  rm -rf "$2" && mkdir -p "$2" && touch "$2/$kept_mark" || return 1
  [ -d "$1/version-2" ] || return 0
  mkdir "$2/version-2" &&
    find -L "$1/version-2/" -maxdepth 1 -type f -exec cp -L "$3" -t "$2/version-2" {} + &&
    find -L "$1/version-2/" -maxdepth 1 -type l -exec cp -P -t "$2/version-2" {} +
}

# keep_folder FOLDER: the backup gets its name last, so a folder with that name is complete.
keep_folder() {
  kept=$1/$backups/$run
  [ ! -d "$kept" ] || return 0
  keep_files "$1" "$kept.partial" -l 2>/dev/null ||
    text=$(keep_files "$1" "$kept.partial" -p 2>&1 && sync 2>&1) || fail write "$text"
  if [ "$1" = "$data" ] && [ -e "$configuration" ]; then
    text=$(cp "$configuration" "$kept.partial/zoo.cfg" 2>&1) || fail write "$text"
  fi
  text=$(mv -T "$kept.partial" "$kept" 2>&1 && find "$kept" "${kept%/*}" -maxdepth 1 -type d -exec sync {} + 2>&1) || fail write "$text"
  say did "kept its files in $kept"
}

require_claim
require_stopped
# An earlier recovery has ended in the middle of this disk. Its own backup has the files from before.
if [ -e "$replacing_file" ] || ! has_data; then
  say did 'has no data to keep'
  exit 0
fi
umask 077
keep_folder "$log"
keep_folder "$data"
