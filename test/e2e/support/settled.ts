import type { Page, Request } from 'playwright-core'
import { until } from '../../support/until.ts'

export const shownParts = 'main, .captions, [aria-label=Inspector], [role=menu]'

const loading = new WeakMap<Page, Set<Request>>()

/** A view's code loads when it is first shown. */
function requestsOf(page: Page): Set<Request> {
  const requests = loading.get(page) ?? new Set<Request>()
  if (loading.has(page)) return requests
  loading.set(page, requests)
  page.on('request', (request) => request.url().includes('.worker-') || requests.add(request))
  page.on('requestfinished', (request) => requests.delete(request))
  page.on('requestfailed', (request) => requests.delete(request))
  return requests
}

/** Runs in the page. Resolves with what is still under way, or with '' after several frames without a change. */
async function unsettledPart([selector, steadyFrames]: readonly [string, number]): Promise<string> {
  const all = (inner: string): Element[] => [...document.querySelectorAll(`:is(${selector})${inner}`)]
  const shape = (): string =>
    JSON.stringify([all(' *').length, [...all(''), ...all(' figure > *')].map((each) => each.getBoundingClientRect())])
  const before = shape()
  for (let frame = 0; frame < steadyFrames; frame++) await new Promise(requestAnimationFrame)
  if (shape() !== before) return 'the layout changes'
  if (all(' :is([aria-busy=true], [data-arranging=true])').length > 0) return 'a part is busy'
  return all('').some(({ textContent }) => /^Loading|(Loading|Reading)…/.test(textContent)) ? 'a part loads' : ''
}

/** Waits until the view, its captions, the inspector and an open menu have loaded, and their layout stands still. */
export async function settled(page: Page, steadyFrames = 10): Promise<void> {
  const requests = requestsOf(page)
  let part = ''
  await until(
    () => `${page.url()} settles, but ${part}`,
    60_000,
    async () => {
      const [request] = requests
      part = request
        ? `${request.url()} loads`
        : await page.evaluate(unsettledPart, [shownParts, steadyFrames] as const)
      return part === '' && requests.size === 0
    },
  )
}

export async function showView(page: Page, route: string): Promise<void> {
  requestsOf(page)
  await page.evaluate((hash) => (location.hash = hash), `#/${route}`)
  await settled(page)
}
