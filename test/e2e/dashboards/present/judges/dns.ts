import type { Claim, Judge } from '../judge.ts'
import { isSystem, rowsOf, sentenceOf, wholeName } from '../node-reading.ts'

const answerOf = (service, headless: string): string | undefined =>
  service?.spec.clusterIP === 'None' ? headless : (service?.spec.externalName ?? service?.spec.clusterIP)

export const judge: Judge = async ({ figure, cluster }) => {
  // A lookup is drawn with the Services of its own time.
  if ((await figure.getAttribute('data-record'))?.startsWith('lookup')) return []
  const services = await cluster.list('/api/v1/services')
  const find = (name: string | undefined, namespace = 'default') =>
    services.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })
  const nameserver = await figure.locator('[data-part=nameserver] .third').textContent()
  claim('the nameserver', nameserver, find('kube-dns', 'kube-system').spec.clusterIP)
  if (await figure.getAttribute('data-record')) {
    for (const { name, reply } of await rowsOf(figure.locator('.query'), { name: '.name .tile', reply: '.reply' })) {
      const [service, namespace] = name!.split('.')
      claim(`the answer for ${name}`, reply, answerOf(find(service, namespace), 'pod IPs') ?? 'no such name')
    }
    let listed = 0
    for (const box of await figure.locator('[data-part=services] .namespace:has(> .tile)').all()) {
      const namespace = await box.locator('b').innerText()
      for (const { name, data } of await rowsOf(box.locator('.tile'), { name: wholeName, data: '.data' })) {
        listed++
        if (data) claim(`the address of ${name}`, data, answerOf(find(name, namespace), 'headless'))
      }
    }
    const heading = await figure.locator('[data-part=services] > .heading').innerText()
    claim('the number of Services', listed + Number(/\d+/.exec(heading) ?? 0), services.length)
    return claims
  }

  const lines = await rowsOf(figure.locator('[data-part=services] > .line'), { name: wholeName, answer: '.answer' })
  for (const { name, answer } of lines) {
    const [service, namespace = ''] = name!.split('.')
    claim(`the answer for ${name}`, answer, answerOf(find(service, namespace), 'pod IPs'))
  }
  claim(
    'the number of Services',
    parseInt(await figure.locator('[data-part=plugins] .all').innerText()),
    services.length,
  )

  const sentence = await sentenceOf(figure)
  const lookups = /had (\d+) lookup/.exec(sentence)?.[1]
  if (lookups !== undefined) {
    // test/simulation/dashboards/now holds these counts against the clients' own.
    const texts = await figure.locator('[data-part=services] .count').allInnerTexts()
    claim(
      sentence,
      Number(lookups),
      texts.reduce((sum, text) => sum + (parseInt(text) || 0), 0),
    )
    return claims
  }
  const own = services.filter((service) => !isSystem(service) && service.metadata.name !== 'kubernetes')
  const [, name, answer] = /the name (\S+) with (.*)\.$/.exec(sentence) ?? []
  claim(sentence, name ? 1 : Number(/\d+/.exec(sentence) ?? 0), own.length)
  if (name) claim(sentence, answer, answerOf(find(...(name.split('.') as [string, string?])), 'the IPs of its pods'))
  return claims
}
