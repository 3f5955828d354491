import type { Span } from '../../kernel/trace.ts'
import { attribute, processOf, type Action } from './action.ts'
import { describeChange } from './describe-change.ts'
import { isRequest, type TraceIndex } from './trace-index.ts'

const spellings: Readonly<Record<string, string>> = {
  deployment: 'Deployment',
  replicaset: 'ReplicaSet',
  statefulset: 'StatefulSet',
  'daemon set': 'DaemonSet',
  job: 'Job',
  'kube controller manager': 'controller manager',
  cronjob: 'CronJob',
  endpoint: 'Endpoints',
  endpointslice: 'EndpointSlice',
  resourcequota: 'ResourceQuota',
  'service account': 'ServiceAccount',
  'pvc protection': 'PVC protection',
  'pv protection': 'PV protection',
  'root ca cert publisher': 'root CA publisher',
  'cert manager': 'cert-manager controller',
  'cert manager cainjector': 'cert-manager cainjector',
  'cert manager webhook': 'cert-manager webhook',
  'generic garbage collector': 'garbage collector',
}

/** Names the sender by its authenticated user, and finds its process among the request's causes. */
function senderOf(index: TraceIndex, request: Span): { actor: string; where: string } {
  const user = attribute(request, 'user')
  const name = user.slice(user.lastIndexOf(':') + 1)
  if (user.startsWith('system:node:')) return { actor: 'kubelet', where: `kubelet@${name}` }
  if (user === 'system:apiserver') return { actor: 'API server', where: request.where }
  const cause = index.ancestor(request, (span) => isRequest(span) || /^(sync|schedule) /.test(span.name))
  const where = cause && !/^(kubelet|kube-apiserver)$/.test(processOf(cause.where)) ? cause.where : `${name}@`
  if (name === 'kube-scheduler') return { actor: 'scheduler', where }
  const words = name.replace(/-(controller|service-account)$/, '').replaceAll('-', ' ')
  const spelled = Object.hasOwn(spellings, words) ? spellings[words]! : words
  return { actor: name.endsWith('-controller') ? `${spelled} controller` : spelled, where }
}

/** The writes of a component's request. */
export function writeActions(index: TraceIndex, request: Span): Action[] {
  if (request.end === undefined) return []
  return index.changesOf(request).flatMap((change): Action[] => {
    const { actor, where } = senderOf(index, request)
    const description = describeChange(change, actor, request.name.endsWith('/status'))
    if (!description) return []
    const { kind, metadata } = (change.after ?? change.before)!
    const subresource = /\/(status|binding|scale)$/.exec(request.name)?.[1]
    const label = `${attribute(request, 'verb')} ${subresource ?? kind}`
    const transaction = `KV/Txn ${change.key}`
    const etcd = index.within(request, ({ name }) => name === transaction)
    const cycle = subresource === 'binding' && index.ancestor(request, (span) => 'feasible' in span.attributes)
    return [
      {
        span: request,
        actor,
        subject: metadata.name ?? '',
        hops: [
          // A component watches the API server that it writes to.
          ...(actor === 'kubelet'
            ? []
            : index.watchHop(request, where).map((hop) => ({ ...hop, from: request.where }))),
          { from: where, to: request.where, kind: 'write', label },
          ...(etcd
            ? [
                {
                  from: request.where,
                  to: etcd.where,
                  kind: 'storage' as const,
                  label: change.after ? 'put' : 'delete',
                },
              ]
            : []),
        ],
        facts: [['Feasible nodes', cycle ? `${attribute(cycle, 'feasible')} of ${attribute(cycle, 'evaluated')}` : '']],
        change,
        minor: actor === 'Endpoints controller',
        ...description,
      },
    ]
  })
}
