import type { ManifestFix } from '../../../../preload/contract/manifest-check.ts'
import { defaultRelease, type Release } from '../../../api/machinery/releases.ts'
import { Snapshot } from '../../diagnosis/snapshot.ts'
import { ClusterState } from '../base/cluster-state.ts'

/** A cluster that serves the built-in kinds, and has no objects. */
export function emptyCluster(release: Release = defaultRelease): ClusterState {
  const snapshot = new Snapshot(
    () => [],
    () => 0,
  )
  return new ClusterState(snapshot, release, [], 'cluster.local')
}

export const fixed = (text: string, { edits }: ManifestFix): string =>
  edits.reduceRight((result, { from, to, insert }) => result.slice(0, from) + insert + result.slice(to), text)

/** A valid Deployment of 22 lines, and 2 more for each variable. */
export function deploymentText(name = 'web', variables = 1): string {
  const env = Array.from(
    { length: variables },
    (_, at) => `        - name: MODE_${at}\n          value: "fast ${at}"\n`,
  )
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: 2 # at least
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
        imagePullPolicy: Always
        args: ["-g", "daemon off;"]
        resources:
          limits:
            memory: 128Mi
        env:
${env.join('')}`
}
