# Tells one machine from another, whatever names and addresses they have.

# Prints a digest of the machine-id and of the UUID of the hardware. A clone of an image can have the same machine-id, and a
# container has the UUID of its host. The machine-id itself is confidential (machine-id(5)).
machine_identity() {
  cat /etc/machine-id /sys/class/dmi/id/product_uuid 2>/dev/null | sha256sum | cut -c 1-16
}
