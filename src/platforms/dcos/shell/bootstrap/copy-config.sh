# Copies config.yaml, unless the copy exists. Prints `backup`, the SHA-256 of the copy. Safe to repeat.

. ../lib/bootstrap.sh
: "${directory?}" # The folder of the generator.
: "${copy?}"      # The path of the copy, relative to the directory.

enter_generator_folder "$directory"
copy_config_once "$copy"
say backup "$(sha256_of "$copy")"
