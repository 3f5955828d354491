/**
 * Shell completion scripts. Each calls `PROGRAM __complete` and follows the directive on the last line of its output: 2
 * = no trailing space, 4 = no file completion, 8 = only files with the given extensions.
 */

const bash = (
  program: string,
): string => `# bash completion for ${program}. Load it with: source <(${program} completion bash)

__start_${program}() {
  local line="\${COMP_LINE:0:COMP_POINT}" words word answer directive
  read -r -a words <<<"$line"
  case "$line" in *[[:space:]]) words+=("") ;; esac
  word="\${words[\${#words[@]}-1]}"
  answer="$(${program} __complete "\${words[@]:1}" 2>/dev/null)" || return
  directive="\${answer##*:}"
  answer="\${answer%:*}"
  COMPREPLY=()
  if (( directive & 8 )); then
    local ending
    while IFS= read -r ending; do
      [ -n "$ending" ] && COMPREPLY+=($(compgen -f -X "!*.$ending" -- "$word"))
    done <<<"$answer"
    COMPREPLY+=($(compgen -d -- "$word"))
    compopt -o filenames 2>/dev/null
    return
  fi
  # Bash also splits words at : and =, and keeps the text before them, so strip that prefix from each candidate.
  local kept="" candidate
  case "$word" in *[:=]*) kept="\${word%"\${word##*[:=]}"}" ;; esac
  case "$word" in --*=*) [ "\${kept}" = "\${word%%=*}=" ] && kept="" ;; esac
  while IFS= read -r candidate; do
    candidate="\${candidate%%$'\\t'*}"
    [ -n "$candidate" ] && COMPREPLY+=("\${candidate#"$kept"}")
  done <<<"$answer"
  if [ \${#COMPREPLY[@]} -eq 0 ]; then
    (( directive & 4 )) || { COMPREPLY=($(compgen -f -- "\${word##*=}")); compopt -o filenames 2>/dev/null; }
    return
  fi
  (( directive & 2 )) && compopt -o nospace 2>/dev/null
  return 0
}

complete -o nosort -F __start_${program} ${program} 2>/dev/null || complete -F __start_${program} ${program}
`

const zsh = (program: string): string => `#compdef ${program}
# zsh completion for ${program}. Load it with: source <(${program} completion zsh)

_${program}() {
  local answer directive line
  local -a lines candidates
  answer="$(${program} __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)" || return
  directive="\${answer##*:}"
  lines=("\${(@f)\${answer%:*}}")
  if (( directive & 8 )); then
    _files -g "*.(\${(j:|:)lines:#})"
    return
  fi
  for line in $lines; do
    [[ -z "$line" ]] && continue
    line="\${line//:/\\\\:}"
    candidates+=("\${line/$'\\t'/:}")
  done
  if (( \${#candidates} == 0 )); then
    (( directive & 4 )) || _files
    return
  fi
  if (( directive & 2 )); then _describe -V '${program}' candidates -S ''; else _describe -V '${program}' candidates; fi
}

compdef _${program} ${program}
`

const fish = (
  program: string,
): string => `# fish completion for ${program}. Load it with: ${program} completion fish | source

function __${program}_complete
  set -l words (commandline -opc) (commandline -ct)
  set -l answer (${program} __complete $words[2..-1] 2>/dev/null)
  set -l directive (string replace ':' '' -- $answer[-1])
  set -l candidates $answer[1..-2]
  if test (math "bitand($directive, 8)") -ne 0
    __fish_complete_suffix .$candidates
  else if test (count $candidates) -eq 0; and test (math "bitand($directive, 4)") -eq 0
    __fish_complete_path (commandline -ct)
  else
    printf '%s\\n' $candidates
  end
end

complete -c ${program} -e
complete -k -c ${program} -f -a '(__${program}_complete)'
`

export const completionScripts = { bash, fish, zsh }
