# bash completion for mainstay, pcs and crm; made by 'mainstay completion bash'
_mainstay() {
    local IFS=$'\n' kind=words
    [[ ${COMP_WORDS[COMP_CWORD]} != -* ]] || kind=options
    local words=$(mainstay completion "$kind" "${COMP_WORDS[@]:1:COMP_CWORD-1}" 2>/dev/null)
    COMPREPLY=($(compgen -W "$words" -- "${COMP_WORDS[COMP_CWORD]}"))
}
complete -F _mainstay mainstay pcs

# Words of crm have colons and equals signs, at which bash cuts them.
_mainstay_crm() {
    local words begun= IFS=$' \t'
    read -ra words <<<"${COMP_LINE:0:COMP_POINT}"
    [[ ${COMP_LINE:COMP_POINT-1:1} = ' ' ]] || { begun=${words[-1]}; unset 'words[-1]'; }
    local word head=${begun%"${begun##*[:=]}"}
    COMPREPLY=()
    while IFS= read -r word; do
        [[ $word = "$begun"* ]] && COMPREPLY+=("${word#"$head"}")
    done < <(mainstay completion words crm "${words[@]:1}" 2>/dev/null)
    [[ ${COMPREPLY[0]} != *[:=] ]] || compopt -o nospace 2>/dev/null
    return 0
}
complete -o default -F _mainstay_crm crm
