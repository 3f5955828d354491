. /opt/orrery/lesson.sh
pod=$(pods_of legacy | head -1)
added() {
  conforms deployment/legacy 'pod | (.containers + .initContainers | named("logs")) as $logs
    | must($logs; "has no container `logs` yet. Save the file, and run `kubectl apply -f legacy.yaml`"),
      must($logs.image | test("busybox"); "has the image \($logs.image) in container `logs`"),
      must(.initContainers | named("logs") | . == null or .restartPolicy == "Always";
        "has no restartPolicy: Always in init container `logs`, so the application waits for it to end")'
}
shares() {
  added && conforms deployment/legacy 'pod | def mounts($name): (.containers + .initContainers)[] | select(.name == $name).volumeMounts[]?.name;
    [.volumes[]? | select(.emptyDir or .ephemeral).name] as $volumes | [mounts("logs")] as $shared
    | must($shared != []; "mounts no volume in container `logs`"),
      must(any(mounts("busybox"); IN($volumes[]) and IN($shared[])); "has no emptyDir that both busybox and logs mount")'
}
# The lines are random, so only the file can be their source. The newest may still be on its way.
streams() {
  local lines
  shares && rolled_out deployment/legacy 1 || return
  lines=$(kubectl exec "$pod" -c busybox -- tail -3 /var/log/app/app.log)
  [ "$(wc -l <<< "$lines")" = 3 ] || found 'The new pod has only just started to write its file' || return
  kubectl logs "$pod" -c logs --tail=50 | grep -F -- "$(sed -n 2p <<< "$lines")" ||
    found 'Container `logs` does not print the latest lines of app.log. Give `tail -F` the full path: the `mountPath` of `logs`, and then `/app.log`'
}
check 'The pod has a busybox sidecar named logs' from_file legacy.yaml added
check 'Both containers mount the same emptyDir' shares
check 'Container logs prints the new lines of the file' streams
guard "The application's command is unchanged" \
  unchanged deployment/legacy '.spec.template.spec.containers[?(@.name=="busybox")].command'
