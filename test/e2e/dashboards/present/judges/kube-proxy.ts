import type { Claim, Judge } from '../judge.ts'
import { isReady, named, rowsOf, sentenceOf, wholeName } from '../node-reading.ts'

const hasRules = ({ spec }): boolean => spec.clusterIP !== undefined && spec.clusterIP !== 'None'

function stateOf(pod): string {
  if (!pod) return 'deleted'
  if (pod.metadata.deletionTimestamp) return 'stopping'
  return isReady(pod) ? 'ready' : 'not ready'
}

export const judge: Judge = async ({ figure, state, instance, cluster }) => {
  const [services, slices, pods] = await Promise.all(
    ['/api/v1/services', '/apis/discovery.k8s.io/v1/endpointslices', '/api/v1/pods'].map((path) => cluster.list(path)),
  )
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })
  const sentence = await sentenceOf(figure)
  const cards = await rowsOf(figure.locator('[data-anchor^="pod "]:has(.pod-chip)'), {
    name: wholeName,
    state: '.state',
    where: '.where',
  })
  for (const card of cards) claim(`the state of ${card.name}`, card.state, stateOf(named(pods, card.name)))
  // A connection keeps the rule that it met.
  if (state === 'work' && (await figure.getAttribute('data-record'))?.startsWith('connection')) return claims

  const cells = { name: wholeName, address: '.address' }
  const rules = await rowsOf(figure.locator('[data-part=rules] > .rule'), cells)
  const portOf = (name = '') => {
    const [key, portName = ''] = name.split(':')
    const service = named(services, key)
    const ports = service?.spec.ports ?? []
    // The only port of a Service is not named.
    return { service, port: ports.length === 1 ? ports[0] : ports.find((each) => each.name === portName) }
  }
  for (const { name, address } of rules) {
    const { service, port } = portOf(name)
    claim(`the address of ${name}`, address, `${service?.spec.clusterIP}:${port?.port}`)
  }
  const [rest] = await rowsOf(figure.locator('[data-part=rules] .more-items'), { text: ':scope' })
  const total = services.filter(hasRules).flatMap(({ spec }) => spec.ports).length
  claim('the number of rules', rules.length + Number(/\d+/.exec(rest?.text ?? '') ?? 0), total)

  const [chosen] = await rowsOf(figure.locator('[data-part=rules] > [aria-current]'), cells)
  if (!chosen) return claims
  const { service, port } = portOf(chosen.name)
  const endpoints = slices
    .filter(({ metadata }) => metadata.namespace === service?.metadata.namespace)
    .filter(({ metadata }) => metadata.labels['kubernetes.io/service-name'] === service.metadata.name)
    .flatMap((slice) =>
      (slice.endpoints ?? [])
        .filter(({ conditions }) => conditions.ready)
        .map(({ addresses, targetRef }) => ({
          address: `${addresses[0]}:${slice.ports.find(({ name }) => name === (port.name ?? '')).port}`,
          pod: targetRef?.name,
        })),
    )
  const addresses = await figure.locator('[data-anchor^="dnat "]').allInnerTexts()
  const [others] = await rowsOf(figure.locator('[data-part=endpoints] .more-items'), { text: ':scope' })
  claim('the number of endpoints', addresses.length + Number(/\d+/.exec(others?.text ?? '') ?? 0), endpoints.length)
  for (const [index, { name, where }] of cards.entries()) {
    const pod = named(pods, name)
    claim(
      `the address of ${name}`,
      addresses[index],
      endpoints.find((each) => each.pod === pod?.metadata.name)?.address,
    )
    claim(`the node of ${name}`, where, `on ${pod?.spec.nodeName === instance ? 'this node' : pod?.spec.nodeName}`)
  }
  const pick = await figure.locator('[data-part=pick]').innerText()
  claim('the pick', Number(/1 in (\d+)/.exec(pick)?.[1] ?? pick.includes('only one')), endpoints.length)
  const passed = /rules passed (\d+) connection/.exec(sentence)?.[1]
  if (passed !== undefined) {
    // test/simulation/dashboards/now holds these counts against the clients' own.
    const counts = await figure.locator('[data-part=rules] > .line:not(.muted) .served').allInnerTexts()
    const drawn = counts.reduce((sum, text) => sum + (Number(text) || 0), 0)
    if (!rest || rest.text?.includes('system')) claim('the sentence’s connections', Number(passed), drawn)
  } else if (state === 'now' || sentence.includes('now leads')) {
    claim('the sentence’s Service', /Service ([\w/-]+)/.exec(sentence)?.[1]?.split('/').at(-1), service.metadata.name)
    claim('the sentence’s count', Number(/leads to (\d+)/.exec(sentence)?.[1] ?? 0), endpoints.length)
  }
  return claims
}
