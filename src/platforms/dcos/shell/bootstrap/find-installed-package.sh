# Prints `package`: the configuration that the served dcos_install.sh installs. Read-only.
. ../lib/served.sh

enter_served_folder
for archive in packages/dcos-config/*.tar.xz; do
  name=${archive##*/}
  ! script_installs dcos_install.sh "${name%.tar.xz}" || say package "${name%.tar.xz}"
done
