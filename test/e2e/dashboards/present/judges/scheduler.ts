import type { Claim, Judge } from '../judge.ts'

const units = { '': 1, m: 1e-3, k: 1e3, M: 1e6, G: 1e9, Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30 }
function amount(quantity = '0'): number {
  const [, number, unit] = /^([\d.]+)(\w*)$/.exec(quantity)!
  return Number(number) * units[unit!]
}
const keyOf = ({ metadata }): string => `${metadata.namespace}/${metadata.name}`
const isSystem = ({ metadata }): boolean => /^(kube-|local-path-storage)/.test(metadata.namespace)
const isStuck = ({ status }): boolean => status.conditions?.some(({ reason }) => reason === 'Unschedulable') ?? false

function requested({ spec }, resource: string): number {
  const of = ({ resources }): number => amount(resources?.requests?.[resource])
  return Math.max(
    spec.containers.reduce((sum, each) => sum + of(each), 0),
    ...(spec.initContainers ?? []).map(of),
  )
}
const cpuText = (cores: number): string => `${Math.round(cores * 1000)}m`
const memoryText = (bytes: number): string =>
  bytes >= 2 ** 30 ? `${(bytes / 2 ** 30).toFixed(1)}Gi` : `${Math.round(bytes / 2 ** 20)}Mi`
const moreIn = (text: string): number => Number(/(\d+) (?:more|of your pods)/.exec(text)?.[1] ?? 0)

export const judge: Judge = async ({ figure, state, cluster }) => {
  const [nodes, all] = await Promise.all([cluster.list('/api/v1/nodes'), cluster.list('/api/v1/pods')])
  const pods = all.filter(({ status }) => !['Succeeded', 'Failed'].includes(status.phase))
  const waiting = pods.filter(({ spec, metadata }) => !spec.nodeName && !metadata.deletionTimestamp)
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })
  const chipsIn = (place): Promise<string[]> =>
    place.locator('.pod-chip').evaluateAll((chips) => chips.map(({ title }) => /^Pod ([^,]+)/.exec(title)![1]))
  const strangers = (drawn: string[], actual: unknown[]) => drawn.filter((key) => !actual.map(keyOf).includes(key))

  const queue = figure.getByRole('group', { name: 'Waiting pods' })
  const queued = await chipsIn(queue)
  claim('pods in the queue', queued.length + moreIn(await queue.innerText()), waiting.length)
  claim('queued pods that do not wait', strangers(queued, waiting), [])
  const sentence = await figure.locator('figcaption .sentence').innerText()
  if (state === 'work') {
    const [drawn] = await chipsIn(figure.locator('[data-part=pod]'))
    const pod = all.find((each) => keyOf(each) === drawn)
    if (pod) claim(`${drawn} is left without a node`, /no node fit/i.test(sentence), !pod.spec.nodeName)
    return claims
  }

  const count = sentence.startsWith('No pod') ? 0 : Number(/^\d+/.exec(sentence)?.[0] ?? 1)
  claim('waiting pods in the sentence', count, waiting.length)
  claim('no node fits', sentence.includes('no node fits'), waiting.length > 0 && waiting.every(isStuck))
  const card = figure.locator('[data-part=pod]')
  const [shown] = await chipsIn(card)
  claim('a waiting pod is shown', shown !== undefined, waiting.length > 0)
  const pod = waiting.find((each) => keyOf(each) === shown)
  if (shown) claim(`${shown} waits`, true, pod !== undefined)
  if (pod) {
    const [cpu, memory] = [requested(pod, 'cpu'), requested(pod, 'memory')]
    const requests = [cpu ? cpuText(cpu) : 'none', memory ? memoryText(memory) : 'none']
    claim(`requests of ${shown}`, await card.locator('dd').allInnerTexts(), requests)
    const message = pod.status.conditions?.find(({ type }) => type === 'PodScheduled')?.message ?? ''
    const counts = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, each]) => each)
    claim(
      `nodes for each reason of ${shown}`,
      counts(await card.innerText(), /(\d+) nodes?:/g),
      counts(message.split('. ')[0], /[:,] (\d+) /g),
    )
  }

  const rows = await figure.getByRole('group', { name: /^Node / }).all()
  claim('nodes', rows.length, nodes.length)
  for (const row of rows) {
    const name = (await row.getAttribute('aria-label'))!.slice('Node '.length)
    const { spec, status } = nodes.find(({ metadata }) => metadata.name === name)
    const here = pods.filter((each) => each.spec.nodeName === name)
    const own = here.filter((each) => !isSystem(each))
    const free = (resource: string): number =>
      here.reduce((rest, each) => rest - requested(each, resource), amount(status.allocatable[resource]))
    const [text, chips] = [await row.innerText(), await chipsIn(row)]
    claim(`free on ${name}`, text.match(/\S+(?= free)/g), [cpuText(free('cpu')), memoryText(free('memory'))])
    claim(`${name} is open`, text.includes('Open to'), !spec.taints?.some(({ effect }) => effect.startsWith('No')))
    claim(`${name} is cordoned`, text.includes('Cordoned'), spec.unschedulable === true)
    claim(`the user’s pods on ${name}`, chips.length + moreIn(text), own.length)
    claim(`pods that are not on ${name}`, strangers(chips, own), [])
    const [, system] = /(\d+) system pod/.exec(text) ?? []
    if (system) claim(`system pods on ${name}`, Number(system), here.length - own.length)
  }
  return claims
}
