import type { ComponentsView, InstanceReport, InstanceSetup } from '../../../../preload/contract/component-health.ts'
import type { RequestDetail } from '../../../../preload/contract/dashboards.ts'
import type { Decision } from '../../../../preload/contract/topics/scheduler.ts'

// Each function keeps that something failed, and where, and removes why.

export const withheldComponents = (view: ComponentsView): ComponentsView => ({
  ...view,
  problems: [],
  ...(view.links && { links: view.links.map(({ path, machine }) => ({ path, machine })) }),
})

export function withheldReport(report: InstanceReport): InstanceReport {
  if (!report.fault) return report
  const { state, summary, extent, since } = report.fault
  const finding = { code: 'reported', reason: '', cause: '', evidence: [], next: { purpose: '', command: '' } } as const
  return { ...report, fault: { state, summary, ...(extent && { extent }), since, id: '', ...finding } }
}

export const withheldSetup = (setup: InstanceSetup): InstanceSetup => ({
  ...setup,
  files: setup.files.map(({ problem: _, ...file }) => ({ ...file, withheld: true })),
  certificates: setup.certificates.map(({ problem: _, ...certificate }) => certificate),
})

export const withheldRequest = (request: RequestDetail): RequestDetail => ({
  ...request,
  stages: request.stages.map((stage) => (stage.outcome === 'failed' ? { ...stage, facts: [], deltas: [] } : stage)),
})

export const withheldDecision = (decision: Decision): Decision => ({
  ...decision,
  rules: undefined,
  keptOff: undefined,
  loads: decision.loads.map((load) => ({ ...load, obstacle: undefined })),
  explained: decision.explained.map((node) => ({
    ...node,
    failures: node.failures.map((failure) => ({ ...failure, change: '' })),
  })),
})
