# The action `start`: enables and starts the server with the files that it has.

. ./service.sh

enable_server
alive || start_server
