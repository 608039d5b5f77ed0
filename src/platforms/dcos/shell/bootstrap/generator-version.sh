# Lets the generator print its DC/OS version. At its first start, it unpacks gigabytes into Docker before.

: "${directory?}" # The folder of the generator.
: "${generator?}" # The file name of the generator.

cd "$directory" || exit 90
# With this variable, the generator would return at once and go on in the background.
unset DCOS_INSTALLER_DAEMONIZE
export HOME="${HOME:-/root}"
bash "$generator" --version </dev/null
