import type { Claim, Judge } from '../judge.ts'

const paths = {
  Deployment: '/apis/apps/v1/deployments',
  StatefulSet: '/apis/apps/v1/statefulsets',
  DaemonSet: '/apis/apps/v1/daemonsets',
  ReplicaSet: '/apis/apps/v1/replicasets',
  Job: '/apis/batch/v1/jobs',
}

/** The picture counts pods, so this reads the counts that the controllers wrote to the status. */
function countsOf(kind: string, { spec, status }) {
  if (kind === 'Job') {
    const { active = 0, succeeded = 0 } = status
    return { desired: spec.completions ?? 1, actual: active + succeeded, done: succeeded }
  }
  if (kind === 'DaemonSet')
    return { desired: status.desiredNumberScheduled, actual: status.currentNumberScheduled, done: status.numberReady }
  return { desired: spec.replicas, actual: status.replicas ?? 0, done: status.readyReplicas ?? 0 }
}

function gapOf(kind: string, object): string {
  const { desired, actual, done } = countsOf(kind, object)
  const { updatedReplicas = 0 } = object.status
  if (kind === 'Job') return done < desired ? 'Not complete' : 'None'
  if (kind === 'Deployment' && updatedReplicas > 0 && updatedReplicas < actual) return 'Rolling out'
  if (actual !== desired) return actual < desired ? `${desired - actual} too few` : `${actual - desired} too many`
  return done < desired ? `${desired - done} not ready` : 'None'
}

export const judge: Judge = async ({ figure, state, cluster }) => {
  const lists = await Promise.all(
    Object.entries(paths).map(async ([kind, path]) =>
      (await cluster.list(path)).map((object) => {
        const { namespace, name, ownerReferences } = object.metadata
        return {
          ...countsOf(kind, object),
          label: `${kind} ${namespace}/${name}`,
          gap: gapOf(kind, object),
          isListed: kind !== 'ReplicaSet' || !ownerReferences,
          isSystem: /^(kube-|local-path-storage)/.test(namespace),
        }
      }),
    ),
  )
  const workloads = lists.flat()
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })

  const rows = await figure.getByRole('group', { name: new RegExp(`^(${Object.keys(paths).join('|')}) `) }).all()
  for (const row of rows) {
    const label = await row.getAttribute('aria-label')
    const workload = workloads.find((each) => each.label === label)
    claim(`${label} exists`, true, workload !== undefined)
    if (!workload) continue
    const { desired, actual, done, gap } = workload
    const numbers = await row.locator('.desired, .actual').allInnerTexts()
    claim(`desired and actual of ${label}`, numbers.map(Number), [desired, actual])
    claim(`ready of ${label}`, /\d+ of \d+/.exec(await row.innerText())?.[0], `${done} of ${desired}`)
    if ((await row.locator('.pod-slots').count()) > 0)
      claim(`full slots of ${label}`, await row.locator('.slot.done').count(), done)
    if (state === 'now') claim(`difference of ${label}`, await row.locator('.gap').innerText(), gap)
  }
  if (state === 'work') return claims

  const listed = workloads.filter(({ isListed }) => isListed)
  const own = listed.filter(({ isSystem }) => !isSystem)
  const more = Number(/and (\d+) more/.exec(await figure.locator('.room').innerText())?.[1] ?? 0)
  claim('workloads', rows.length + more, listed.length)
  const sentence = await figure.locator('figcaption .sentence').innerText()
  const hasGap = own.some(({ gap }) => gap !== 'None')
  claim('the user has no workload', sentence.startsWith('You have no'), own.length === 0)
  const [, all] = /^Your (\d+) workloads have all/.exec(sentence) ?? []
  if (all) claim('workloads without a gap', [Number(all), false], [own.length, hasGap])
  if (all || own.length === 0) return claims

  const [, kind, name, rest] = /^(\w+) (\S+) (.*)/.exec(sentence)!
  const named = own.find(({ label }) => label === `${kind} ${name!.includes('/') ? name : `default/${name}`}`)
  claim('the sentence names a gap if there is one', named && named.gap !== 'None', hasGap)
  if (rest!.includes('rollout')) claim(`${name} is rolling out`, 'Rolling out', named?.gap)
  else {
    const count = rest!.includes(' of ') ? named?.done : named?.actual
    claim(`the counts of ${name} in the sentence`, rest!.match(/\d+/g)?.map(Number), [count, named?.desired])
  }
  return claims
}
