# Prints the boot id of a host, and whether it still starts or is shutting down. Read-only.

. ./boot.sh

say boot "$(boot_id)"
say state "$(system_state)"
