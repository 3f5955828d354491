import { expect, onTestFinished, test } from 'vitest'
import { launchBrowser } from '../support/browser.ts'
import { lacks } from './support/browsers.ts'
import { newProfile } from './support/chromium.ts'
import { openWithBridge } from './support/site-bridge.ts'
import { serveSite } from './support/static-server.ts'

/** Keeps translating the page into capitals, with the changes to the DOM that this browser's translator makes. */
function translateLike(browser: 'Chrome' | 'Firefox'): void {
  const translate = (element: HTMLElement): void => {
    if (!element.translate) return
    const children = [...element.childNodes]
    const texts = children.filter((node) => node instanceof Text)
    if (!texts.some(({ data }) => /[a-z]/.test(data))) return
    const translated = children.flatMap((node): (string | Element)[] => {
      if (node instanceof Text) return node.data ? [node.data.toUpperCase()] : []
      return node instanceof Element ? [node] : []
    })
    if (browser === 'Chrome') {
      for (const text of texts)
        text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data.toUpperCase() }))
      return
    }
    for (const child of children) child.remove()
    for (const part of translated)
      element.append(typeof part === 'string' ? Object.assign(texts.shift()!, { data: part }) : part)
  }
  setInterval(() => document.querySelectorAll<HTMLElement>('body *').forEach(translate), 500)
}

test.skipIf(lacks('chromium')).each(['Chrome', 'Firefox'] as const)(
  'lessons, the quiz and cards go on updating under a translator like that of %s',
  async (translator) => {
    const [site, browser] = await Promise.all([serveSite(), launchBrowser()])
    onTestFinished(() => browser.close().then(() => site.stop()))
    const page = await newProfile(browser)
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    page.on('console', (line) => line.type() === 'error' && errors.push(line.text()))
    const lab = await openWithBridge(page, site.url)
    const shows = (selector: string, text: RegExp): Promise<void> =>
      expect.poll(() => page.locator(selector).first().textContent(), { timeout: 60_000, interval: 300 }).toMatch(text)
    const press = (name: RegExp): Promise<void> => page.getByRole('button', { name }).click({ timeout: 60_000 })
    await page.evaluate(translateLike, translator)

    await shows('.lesson', /1 OF \d+.*RUNS PROGRAMS.*ITS scale ASKS/s)
    await press(/^kubectl scale deployment web --replicas=4$/)
    await shows('.xterm-rows', /deployment\.apps\/web scaled/)
    await shows('main', /node01|worker-1/)
    await press(/^NEXT$/)
    await shows('.lesson', /2 OF \d+.*get LISTS OBJECTS/s)
    await press(/^BACK$/)
    await shows('.lesson', /1 OF \d+/)

    await lab.call('lesson.open', { id: 'tasks/first-pod' })
    await shows('.checks', /0 OF 2 DONE/)
    await page.locator('.xterm').click()
    await page.keyboard.type('kubectl run web --image=nginx:1.27\n')
    await shows('.checks', /STEP PASSED/)
    await press(/^CONTINUE$/)
    await shows('.lesson', /STEP 2 OF 3.*cp COPIES A FILE/s)

    await lab.call('quiz.start', { only: 'guide', seed: 1 })
    await page.evaluate(() => (location.hash = '#/lessons/quiz'))
    await shows('.question', /QUESTION 1 OF 5/)
    await page.locator('.choices button').first().click()
    await shows('.outcome', /NOT QUITE|RIGHT/)
    await press(/^NEXT QUESTION$/)
    await shows('.question', /QUESTION 2 OF 5/)

    // This button's label is a text node beside an element, which Vue updates in place.
    await lab.call('cards.start', { kind: 'timed', seed: 1 })
    await shows('[aria-label=Card]', /YOU ARE ON controlplane/)
    await press(/^SHOW.*ANSWER/)
    await shows('[aria-label=Card] .buttons', /^NEXT/)
    await shows('[aria-label=Card] .answer', /[a-z]/)
    expect(errors).toEqual([])
  },
  180_000,
)
