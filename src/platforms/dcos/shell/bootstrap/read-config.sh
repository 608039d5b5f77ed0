# For the task `configure`: prints `sha` and `text` of config.yaml. If they exist, also prints `state`, the
# stored result of the task, and `earlier`, config.yaml as it was before the previous stage. Read-only.

. ../lib/bootstrap.sh
: "${directory?}"        # The folder of the generator.
: "${state_file?}"       # The path of the task's state.
: "${earlier_copy?}"     # The path of the previous stage's copy of config.yaml, relative to the directory.
: "${earlier_old_name?}" # The path that release db89dd94 gave this copy.

enter_generator_folder "$directory"
say sha "$(sha256_of "$config")"
say64 text <"$config"
if [ -r "$state_file" ]; then
  say64 state <"$state_file"
fi
if [ -r "$earlier_copy" ]; then
  say64 earlier <"$earlier_copy"
elif [ -r "$earlier_old_name" ]; then
  say64 earlier <"$earlier_old_name"
fi
