. /opt/orrery/removed-apis.sh
check "The file's CronJob is valid" cronjob_valid
check 'CronJob cleanup has its schedule, image and command' cronjob_kept
guard 'controlplane keeps its taint' taint_kept
