tasks/first-deployment/step1/task.md:
  pod-to-deployment: Replace a pod with a Deployment
tasks/rolling-update/step1/task.md:
  rollout-pace: Set the pace of a rolling update
  recreate-strategy: Stop old pods first with Recreate
  prestop-grace-period: preStop hooks and the grace period
  stop-signal-main-process: Get the stop signal to the application
tasks/rolling-update/step2/task.md:
  rollback-to-revision: Roll back to a chosen revision
  change-cause: Record a revision's change cause
  discard-paused-change: Discard a paused Deployment's change
repairs/image-tag/task.md:
  progress-deadline: Set a rollout's progress deadline
  stalled-rollout-causes: Find out why a rollout has stalled
tasks/canary-release/step1/task.md:
  canary-by-replicas: Split traffic by replica counts
tasks/canary-release/ratio/task.md:
  copy-deployment: Copy a Deployment for a new version
tasks/canary-release/step2/task.md:
  service-per-version: Give each version its own Service
  blue-green-switch: Switch a Service from blue to green
tasks/autoscale/task.md:
  hpa-metric-targets: Autoscale on CPU and memory
  hpa-scaling-rate: Limit how fast an autoscaler scales
tasks/autoscale/request/task.md:
  hpa-needs-requests: Give an autoscaler the requests it needs
tasks/health-probes/step1/task.md:
  readiness-thresholds: Control traffic with a readiness probe
  exec-probe: Probe with a command
tasks/health-probes/liveness/task.md:
  probe-dependencies: Test a dependency for readiness only
  liveness-probe: Restart a container with a liveness probe
tasks/health-probes/step2/task.md:
  poststart-hook: Run a command at each container start
repairs/readiness-probe/task.md:
  http-probe-errors: Diagnose a failing HTTP probe
  probe-timeout: Give a slow probe more time
  probe-host-header: Send a Host header with a probe
repairs/slow-start/task.md:
  startup-probe: Allow a slow start with a startup probe
repairs/init-container/task.md:
  init-wait-for-service: Wait for a Service in an init container
  init-prepare-files: Prepare files in an init container
  init-container-failure: Diagnose an init container
tasks/log-sidecar/task.md:
  sidecar-log-file: Stream a log file from a sidecar
  ambassador-container: Proxy through an ambassador container
  adapter-container: Convert output with an adapter container
tasks/scheduled-job/task.md:
  cron-schedule-time-zone: Write a schedule with a time zone
tasks/scheduled-job/trial/task.md:
  job-from-cronjob: Run a CronJob once, now
tasks/scheduled-job/overlap/task.md:
  cronjob-concurrency-history: Overlapping runs and history limits
tasks/job-failures/step1/task.md:
  job-pod-failure-policy: Handle exit codes and disruptions in a Job
  replace-job: Replace a Job to change its template
tasks/job-failures/step2/task.md:
  job-deadline-retries: Limit a Job's time and retries
  job-with-sidecar: Let a Job with a sidecar complete
tasks/job-failures/clean-up/task.md:
  job-time-to-live: Delete finished Jobs automatically
tasks/indexed-job/step1/task.md:
  job-completion-index: Number the pods of a Job
tasks/indexed-job/per-index/task.md:
  job-backoff-per-index: Limit the retries of each index
tasks/indexed-job/step2/task.md:
  job-suspend-resume: Suspend and resume a Job
tasks/workload-kinds/taint.md:
  daemonset-rolling-update: Update a DaemonSet without a gap
  daemonset-every-node: Run a pod on every node
tasks/workload-kinds/names.md:
  statefulset-stable-names: Give pods stable names with a StatefulSet
questions/deployment-or-statefulset/text.md:
  statefulset-pod-labels: Use a StatefulSet pod's name and ordinal
  statefulset-partition: Update part of a StatefulSet
  statefulset-forced-rollback: Roll back a stuck StatefulSet
