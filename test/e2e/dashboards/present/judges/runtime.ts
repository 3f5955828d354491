import type { Claim, Judge } from '../judge.ts'
import { named, podsOn, rowsOf, sentenceOf, wholeName } from '../node-reading.ts'

const statusesOf = (pod) =>
  ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses'].flatMap((key) => pod?.status[key] ?? [])
const runningIn = (pod): string[] => statusesOf(pod).flatMap(({ name, state }) => (state.running ? name : []))
const hasEnded = (pod): boolean => /Succeeded|Failed/.test(pod?.status.phase)

const judgeSandbox: Judge = async ({ figure, state, instance, cluster }) => {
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

const judgeContainers: Judge = async ({ figure, instance, cluster }) => {
  const pods = instance === 'all' ? await cluster.list('/api/v1/pods') : await podsOn(cluster, instance)
  const claims: Claim[] = []
  for (const box of await figure.getByRole('group', { name: /^Sandbox of/ }).all()) {
    const [, name, node] = /of (\S+) on (\S+)/.exec((await box.getAttribute('aria-label'))!)!
    const running = await rowsOf(box.locator('.container:has(.mark.running)'), { name: wholeName })
    const pod = named(
      pods.filter(({ spec }) => spec.nodeName === node),
      name,
    )
    claims.push({
      about: `the running containers of ${name}`,
      drawn: running.map((each) => each.name).sort(),
      actual: runningIn(pod).sort(),
    })
  }
  const sentence = await sentenceOf(figure)
  if (!sentence.includes('with an error'))
    claims.push({ about: sentence, drawn: parseInt(sentence), actual: pods.flatMap(runningIn).length })
  return claims
}

/** A node's present lists its containers, and a click opens one pod's sandbox. */
export const judge: Judge = async (judged) => {
  const { figure, instance } = judged
  const list = figure.locator('.sandbox-list')
  await list.or(figure.locator('[data-part=sandbox]')).waitFor()
  if ((await list.count()) === 0) return judgeSandbox(judged)
  const claims = await judgeContainers(judged)
  if (instance === 'all') return claims
  await list.locator('.box:not(.ended) .pod-chip').first().click()
  claims.push(...(await judgeSandbox(judged)))
  await figure.getByRole('button', { name: 'All containers' }).click()
  return claims
}
