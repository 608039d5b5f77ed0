# Prints `tag` and `unpacked` of the generator's Docker image. Read-only.

. ../lib/bootstrap.sh
: "${directory?}" # The folder of the generator.
: "${generator?}" # The file name of the generator.

enter_generator_folder "$directory"
report_generator_image "$generator"
