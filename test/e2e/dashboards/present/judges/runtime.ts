import type { Claim, Judge } from '../judge.ts'
import { named, podsOn, rowsOf, sentenceOf, wholeName } from '../node-reading.ts'

const statusesOf = (pod) =>
  ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses'].flatMap((key) => pod?.status[key] ?? [])
const runningIn = (pod): string[] => statusesOf(pod).flatMap(({ name, state }) => (state.running ? name : []))
const hasEnded = (pod): boolean => /Succeeded|Failed/.test(pod?.status.phase)

export const judge: Judge = async ({ figure, state, instance, cluster }) => {
  // A pod gets its IP with its sandbox.
  const pods = (await podsOn(cluster, instance)).filter(({ status }) => status.podIP)
  const claims: Claim[] = []
  const claim = (about: string, drawn: unknown, actual: unknown) => claims.push({ about, drawn, actual })
  const strip = figure.locator('[data-part=sandboxes]')
  claim('the number of pods', parseInt(await strip.locator('.heading').innerText()), pods.length)
  for (const chip of await strip.locator('> .pod-chip').all()) {
    const name = (await chip.locator(wholeName).textContent())!
    const pod = named(pods, name)
    claim(
      `the running containers of ${name}`,
      await chip.locator('.mark.running').count(),
      pod && runningIn(pod).length,
    )
  }
  if (state === 'work') return claims

  const [box] = await rowsOf(figure.locator('[data-part=sandbox]'), { name: wholeName, ip: '[data-part=network] b' })
  const pod = named(pods, box.name)
  claim(`the IP of ${box.name}`, box.ip, hasEnded(pod) ? undefined : pod?.status.podIP)
  const running = await rowsOf(figure.locator('[data-part=container].running'), { name: 'b' })
  claim(`the running containers of ${box.name}`, running.map(({ name }) => name).sort(), runningIn(pod).sort())
  const sentence = await sentenceOf(figure)
  claim(
    sentence,
    [
      /[Pp]od (\S+)/.exec(sentence)?.[1],
      Number(/(\d+) running/.exec(sentence)?.[1] ?? 0),
      sentence.includes('stopped'),
    ],
    [pod?.metadata.name, runningIn(pod).length, hasEnded(pod)],
  )
  return claims
}
