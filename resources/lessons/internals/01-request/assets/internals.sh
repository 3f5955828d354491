# saved FILE REGEX: the learner's command left this response in the file.
saved() {
  [ -s "/root/$1" ] || found 'The command has not run yet' || return
  prints "$2" cat "/root/$1"
}

# No pods and no saved responses, and the manifests as they came.
clear_namespace() {
  kubectl delete deployments,pods,quota,limitranges --all
  rm -f jane.txt dry-run.txt
  cp /opt/orrery/{rules,second}.yaml .
}

new_rules() {
  clear_namespace
  kubectl apply -f rules.yaml
  eventually satisfies quota/budget .status.used
}

first=(pod/first '.metadata.uid} {.spec.containers[*].resources')
