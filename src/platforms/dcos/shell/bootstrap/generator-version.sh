# Lets the generator print its DC/OS version. At its first start, it unpacks gigabytes into Docker before.

. ./generator-call.sh
: "${directory?}" # The folder of the generator.
: "${generator?}" # The file name of the generator.

cd "$directory" || exit 90
# A child of the generator that keeps a pipe open would also keep the SSH session open.
outputs=$(mktemp -d) || exit 91
call_generator "$generator" --version >"$outputs/stdout" 2>"$outputs/stderr"
status=$?
cat "$outputs/stdout"
cat "$outputs/stderr" >&2
rm -rf "$outputs"
exit "$status"
