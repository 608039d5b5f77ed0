# Runs as the server's account, and prints the first path that it can't write or read. Changes nothing.
# Arguments: dataDir, dataLogDir, and the files that a start reads if they exist.

for folder in "$1" "$2"; do
  # A server creates missing folders. The second loop finds a parent that it may not enter.
  [ -e "$folder" ] || continue
  [ -x "$folder" ] && [ ! -e "$folder/version-2" ] || folder=$folder/version-2
  { [ -w "$folder" ] && [ -x "$folder" ] && [ -r "$folder" ]; } || { echo "access=folder $folder"; exit 0; }
  for file in "$folder"/*; do
    # An election writes each epoch into a file with the ending .tmp first.
    case $file in
      *Epoch.tmp) [ -w "$file" ] ;;
      *Epoch | */log.* | */snapshot.*) [ -r "$file" ] ;;
    esac || [ ! -e "$file" ] || { echo "access=data $file"; exit 0; }
  done
done
shift 2
for file do
  above=$file
  until [ -e "$above" ]; do above=$(dirname "$above"); done
  if [ "$above" = "$file" ]; then [ -r "$file" ]; else [ -x "$above" ]; fi || { echo "access=file $above"; exit 0; }
done
echo 'access=good '
