goal: Write only the log lines of Deployment `<name>` that contain `ERROR` to `errors.log`.
command: kubectl logs
keywords: save, export, search or grep logs
level: 2
topics: [cka/logs, ckad/logs]
view: map
setup: deployment <name> --image=busybox:1.37 -- sh -c 'echo INFO up; echo ERROR <secret>; echo INFO retry; echo ERROR <otherSecret>; sleep 86400'
check: |
  file_has errors.log 'ERROR <secret>' && file_has errors.log 'ERROR <otherSecret>'
  ! grep -q INFO errors.log || found 'errors.log has other lines too'
answer: kubectl logs deploy/<name> | grep ERROR > errors.log
note: |-
  `deploy/NAME` picks one pod of the Deployment. `--all-pods` reads the logs of all its pods.
alternative: kubectl logs -l app=<name> | sed -n /ERROR/p | tee errors.log
nearMiss: kubectl logs deploy/<name> > errors.log
