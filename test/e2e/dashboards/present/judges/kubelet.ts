import type { Claim, Judge } from '../judge.ts'
import { isReady, isSystem, named, podsOn, rowsOf, sentenceOf, wholeName } from '../node-reading.ts'

function stateOf(pod): string {
  if (!pod) return 'deleted'
  if (pod.metadata.deletionTimestamp) return 'stopping'
  if (pod.status.phase === 'Succeeded') return 'completed'
  if (pod.status.phase === 'Failed') return 'failed'
  return isReady(pod) ? 'ready' : 'not ready'
}

/** The API does not tell a pod that is starting from one that is stuck. */
const plain = (word = ''): string => word.toLowerCase().replace(/^(starting|stuck|waiting|held)$/, 'not ready')

const perGi = { Ki: 2 ** 20, Mi: 2 ** 10, Gi: 1 }
const wholeGi = (quantity: string): number => Math.round(parseFloat(quantity) / perGi[/[KMG]i/.exec(quantity)![0]])

const millis = (quantity = '0'): number => parseFloat(quantity) * (quantity.endsWith('m') ? 1 : 1_000)

const judgeAllNodes: Judge = async ({ figure, cluster }) => {
  const cards = await rowsOf(figure.locator('.card'), { name: wholeName, pods: '.pods', cpu: '[data-resource=cpu]' })
  const nodes = await cluster.list('/api/v1/nodes')
  const claims: Claim[] = [{ about: 'the number of nodes', drawn: cards.length, actual: nodes.length }]
  for (const { name, pods: count, cpu } of cards) {
    const [node, pods] = [named(nodes, name), await podsOn(cluster, name!)]
    const active = pods.filter(({ status }) => !/Succeeded|Failed/.test(status.phase))
    const requested = active
      .flatMap(({ spec }) => spec.containers)
      .reduce((sum, { resources }) => sum + millis(resources?.requests?.cpu), 0)
    const [, brief, full] = /(\d+)% requested|requested\s*\d+m\s*(\d+)%/.exec(cpu!) ?? []
    claims.push(
      { about: `the pods of ${name}`, drawn: parseInt(count!), actual: isReady(node) ? pods.length : NaN },
      {
        about: `the CPU requests of ${name}`,
        drawn: Number(brief ?? full),
        actual: Math.floor((100 * requested) / millis(node.status.allocatable.cpu)),
      },
    )
  }
  return claims
}

export const judge: Judge = async ({ figure, state, instance, cluster }) => {
  if (instance === 'all') return judgeAllNodes({ figure, state, instance, cluster })
  const pods = await podsOn(cluster, instance)
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })
  const cells = {
    name: wholeName,
    status: '.outcome .clip',
    restarts: '.outcome .second',
    ip: '.stage:nth-of-type(3) .text',
  }
  const lanes = await rowsOf(figure.locator('.lane'), cells)
  for (const { name, status, restarts, ip } of lanes) {
    const pod = named(pods, name)
    const statuses = [...(pod?.status.initContainerStatuses ?? []), ...(pod?.status.containerStatuses ?? [])]
    claim(`the status of ${name}`, plain(status), stateOf(pod))
    if (!pod) continue
    claim(
      `the restarts of ${name}`,
      Number(restarts?.slice(1) ?? 0),
      statuses.reduce((sum, each) => sum + each.restartCount, 0),
    )
    if (/^\d/.test(ip ?? '')) claim(`the IP of ${name}`, ip, pod.status.podIP)
  }

  const node = (await cluster.list('/api/v1/nodes')).find(({ metadata }) => metadata.name === instance)
  const memory = await figure.locator('[data-part=memory]').innerText()
  claim('the node’s memory in Gi', wholeGi(memory.split(' of ')[1]), wholeGi(node.status.capacity.memory))
  const heartbeat = await figure.locator('[data-part=heartbeat]').innerText()
  claim('the heartbeat is sound', heartbeat.includes('every 10 s'), isReady(node))
  if (state === 'work') return claims

  const [rest] = await rowsOf(figure.locator('.corner .more-items'), { text: ':scope' })
  claim('the number of pods', lanes.length + Number(/\d+/.exec(rest?.text ?? '') ?? 0), pods.length)
  const sentence = await sentenceOf(figure)
  const own = pods.filter((pod) => !isSystem(pod))
  const [, name, word] = /^(?:System p|P)od (\S+) (?:on this node )?(?:is|has) (\w+)/.exec(sentence) ?? []
  if (name) claim(sentence, plain(word), stateOf(named(pods, name)))
  else if (sentence.includes('no pod of yours'))
    claim(sentence, [Number(/\d+/.exec(sentence)), 0], [pods.length, own.length])
  else if (sentence.endsWith('they are ready.'))
    claim(sentence, Array(Number(/\d+/.exec(sentence))).fill('ready'), own.map(stateOf))
  else {
    const told = [...sentence.replace(/.*: /, '').matchAll(/(\d+) ((?:not )?\w+)/g)].flatMap(([, count, each]) =>
      Array<string>(Number(count)).fill(plain(each)),
    )
    claim(sentence, [Number(/\d+/.exec(sentence)), told.sort()], [own.length, own.map(stateOf).sort()])
  }
  return claims
}
