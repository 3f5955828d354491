tasks/helm-chart/template.md:
  helm-template-values: Use values in a chart's templates
  helm-template-logic: Conditions and loops in a chart
  helm-template-errors: Debug a chart's templates
tasks/helm-chart/checksum.md:
  helm-checksum: Roll pods when a Helm value changes
tasks/helm-chart/package.md:
  helm-package: Package a chart
tasks/helm-release/install.md:
  helm-value-overrides: Install a chart with layered values
  helm-render: Render a chart without installing it
tasks/helm-release/upgrade.md:
  helm-upgrade-values: Upgrade a release and keep its values
tasks/helm-release/rollback.md:
  helm-rollback: Roll back or restore a release
tasks/helm-release/manifest.md:
  helm-revisions: Inspect the revisions of a release
repairs/helm-upgrade/task.md:
  helm-failed-release: Repair a failed release
  helm-uninstall: Find and uninstall a release
tasks/kustomize-overlay/task.md:
  kustomize-overlay: Build and apply an overlay
  kustomize-patches: Patch or remove an object of a base
  kustomize-generators: Generate ConfigMaps and Secrets
  kustomize-components: Share a feature as a Kustomize component
  kustomize-labels: Label all or some objects with Kustomize
tasks/build-image/build.md:
  image-build-context: COPY, layers and .dockerignore
  dockerfile-arguments: ARG, ENV and LABEL in a Dockerfile
  dockerfile-user: Build an image that does not run as root
  docker-run: Run an image and publish its port
tasks/build-image/push.md:
  image-publish: Publish an image and roll it out
tasks/build-image/run.md:
  container-command: Override an image's command or arguments
tasks/build-image/release.md:
  image-default-arguments: Derive an image with other arguments
tasks/build-image/archive.md:
  image-archives: Save, load and inspect images
tasks/private-registry/pull.md:
  pull-secret: Create and use an image pull Secret
  pull-secret-faults: Repair an image pull Secret
tasks/private-registry/account.md:
  pull-secret-account: Pull Secrets of a ServiceAccount
tasks/inspect-workloads/step1/task.md:
  top-pods: Rank pods and containers by usage
  metrics-api: Repair the path to metrics-server
  metrics-server-rights: The RBAC rights of metrics-server
tasks/inspect-workloads/step2/task.md:
  log-lines: Read the end of a log, or a crashed run
  logs-many-sources: Search the logs of many pods or containers
  logs-json: Filter JSON logs with jq
  container-exit-codes: Find a container by its exit code
  log-level-override: Change the log level of one workload
repairs/init-container/task.md:
  logs-init-container: Read the log of an init container
repairs/crash-loop/task.md:
  pod-start-failures: Find the stage at which a pod fails
tasks/log-sidecar/task.md:
  logs-to-stdout: Send an access log to standard output
tasks/debug-containers/step1/task.md:
  debug-ephemeral-container: Debug with an ephemeral container
tasks/debug-containers/step2/task.md:
  debug-pod-copy: Debug a copy of a pod
tasks/debug-containers/step3/task.md:
  termination-messages: Termination messages
