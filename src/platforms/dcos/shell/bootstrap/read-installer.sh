# Prints `install`: whether the served dcos_install.sh installs the package. Read-only.

. ../lib/served.sh

enter_served_folder
say install "$(installs_package dcos_install.sh)"
