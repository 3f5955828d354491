import { join } from 'node:path'
import type { ViewportSize } from 'playwright-core'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Random } from '../../../../main/kernel/random.ts'
import { connectBridge } from '../../support/bridge-client.ts'
import { launchBrowser } from '../../support/browser.ts'
import { orrery, startLab } from '../../support/lab-process.ts'
import { settled } from '../../support/settled.ts'
import { fitLabs } from './labs.ts'
import { measureFit, type Miss } from './measure.ts'
import { visitPlaces } from './places.ts'
import { resizerOf } from './resizer.ts'
import { play } from './tour.ts'

const {
  FIT_SEED = '1',
  FIT_SIZES = '2',
  FIT_TAB_SIZES = FIT_SIZES,
  FIT_PLACES = '',
  FIT_VIEWS = 'network,storage,problems,dialog',
  FIT_LABS = process.env.FIT_VIEWS ? 'shop,helm' : 'helm',
  ORRERY_SCREENSHOTS,
  ORRERY_TEST_LIMIT_SECONDS,
} = process.env
// The whole run takes far longer than the suite allows one test.
if (ORRERY_TEST_LIMIT_SECONDS) vi.setConfig({ testTimeout: Number(ORRERY_TEST_LIMIT_SECONDS) * 1_000 })
const wants = (view: string): boolean => FIT_VIEWS === 'all' || FIT_VIEWS.split(',').includes(view)

const smallest = { width: 1100, height: 640 }
const largest = { width: 2560, height: 1440 }
const random = new Random(Number(FIT_SEED))
const between = (side: 'width' | 'height'): number => smallest[side] + random.below(largest[side] - smallest[side] + 1)
const sizes = Array.from({ length: Number(FIT_SIZES) }, (_, index) =>
  index === 0 ? smallest : { width: between('width'), height: between('height') },
)
/** Widest first, so that the next place opens in the smallest. */
const sizesOf = (place: string): ViewportSize[] =>
  sizes.slice(0, Number(/ > |\?tab=/.test(place) ? FIT_TAB_SIZES : FIT_SIZES)).sort((a, b) => b.width - a.width)

/** A part measures itself in the frame after a resize, and its children may then do the same. */
const resizeFrames = 4

/** Enough to overfill the Labs dialog. */
const storedLabs = ['payments-staging-eu-west', 'payments-production-eu-west', 'cka-practice', 'upgrade-rehearsal']

test.each(FIT_LABS.split(','))('every view fits any window in the lab %s', async (name) => {
  const fitLab = fitLabs[name]!
  const [lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--seed', FIT_SEED, ...fitLab.flags]),
    launchBrowser(),
  ])
  onTestFinished(async () => void (await Promise.all([browser.close(), lab.stop()])))
  if (wants('dialog'))
    for (const stored of storedLabs)
      expect(await orrery(['lab', 'create', stored], { ORRERY_HOME: lab.home })).toMatchObject({ code: 0 })
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  await bridge.call('time.setSpeed', { speed: 10 })
  await play(bridge, [...fitLab.setup, 'kubectl get namespaces'], 60_000)
  const page = await browser.newPage({ viewport: smallest, reducedMotion: 'reduce' })
  page.setDefaultTimeout(120_000)
  await page.goto(lab.facts.window!)
  await page.getByRole('main').waitFor()
  // The judge leaves out the terminal's rows, which would be drawn again at each size. Waits need them to have a size.
  await page.addStyleTag({ content: '.xterm-rows { content-visibility: hidden; contain-intrinsic-size: 1px }' })
  const resizer = await resizerOf(page)
  // It is sent once, so that it is compiled once.
  const inPage = await page.evaluateHandle<{ measureFit: typeof measureFit }>(`({ measureFit: ${String(measureFit)} })`)

  /** The misses of one kind in one part of the page share a line, which quotes the first. */
  const found = new Map<string, { line: string; sizes: Set<string> }>()
  let places = 0
  async function judge(place: string): Promise<void> {
    if (!new RegExp(FIT_PLACES).test(place)) return settled(page)
    places++
    // The last click may have left the pointer on something that shows a tip.
    await page.mouse.move(0, 0)
    const keyOf = ({ kind, where }: Miss): string => `${place.split(/[ ,?]/)[0]} ${kind} ${where}`
    await settled(page)
    for (const size of sizesOf(place)) {
      await resizer.layOut(size)
      await settled(page, resizeFrames)
      expect(await page.evaluate(() => ({ width: innerWidth, height: innerHeight }))).toEqual(size)
      const misses = await inPage.evaluate((own) => own.measureFit())
      const sizeText = `${size.width}×${size.height}`
      const fresh = misses.filter((miss) => {
        const known = found.get(keyOf(miss))
        const line = `${place}: ${miss.kind}: ${miss.text} in ${miss.where}`
        found.set(keyOf(miss), { line: known?.line ?? line, sizes: (known?.sizes ?? new Set<string>()).add(sizeText) })
        return !known
      })
      // A long run shows its misses as it goes.
      for (const miss of fresh) process.stdout.write(`${name} ${sizeText} ${found.get(keyOf(miss))!.line}\n`)
      if (!ORRERY_SCREENSHOTS || fresh.length === 0) continue
      await resizer.show(size)
      await page.screenshot({
        path: join(ORRERY_SCREENSHOTS, `${`${name} ${place} ${sizeText}`.replace(/\W+/g, '-')}.png`),
      })
    }
    await resizer.show(smallest)
  }
  await visitPlaces({ page, bridge, lab: fitLab, served: lab, wants, judge })

  process.stdout.write(`${name}: ${found.size} misses in ${places} places at ${sizes.length} sizes\n`)
  expect(places).toBeGreaterThan(0)
  expect([...found.values()].map(({ line, sizes }) => `${line}, at ${[...sizes].join(' ')}`)).toEqual([])
})
