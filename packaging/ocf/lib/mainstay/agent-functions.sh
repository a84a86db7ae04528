# The functions that Mainstay's ocf:pacemaker agents share.
# shellcheck shell=sh disable=SC2034 # The agents use the variables.

OCF_SUCCESS=0
OCF_ERR_GENERIC=1
OCF_ERR_ARGS=2
OCF_ERR_UNIMPLEMENTED=3
OCF_ERR_PERM=4
OCF_ERR_INSTALLED=5
OCF_ERR_CONFIGURED=6
OCF_NOT_RUNNING=7
OCF_RUNNING_PROMOTED=8

# The state files have the names that Pacemaker's agents use, so a takeover finds the resources running.
run_dir=${HA_VARRUN:-/var/run}
run_dir=${run_dir%/}
instance=${OCF_RESOURCE_INSTANCE:-RESOURCE_ID}

# The instances of an anonymous clone are interchangeable, so they share one name.
if [ "${OCF_RESKEY_CRM_meta_globally_unique:-false}" = false ]; then
    shared_instance=${instance%%:*}
else
    shared_instance=$instance
fi

log() { printf '%s\n' "$*" >&2; }

# Usage: fail CODE REASON   The cluster shows the reason in its status.
fail() {
    printf '%s%s\n' "${OCF_EXIT_REASON_PREFIX:-ocf-exit-reason:}" "$2" >&2
    exit "$1"
}

refuse_action() { fail $OCF_ERR_UNIMPLEMENTED "${0##*/} has no action '$1': its meta-data lists the actions"; }

is_true() {
    case $1 in
    1 | [Yy]es | YES | [Tt]rue | TRUE | [Oo]n | ON) return 0 ;;
    *) return 1 ;;
    esac
}

# Usage: require_number PARAMETER VALUE [CODE]
require_number() {
    case $2 in
    '' | *[!0-9]* | 0?*) fail "${3:-$OCF_ERR_CONFIGURED}" "$1 is '$2', but must be a whole number" ;;
    esac
}

require_program() {
    command -v "$1" >/dev/null || fail $OCF_ERR_INSTALLED "the program $1 is missing: install it"
}

# Usage: validate_state_file FILE [CODE]
# A validation may run on any host. Only its level 10 asks about the host on which the resource will run.
validate_state_file() {
    [ "${OCF_CHECK_LEVEL:-0}" = 10 ] || return 0
    if [ ! -d "$(dirname "$1")" ] || [ ! -w "$(dirname "$1")" ]; then
        fail "${2:-$OCF_ERR_ARGS}" "the folder of $1 is missing or not writable"
    fi
}

create_state_file() { touch "$1" || fail $OCF_ERR_GENERIC "cannot create $1: check its folder"; }

remove_state_file() { rm -f "$1" || fail $OCF_ERR_GENERIC "cannot remove $1"; }

# Usage: record_environment FILE ACTION
record_environment() {
    [ -n "$1" ] || return 0
    {
        echo "### $2 @ $(date) ###"
        env | sort
        echo '###'
    } >>"$1"
}

# Usage: publish NAME VALUE DELAY   Sets an attribute of this node, which the CIB gets after the delay.
publish() {
    attrd_updater --name="$1" --update-both="$2" --delay="$3" ||
        fail $OCF_ERR_GENERIC "cannot set the node attribute $1 to '$2': check that the cluster runs"
}

xml_text() { printf '%s' "$1" | sed 's/&/\&amp;/g; s/</\&lt;/g; s/"/\&quot;/g'; }

# Usage: begin_metadata SUMMARY DESCRIPTION
begin_metadata() {
    cat <<END
<?xml version="1.0"?>
<resource-agent name="${0##*/}" version="1.0">
<version>1.1</version>
<longdesc lang="en">$(xml_text "$2")</longdesc>
<shortdesc lang="en">$1</shortdesc>
<parameters>
END
}

# Usage: parameter NAME TYPE DEFAULT XML_ATTRIBUTES DESCRIPTION [CHOICE...]
# The first sentence of the description is also the short description.
parameter() {
    echo "<parameter name=\"$1\"${4:+ $4}>"
    echo "<longdesc lang=\"en\">$(xml_text "$5")</longdesc>"
    echo "<shortdesc lang=\"en\">$(xml_text "${5%%. *}")</shortdesc>"
    echo "<content type=\"$2\" default=\"$(xml_text "$3")\">"
    shift 5
    for choice in "$@"; do echo "<option value=\"$choice\"/>"; done
    echo '</content>'
    echo '</parameter>'
}

begin_actions() { printf '</parameters>\n<actions>\n'; }

# Usage: action NAME TIMEOUT [XML_ATTRIBUTES]
action() { echo "<action name=\"$1\" timeout=\"$2\"${3:+ $3}/>"; }

end_metadata() { printf '</actions>\n</resource-agent>\n'; }
