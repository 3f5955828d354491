import { unmarked } from '../../../../main/text/marked-text.ts'
import { lookupStory } from '../../../../renderer/dashboards/dns/dns-story.ts'
import { recordScene, recordToShow, type Scene } from '../../../../renderer/dashboards/kube-proxy/proxy-scene.ts'
import { endpointOf } from '../../../../renderer/dashboards/kube-proxy/proxy-story.ts'
import { recordsOf } from '../../support/history.ts'
import type { Judge, Reading } from './reading.ts'

/** The usable endpoints of a Service in each version of its EndpointSlices up to a time, as pod names. */
function endpointSets({ changes }: Reading, service: string, time: number): string[][] {
  const slices = new Map()
  const sets: string[][] = [[]]
  for (const { kind, key, type, object, time: changedAt } of changes) {
    if (kind !== 'EndpointSlice' || changedAt > time) continue
    if (object.metadata.labels?.['kubernetes.io/service-name'] !== service) continue
    slices.set(key, type === 'DELETED' ? [] : (object.endpoints ?? []))
    const all = [...slices.values()].flat()
    const ready = all.filter(({ conditions }) => conditions.ready)
    const usable =
      ready.length > 0 ? ready : all.filter(({ conditions }) => conditions.serving && conditions.terminating)
    sets.push(usable.map(({ targetRef }) => targetRef?.name))
  }
  return sets
}

/** Which claims a caption has to make. */
type Due = Partial<Record<'service' | 'change' | 'choice' | 'pod' | 'policy' | 'connection', unknown>>

function dueIn({ rule, change, connection, pod, story }: Scene): Due {
  if (connection) {
    const hasConnected = story.mark !== 'failed'
    return {
      service: rule?.name.startsWith('default/'),
      pod: rule && hasConnected && connection.destination?.owner?.pod?.startsWith('default/'),
      policy: connection.policies.some(({ allowed, policies }) => !allowed && policies.length === 1),
      connection: !connection.isQuery,
    }
  }
  const isOfPod = rule && endpointOf([...change!.added, ...change!.removed], pod)
  return {
    service: change!.service.startsWith('default/'),
    change:
      rule?.endpointCount &&
      !isOfPod &&
      change!.type !== 'added' &&
      change!.endpointsBefore > 0 &&
      change!.endpointsBefore !== change!.endpoints,
    choice: rule?.endpointCount && !isOfPod,
    pod: isOfPod,
  }
}

/** A held or cut-off kube-proxy lags, so a count may be that of any earlier version. */
function judgeProxy(reading: Reading, caption: string, time: number, due: Due): void {
  const { command, check, claim, objectAt } = reading
  const [service] = claim(caption, /Service (?!rule)([a-z][a-z-]*)(?![\w/-])/, due.service) ?? []
  if (!service || service === 'kubernetes') return
  const sets = endpointSets(reading, service, time)
  const sizes = sets.map(({ length }) => length)
  const range = claim(caption, /from (\d+)(?: pods?| address(?:es)?)? to (\d+)/, due.change) ?? []
  const counts = [
    ...range,
    ...(claim(caption, /(?:one of|to) (\d+)(?: endpoints| pods?| address|\.$)/, due.choice) ?? []),
  ]
  for (const count of counts) check(caption, sizes.includes(Number(count)), `it had ${sizes.join(', ')} endpoints`)
  const [from] = range
  if (from !== undefined && command && /scale deployment/.test(command.line)) {
    const before = endpointSets(reading, service, command.startedAt)
    const settled = endpointSets(reading, service, command.startedAt - 60_000).length === before.length
    if (settled)
      check(caption, before.at(-1)?.length === Number(from), `it had ${before.at(-1)?.length} before the command`)
  }
  const [pod] = claim(caption, /(?:added|removed|destination to|chose) pod ([\w-]+)/, due.pod) ?? []
  if (pod)
    check(
      caption,
      sets.some((set) => set.includes(pod)),
      'that pod was never an endpoint',
    )
  const [policy] = claim(caption, /NetworkPolicy ([\w-]+) (?:restricted|allowed)/, due.policy) ?? []
  if (policy)
    check(caption, objectAt(`NetworkPolicy/default/${policy}`, time) !== undefined, 'there was no such policy')
  if (command?.line.includes('wget') && claim(caption, /^[^.]*connect/, due.connection))
    check(caption, caption.includes('could not') === (command.exitCode !== 0), `wget exited with ${command.exitCode}`)
}

export const judge: Judge = (reading) => {
  const { lab, subject, command, step, at, objectAt, check, claim } = reading
  if (step && step.component !== 'kube-proxy' && step.component !== 'dns') return
  const machine = step?.component === 'kube-proxy' ? step.process.split('@')[1] : undefined
  const { focus, records } = recordsOf(lab, 'connection', {
    kinds: ['rule-change', 'connection'],
    subject,
    at,
    machine,
    step: step?.focus,
  })
  const record = recordToShow([...focus, ...records], step?.focus)
  if (step?.component === 'kube-proxy')
    check(step.sentence, record?.time === step.time, 'the picture drew another record')
  if (record) {
    const pod = subject.type === 'object' ? subject.key.replace('Pod/', '') : undefined
    const scene = recordScene(record, { pod })
    const caption = unmarked(`${scene.story.text} ${scene.story.cause ?? ''}`).trim()
    const due = dueIn(scene)
    judgeProxy(reading, caption, record.time, due)
    if (step?.component === 'kube-proxy') {
      const { change } = scene
      const isOneService = change && step.about.filter((key) => key.startsWith('Service/')).length === 1
      const hasRange = isOneService && change.added.length > 0 && !change.isSampled
      judgeProxy(reading, step.sentence, step.time, { service: isOneService && due.service, change: hasRange })
    }
    if (command && !command.line.includes('wget') && !command.line.includes('nslookup'))
      check(caption, record.kind !== 'connection', 'the command made no connection')
  }

  const lookup = recordsOf(lab, 'lookup', { subject, at }).records.at(-1)
  if (!lookup) return
  const { text, mark } = lookupStory(lookup.facts)
  const headline = unmarked(text)
  const [name] = claim(text, /(?:looked up|resolve) `(.*?)`/, true) ?? []
  const [address] = claim(headline, / and got ([\d.]+)\.$/, mark === 'running') ?? []
  const clusterIp = objectAt(`Service/default/${name}`, lookup.time)?.spec.clusterIP
  if (command) check(headline, command.line.endsWith(` ${name}`), 'the command asked for another name')
  // CoreDNS caches its answers for 30 s.
  const cached = objectAt(`Service/default/${name}`, lookup.time - 30_000)?.spec.clusterIP
  if (address) check(headline, [clusterIp, cached].includes(address), `its cluster IP was ${clusterIp}`)
  else if (command) check(headline, command.exitCode !== 0, 'the command succeeded')
}
