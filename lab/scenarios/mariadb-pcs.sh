#!/bin/sh
# The pcs that the MariaDB fixture uses (databases.sh). Before it cleans up failures, as the fixture does to take a host back, every
# replica that no longer follows the primary gets the primary's data: mariadb-rejoin.sh does it on each host and removes the request.
if [ "$1 $2" = "resource cleanup" ]; then
    : >"$REJOIN_REQUEST"
    while [ -e "$REJOIN_REQUEST" ]; do sleep 0.2; done
fi
exec pcs "$@"
