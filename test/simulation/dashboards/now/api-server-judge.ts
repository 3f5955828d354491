import { onTestFinished, vi } from 'vitest'
import { AuditRecord } from '../../../../main/control-plane/apiserver/audit/auditor.ts'
import { LogFile } from '../../../../main/control-plane/apiserver/audit/log-file.ts'
import { runtimeState } from '../../../../main/node/runtime/state.ts'
import { requestTally } from '../../../../preload/contract/topics/api-server.ts'
import { changesOf, kubeletCount, requestCounts } from '../../../../renderer/dashboards/api-server/request-counts.ts'
import { countsBy, countsOf, trendOf, Uptime } from './control-plane-counts.ts'
import type { NowJudge } from './reading.ts'

const policy =
  '{apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [RequestReceived, ResponseStarted], rules: [{level: Metadata}]}'
const policyPath = '/etc/kubernetes/pki/audit.yaml'
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
const place = 'kube-apiserver@controlplane'

/** Reads the gate from the answer, as an administrator would. */
function gateOf({ annotations, responseStatus: { code, message = '' }, verb }): string | undefined {
  if (code === 401) return 'Authentication'
  if (annotations?.['authorization.k8s.io/decision'] === 'forbid') return 'Authorization'
  if (code === 429 && !annotations?.['authorization.k8s.io/decision']) return 'Flow control'
  if (code === 422) return 'Validation'
  if (code === 403) return /quota|violates PodSecurity/.test(message) ? 'Validating admission' : 'Mutating admission'
  return code === 404 && verb === 'create' && message.startsWith('namespaces ') ? 'Mutating admission' : undefined
}

function outcomeOf(event): string {
  const { verb, objectRef, responseStatus, requestURI } = event
  if (gateOf(event)) return 'refused'
  if (responseStatus.code >= 500) return 'failed'
  if (/^(exec|attach|portforward|proxy)$/.test(objectRef?.subresource)) return 'others'
  if (['get', 'list', 'watch', 'head'].includes(verb)) return 'reads'
  if (event.isAborted) return 'others'
  const isQuestion = !objectRef || objectRef.resource.endsWith('reviews') || objectRef.subresource === 'token'
  return isQuestion || requestURI.includes('dryRun=') || responseStatus.code >= 300 ? 'others' : 'writes'
}

/** A server cannot tell the user's kubectl from a script's, so both count as one here. */
function clientOf({ user: { username = '' }, userAgent = '' }): string {
  const program = userAgent.split(/[/ ]/)[0]
  if (program === 'kubelet' || program === 'kubectl') return program
  if (program === 'kube-controller-manager') return 'controllers'
  const [, , namespace, account] = username.split(':')
  if (username.startsWith('system:serviceaccount:')) return `${namespace}/${account}`
  return username === 'system:apiserver' ? 'kube-apiserver' : program || username.replace('system:', '')
}
const shownClient = (key: string): string => (key === '(user)' ? 'kubectl' : key.replace(/^\((.*)\)$/, '$1'))

const kindOf = ({ objectRef: { resource, apiGroup } }): string =>
  apiGroup && resource !== 'events' ? `${resource}.${apiGroup}` : resource

function changeOf({ verb, objectRef: { subresource } }): string {
  if (['status', 'binding', 'eviction'].includes(subresource)) return subresource
  return { create: 'creation', delete: 'deletion', deletecollection: 'deletion' }[verb] ?? 'change'
}

/** Holds the API server's figures against its audit log. */
export const judge: NowJudge = {
  setup: [
    'kubectl create quota none -n kube-public --hard=configmaps=0',
    '! kubectl get secrets --as=jane',
    '! kubectl get --raw /api/v1/pods --token=wrong --kubeconfig=/dev/null -s https://127.0.0.1:6443 --insecure-skip-tls-verify',
    '! kubectl create configmap Bad_Name',
    '! kubectl create configmap lost -n absent',
    '! kubectl create configmap over -n kube-public',
    'kubectl create configmap trial --dry-run=server',
    'kubectl auth can-i get pods',
  ],
  start({ cluster }) {
    const log = []
    const { files } = runtimeState(cluster.machines.get('controlplane'))
    const flags = `$&    - --audit-policy-file=${policyPath}\n    - --audit-log-path=/var/log/audit.log\n`
    files.write(policyPath, policy)
    files.write(manifest, files.readText(manifest).replace('    - kube-apiserver\n', flags))
    // The lines are taken as they are written, since a power cut would lose the file's end.
    const spy = vi.spyOn(LogFile.prototype, 'append').mockImplementation((line) => {
      const event = JSON.parse(line)
      log.push({ ...event, time: Date.parse(event.stageTimestamp) })
    })
    // The log has 200 for a request whose client left before the answer, so the auditor is asked which those are.
    const { complete } = AuditRecord.prototype
    const endings = vi.spyOn(AuditRecord.prototype, 'complete').mockImplementation(function (code) {
      complete.call(this, code)
      log.at(-1).isAborted = code === 0
    })
    onTestFinished(() => [spy, endings].forEach((each) => each.mockRestore()))
    const uptime = new Uptime(cluster, 'kube-apiserver')

    return ({ from, to, tally, check }) => {
      const view = tally(requestTally, { place })
      const counts = requestCounts(view)
      check(
        'the trend',
        view.trend.map((step) => step && [step.count, step.countedMs]),
        trendOf(log, uptime, to),
      )
      check('the time counted', view.countedMs[place] ?? 0, uptime.between(from, to))
      check('a gap', counts === undefined, uptime.between(from, to) === 0)
      if (!counts) return
      const events = log.filter(({ time }) => time >= from && time < to)
      const having = (outcome: string) => events.filter((event) => outcomeOf(event) === outcome)
      const writes = having('writes')
      check('requests', counts.all.count, events.length)
      for (const outcome of ['refused', 'failed', 'reads', 'writes', 'others'])
        check(outcome, counts[outcome].count, having(outcome).length)
      check('clients', countsOf(counts.clients, shownClient), countsBy(events, clientOf))
      check('refusals', countsOf(counts.gates), countsBy(having('refused'), gateOf))
      check('what was written', countsOf(counts.written), countsBy(writes, kindOf))
      for (const kind of counts.written) {
        const own = writes.filter((event) => kindOf(event) === kind.key)
        check(`changes to ${kind.key}`, countsOf(changesOf(kind)), countsBy(own, changeOf))
      }
      const beats = writes.filter(({ requestURI }) => /\/leases\b|\/nodes\/[^/]+\/status/.test(requestURI))
      check('heartbeats', counts.heartbeats.count, beats.length)
      const kubelets = counts.clients.find(({ key }) => key === '(kubelet)')
      const nodes = new Set(events.filter((event) => clientOf(event) === 'kubelet').map(({ user }) => user.username))
      const named = [...nodes].filter((name) => name?.startsWith('system:node:'))
      check('nodes', kubelets ? kubeletCount(kubelets) : 0, named.length)
    }
  },
}
