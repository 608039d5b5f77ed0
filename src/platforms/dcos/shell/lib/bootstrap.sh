# Functions for the bootstrap node, which has the generator (dcos_generate_config.sh) and its folder genconf/.

. ../../../../servers/host/shell/attributes.sh
. ../../../../servers/host/shell/output.sh

# sha256_of FILE
sha256_of() {
  sha256sum <"$1" | cut -c 1-64
}

# replace_file NEW FILE: writes NEW to the disk and renames it to FILE. After a crash at any point, FILE is
# complete: either the former file or the new one. If FILE is not ours, make NEW with `write_like`.
replace_file() {
  errors=$({ sync "$1" && mv -f "$1" "$2" && sync "$(dirname "$2")"; } 2>&1) || fail "$errors"
}

# enter_generator_folder DIRECTORY: goes there, and sets `config` to the real path of genconf/config.yaml.
enter_generator_folder() {
  cd "$1" 2>/dev/null || fail "there is no folder $1"
  if ! config=$(readlink -f genconf/config.yaml) || [ ! -r "$config" ]; then
    fail "there is no $1/genconf/config.yaml"
  fi
  [ "$(wc -c <"$config")" -le 1000000 ] || fail 'genconf/config.yaml is larger than 1 MB'
}

# copy_config_once COPY: copies config.yaml to COPY, which only root can read. A repeated attempt keeps the
# first copy, because config.yaml can have been edited since.
copy_config_once() {
  [ ! -e "$1" ] || return 0
  errors=$({ umask 077 && cp "$config" "$1.$$" && chmod 0600 "$1.$$"; } 2>&1) ||
    fail "config.yaml can't be copied: $errors"
  replace_file "$1.$$" "$1"
}

# report_generator_image GENERATOR: prints `tag`, the file name of the generator's Docker image, and
# `unpacked`, whether the generator has written that file yet. The name identifies the build of DC/OS, and
# stands in the first lines of the generator (dcos_generate_config.sh.in in dcos/dcos).
report_generator_image() {
  tag=$(head -c 20000 "./$1" 2>/dev/null | grep -aom1 'dcos-genconf[.][0-9a-f]*-[0-9a-f]*[.]tar' | head -n 1)
  say tag "$tag"
  if [ -n "$tag" ] && [ -e "$tag" ]; then say unpacked yes; else say unpacked no; fi
}
