# saved FILE REGEX: the learner's command left this response in the file.
saved() {
  [ -s "/root/$1" ] || found 'The command has not run yet' || return
  prints "$2" cat "/root/$1"
}

first_exists() { kubectl get pod first || kubectl run first --image=nginx; }
