import type { Claim, Judge } from '../judge.ts'

const addressOf = ({ status }): string | undefined => status.loadBalancer?.ingress?.[0]?.ip
const zoneOf = ({ metadata }): string => `zone ${metadata.labels['topology.kubernetes.io/zone']}`

/** The provider's side is judged by what the manager wrote to the API objects. */
export const judge: Judge = async ({ figure, state, cluster }) => {
  const [nodes, all] = await Promise.all([cluster.list('/api/v1/nodes'), cluster.list('/api/v1/services')])
  const services = all.filter(({ spec }) => spec.type === 'LoadBalancer')
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })

  /** Compares one side of a lane, whose tiles each have a name and a detail. */
  async function judgeSide(part: string, side: string, actual: string[]) {
    const lane = figure.locator(`[data-part=${part}]`)
    const texts = await lane.locator(`button.${side}`).allInnerTexts()
    const drawn = texts.map((text) => text.replace(/\s+/g, ' ').trim())
    const more = Number(/\+(\d+)/.exec(await lane.locator(`.${side}s`).innerText())?.[1] ?? 0)
    claim(`the number of ${side}s in ${part}`, drawn.length + more, actual.length)
    claim(
      `${side}s in ${part} that are not among ${actual.join(', ')}`,
      drawn.filter((each) => !actual.includes(each)),
      [],
    )
  }
  const nameOf = ({ metadata }): string => `${metadata.namespace}/${metadata.name}`.replace(/^default\//, '')
  const served = services.filter(addressOf)
  const targets = nodes.filter(
    ({ metadata }) => !('node.kubernetes.io/exclude-from-external-load-balancers' in metadata.labels),
  ).length
  const ranges = (word: string): string[] =>
    nodes.flatMap(({ spec, metadata }) => spec.podCIDRs.map((range) => `${range} ${word} ${metadata.name}`))
  await judgeSide(
    'services',
    'object',
    services.map((each) => `${nameOf(each)} IP ${addressOf(each) ?? 'pending'}`),
  )
  await judgeSide(
    'services',
    'resource',
    served.map((each) => `${addressOf(each)} ${targets}/${targets} nodes up`),
  )
  await judgeSide(
    'nodes',
    'object',
    nodes.map((each) => `${each.metadata.name} ${zoneOf(each)}`),
  )
  await judgeSide(
    'nodes',
    'resource',
    nodes.map((each) => `${each.spec.providerID.split('/').at(-1)} ${zoneOf(each)}`),
  )
  await judgeSide('routes', 'object', ranges('of'))
  await judgeSide('routes', 'resource', ranges('to'))
  if (state === 'work') return claims

  const sentence = await figure.locator('figcaption .sentence').innerText()
  const count = sentence.startsWith('No Service') ? 0 : Number(/^\d+/.exec(sentence)?.[0] ?? 1)
  claim('a Service lacks its load balancer', sentence.includes('has no load balancer'), served.length < services.length)
  if (served.length < services.length) return claims
  const inStep = async (part: string): Promise<number> =>
    Number(/(\d+) pairs? in step/.exec(await figure.locator(`[data-part=${part}]`).innerText())?.[1] ?? 0)
  claim('pairs in step', await Promise.all(['services', 'nodes', 'routes'].map(inStep)), [
    served.length,
    nodes.length,
    ranges('to').length,
  ])
  claim('Services in the sentence', count, services.length)
  if (services.length === 1)
    claim('the pair in the sentence', /^Service (\S+) .* (\S+)\.$/.exec(sentence)?.slice(1), [
      nameOf(services[0]),
      addressOf(services[0]),
    ])
  return claims
}
