# Prints `backup`, the SHA-256 of a copy of config.yaml, or nothing without the copy. Read-only.

. ../lib/bootstrap.sh
: "${directory?}" # The folder of the generator.
: "${copy?}"      # The path of the copy, relative to the directory.

enter_generator_folder "$directory"
if [ -r "$copy" ]; then
  say backup "$(sha256_of "$copy")"
fi
