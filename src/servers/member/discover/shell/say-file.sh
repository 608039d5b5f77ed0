# Reports files whose bytes need not be UTF-8.

. ../../../host/shell/output.sh

# say_file KEY FILE
# Prints the first 200 kB of FILE in Base64, as the text of KEY. It is empty if FILE can't be read.
say_file() { say "$1" "$(head -c 200000 "$2" 2>/dev/null | base64 | tr -d '\n')"; }
