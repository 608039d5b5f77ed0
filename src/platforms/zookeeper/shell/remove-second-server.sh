# Ends the second server on this host, if there is one, and deletes its files. The member does not change.

. ./data.sh

end_second ''
remove_second
