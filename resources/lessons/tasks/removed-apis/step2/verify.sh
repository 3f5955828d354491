. /opt/orrery/removed-apis.sh
has_pod() {
  runs_nginx && conforms daemonset/agent 'must(.status.numberReady >= 1; "has no ready pod yet. Wait a few seconds")'
}
check "The file's DaemonSet is valid" daemonset_valid
check 'DaemonSet agent runs nginx' has_pod
guard "The file's CronJob is valid" cronjob_valid
guard 'CronJob cleanup has its schedule, image and command' cronjob_kept
guard 'controlplane keeps its taint' taint_kept
