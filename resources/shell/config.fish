# Points the shell at the lab, after the user's start-up files.
set -gx KUBECONFIG $ORRERY_KUBECONFIG
set -gx ORRERY_HOME $ORRERY_APP_HOME
set -gx PATH $ORRERY_BIN $PATH
# Any of these could send a command to another cluster. Empty globals hide universal variables without erasing them.
for name in (set --names | string match 'HELM_KUBE*')
    set -gx $name ''
end
functions --erase kubectl helm
abbr --erase kubectl helm k 2>/dev/null
alias k kubectl
kubectl completion fish 2>/dev/null | source

functions --copy fish_prompt __orrery_user_prompt
function fish_prompt
    # First, so that the user's prompt sees the last command's status.
    set -l prompt (__orrery_user_prompt | string collect)
    printf '%s[this computer]%s %s' (set_color yellow) (set_color normal) "$prompt"
end
set -g fish_history ''
