/** These functions run in the page. */

export interface LessonScreen {
  /** The panel's header and the page's heading. */
  readonly heading: string
  readonly text: string
  readonly isReady: boolean
  /** The commands that have a Run button. */
  readonly commands: readonly string[]
  readonly verdict: 'none' | 'not yet' | 'passed'
  readonly terminal: string
  readonly errors: readonly string[]
}

interface Collected {
  pageErrors: string[]
}

export function collectErrors(): void {
  const errors: string[] = ((globalThis as unknown as Collected).pageErrors = [])
  // The observer delivers the rest in the next frame.
  addEventListener('error', ({ message }) => message.startsWith('ResizeObserver loop') || errors.push(message))
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)))
  addEventListener('securitypolicyviolation', (event) => errors.push(`${event.violatedDirective} ${event.blockedURI}`))
}

export function readLessonScreen(): LessonScreen {
  const textsOf = (selector: string): string[] =>
    [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.replaceAll('\u00a0', ' ').trim())
  const inPanel = (selector: string): string[] => textsOf(`aside.lesson :is(${selector})`)
  const has = (selector: string): boolean => inPanel(selector).length > 0
  const unpassed = has('.checks [aria-label="Not yet"]') ? 'not yet' : 'none'
  return {
    heading: inPanel('header, .body > h2, .body > h3').join(' '),
    text: textsOf('aside.lesson')[0] ?? document.body.innerText,
    isReady: has('.body') && !has('[inert]'),
    commands: inPanel('button[data-action=exec] code'),
    verdict: has('.checks .verdict.passed') ? 'passed' : unpassed,
    terminal: textsOf('.xterm-rows > div').join('\n').trimEnd(),
    errors: [...(globalThis as unknown as Collected).pageErrors, ...inPanel('.error')],
  }
}
