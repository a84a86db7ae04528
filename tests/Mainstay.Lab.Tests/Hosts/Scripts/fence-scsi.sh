#!/bin/sh
# Stands in for fence_scsi on hosts without SCSI disks. The real agent describes itself, and an unfencing is only noted.
[ $# = 0 ] || exec /usr/sbin/real_fence_scsi "$@"
request=$(cat)
value() { echo "$request" | sed -n "s/^$1=//p"; }
case $(value action),$(value devices) in
metadata,*) exec /usr/sbin/real_fence_scsi -o metadata ;;
*missing*) echo 'Failed: device "/dev/missing" does not exist' >&2; exit 1 ;;
on,*) value devices >>/var/tmp/registered ;;
monitor,* | validate-all,*) ;;
*) exit 1 ;;
esac
