# Points the shell at the lab, after the user's start-up files.
export KUBECONFIG="$ORRERY_KUBECONFIG" ORRERY_HOME="$ORRERY_APP_HOME" PATH="$ORRERY_BIN:$PATH"
# Any of these could send a command to another cluster.
unset -m 'HELM_KUBE*'
unalias kubectl helm 2>/dev/null
unfunction kubectl helm 2>/dev/null
alias k=kubectl

# Prompt themes rewrite PROMPT before every prompt, so the label is added after them.
__orrery_label() { [[ $PROMPT == *'[this computer]'* ]] || PROMPT='%F{yellow}[this computer]%f '$PROMPT; }
precmd_functions+=(__orrery_label)
__orrery_label

# Completion loads at the first TAB, to keep start-up fast.
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i -D; }
__orrery_kubectl_completion() {
  eval "$(kubectl completion zsh)"
  compdef _kubectl kubectl k
  _kubectl "$@"
}
compdef __orrery_kubectl_completion kubectl k
unset HISTFILE __orrery_startup
