import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'

export interface AppOptions {
  readonly kind?: string
  /** Fields of the workload's spec, its pod's spec, its container and its Service's spec. */
  readonly spec?: object
  readonly pod?: object
  readonly container?: object
  readonly service?: object
  /** The PodDisruptionBudget's spec, without its selector. */
  readonly budget?: object | undefined
}

/** A workload of three replicas with its Service, and nothing that protects its requests. */
export function bareApp(name: string, options: AppOptions = {}): RehearsalObject[] {
  const { kind = 'Deployment', spec, pod, container, service, budget } = options
  const [metadata, labels] = [{ name }, { app: name }]
  const selector = { matchLabels: labels }
  const containers = [{ name: 'app', image: `example.com/${name}`, ...container }]
  const template = { metadata: { labels }, spec: { containers, ...pod } }
  return [
    {
      apiVersion: 'apps/v1',
      kind,
      metadata,
      spec: { ...(kind !== 'DaemonSet' && { replicas: 3 }), selector, template, ...spec },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }], ...service },
    },
    ...(budget
      ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, ...budget } }]
      : []),
  ]
}

/** The same with a readiness probe, a preStop sleep and a disruption budget. */
export function soundApp(name: string, options: AppOptions = {}): RehearsalObject[] {
  const container = {
    readinessProbe: { httpGet: { path: '/ready', port: 8080 }, periodSeconds: 2 },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
    ...options.container,
  }
  return bareApp(name, { budget: { maxUnavailable: 1 }, ...options, container })
}
