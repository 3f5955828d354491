. /opt/orrery/registry.sh
completed() {
  field job/export .kind -n billing &&
    saying 'Pod \(.items[0].metadata.name) has no imagePullSecrets, because it was created before your change' \
      satisfies pods '.items == [] or any(.items[]; .spec.imagePullSecrets)' -n billing -l job-name=export &&
    saying 'Job export has not completed yet' equals True job/export '.status.conditions[?(@.type=="Complete")].status' -n billing
}
check 'Job export has completed' completed
guard 'A new pod still gets the Secret' is_default
guard 'The Job was not replaced' same_job
